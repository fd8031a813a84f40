import type { Project } from "#sdk";
import { command } from "../../command.ts";
import { valuesTable } from "../../format/settings-table.ts";
import { noteMissingSandbox, readSettings, SETTING_OPTIONS } from "../../options/agent-settings.ts";
import { readRepository, readSource } from "../../options/repository-options.ts";
import { REPOSITORY_OPTION, SOURCE_OPTIONS } from "../../options/shared-options.ts";
import { listing } from "../../output.ts";
import { oneLine } from "../../style.ts";

const NAME_LENGTH = 80;

export const COMMANDS = [
  command({
    name: "projects list",
    about: "list the projects of the tenant",
    example: "diminuendo projects list",
    async run({ rest }) {
      const found = await Array.fromAsync(rest.projects.list());
      return listing(
        found,
        ["ID", "AGENT", "NAME", "REPOSITORY"],
        projectRow,
        "No projects. Create one with: diminuendo projects create NAME",
      );
    },
  }),
  command({
    name: "projects create",
    about: "create a project, and print its ID",
    example: "diminuendo projects create Website --agent echo",
    details: "Start a session of the project with: diminuendo run --project ID",
    arguments: [{ name: "NAME" }],
    options: {
      description: { value: "TEXT", about: "purpose of the project" },
      agent: { value: "TYPE", about: "agent of the project's new sessions (default: that of the gateway)" },
      ...SOURCE_OPTIONS,
      repository: { ...REPOSITORY_OPTION, about: "repository of GitHub that these sessions begin with, optionally with a branch or tag" },
      ...SETTING_OPTIONS,
    },
    /** Creates a project, and prints its ID for use in scripts. */
    async run({ args: [name], options, rest }) {
      const { description, agent: agentType, repository } = options;
      const { body: project } = await rest.projects.create({
        body: {
          name,
          ...(description === undefined ? {} : { description }),
          ...(agentType === undefined ? {} : { agentType }),
          ...(repository === undefined ? {} : { repository: readRepository(repository) }),
          ...(await readSource(rest, options)),
          ...readSettings(options),
        },
      });
      return { json: project, text: project.id };
    },
  }),
  command({
    name: "projects settings",
    about: "show or change the mode, model and options of a project's new sessions",
    example: "diminuendo projects settings $ID --mode auto",
    arguments: [{ name: "PROJECT" }],
    options: { ...SETTING_OPTIONS, reset: { about: "first discard all values" } },
    async run({ args: [projectId], options, rest }) {
      const { settings: given } = readSettings(options);
      let { body: project } = await rest.projects.read({ projectId });
      if (given !== undefined || options.reset) {
        const kept = options.reset ? undefined : project.settings;
        const settings = given === undefined ? null : { ...kept, ...given, options: { ...kept?.options, ...given.options } };
        project = (await rest.projects.update({ projectId, body: { settings } })).body;
        await noteMissingSandbox(rest, [project]);
      }
      const { settings } = project;
      return settings === undefined ? { json: {}, note: "The project has no settings." } : { json: settings, text: valuesTable(settings) };
    },
  }),
];

function projectRow({ id, agentType = "-", name, source }: Project): string[] {
  const place = source?.repositoryId ?? "-";
  const ref = source?.ref;
  return [id, agentType, oneLine(name, NAME_LENGTH), oneLine(ref === undefined ? place : `${place}@${ref}`, NAME_LENGTH)];
}
