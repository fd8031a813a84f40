import { openAsBlob } from "node:fs";
import { access, readdir, stat } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import type { RestClient, Skill } from "#sdk";
import type { Options } from "../../arguments.ts";
import { command } from "../../command.ts";
import type { OptionValues } from "../../command-line.ts";
import { CommandError } from "../../errors.ts";
import { listing, type Result } from "../../output.ts";
import { harmless, oneLine } from "../../style.ts";

type ScopeOptions = OptionValues<typeof SKILL_SCOPE_OPTIONS>;

const TEXT_LENGTH = 80;
const SKILL_FILE = "SKILL.md";
/** Folder that is never part of a skill, and can be large. */
const GIT_FOLDER = ".git";

/** Options for the scope of a skill, which is the whole tenant without one. */
const SKILL_SCOPE_OPTIONS = {
  project: { value: "ID", about: "only for this project" },
  session: { value: "ID", about: "only for this session", isSession: true },
} as const satisfies Options;

const SKILL = { name: "SKILL" };

export const COMMANDS = [
  command({
    name: "skills list",
    about: "list the skills of the tenant, and whether agents get them",
    example: "diminuendo skills list",
    options: SKILL_SCOPE_OPTIONS,
    async run({ options, rest }) {
      const found = await Array.fromAsync(rest.skills.list(scopeOf(options)));
      const listed = listing(
        found,
        ["NAME", "ENABLED", "DESCRIPTION"],
        ({ name, enabled, enabledBy, description }) => [
          name,
          `${enabled ? "on" : "off"}${enabledBy === "tenant" ? "" : ` (${enabledBy})`}`,
          oneLine(description, TEXT_LENGTH),
        ],
        "No skills. Add one with: diminuendo skills add FOLDER",
      );
      return { ...listed, ...warningsOf(found) };
    },
  }),
  command({
    name: "skills add",
    about: "upload the folder of a skill, or a ZIP archive of it",
    example: "diminuendo skills add ./release-notes",
    arguments: [{ name: "PATH" }],
    options: { replace: { value: "SKILL", about: "replace the files of this skill" } },
    async run({ args: [path], options, rest }) {
      const { skills } = rest;
      const replaced = options.replace;
      const body = await skillForm(path);
      const { body: skill } =
        replaced === undefined ? await skills.create({ body }) : await skills.replace({ skillId: await findSkillId(rest, replaced), body });
      const note =
        replaced === undefined
          ? `Added ${skill.name}. Agents get it after: diminuendo skills enable ${skill.name}`
          : `Replaced the files of ${skill.name}. Agents get them when they start the next time.`;
      return { json: skill, note, ...warningsOf([skill]) };
    },
  }),
  command({
    name: "skills remove",
    about: "delete a skill",
    example: "diminuendo skills remove release-notes",
    arguments: [SKILL],
    async run({ args: [name], rest }) {
      await rest.skills.delete({ skillId: await findSkillId(rest, name) });
      return { json: { name, deleted: true }, note: `Removed ${oneLine(name, TEXT_LENGTH)}.` };
    },
  }),
  command({
    name: "skills enable",
    about: "enable a skill for the tenant, a project or a session",
    example: "diminuendo skills enable release-notes",
    details: "Agents get it when they start the next time. The setting of a session precedes that of its project and of the tenant.",
    arguments: [SKILL],
    options: SKILL_SCOPE_OPTIONS,
    run({ args: [name], options, rest }) {
      return change(rest, name, options, "enable");
    },
  }),
  command({
    name: "skills disable",
    about: "disable a skill for the tenant, a project or a session",
    example: "diminuendo skills disable release-notes",
    arguments: [SKILL],
    options: SKILL_SCOPE_OPTIONS,
    run({ args: [name], options, rest }) {
      return change(rest, name, options, "disable");
    },
  }),
  command({
    name: "skills reset",
    about: "let a project or a session inherit again whether a skill is enabled",
    example: "diminuendo skills reset release-notes --session 3f2b8c1e-6d4a-4f0b-9a57-2c1d7e8f9a10",
    arguments: [SKILL],
    options: SKILL_SCOPE_OPTIONS,
    run({ args: [name], options, rest }) {
      return change(rest, name, options, "reset");
    },
  }),
];

async function change(rest: RestClient, name: string, options: ScopeOptions, action: "enable" | "disable" | "reset"): Promise<Result> {
  const skillId = await findSkillId(rest, name);
  const { body } = await rest.skills[action]({ skillId, body: scopeOf(options) });
  const where = options.session !== undefined ? "session" : options.project !== undefined ? "project" : "tenant";
  return { json: body, note: `${body.name} is ${body.enabled ? "enabled" : "disabled"} for the ${where}.` };
}

function warningsOf(skills: readonly Skill[]): Pick<Result, "warning"> {
  const lines = skills.flatMap(({ name, warnings = [] }) => warnings.map((warning) => `Warning for ${name}: ${harmless(warning)}`));
  return lines.length === 0 ? {} : { warning: lines.join("\n") };
}

function scopeOf(options: ScopeOptions): { projectId?: string; sessionId?: string } {
  const { project: projectId, session: sessionId } = options;
  return { ...(projectId === undefined ? {} : { projectId }), ...(sessionId === undefined ? {} : { sessionId }) };
}

/** Returns the ID of the skill with a name. @throws CommandError */
async function findSkillId(rest: RestClient, name: string): Promise<string> {
  for await (const skill of rest.skills.list({ limit: 200 })) if (skill.name === name || skill.id === name) return skill.id;
  throw new CommandError(`There is no skill ${oneLine(name, TEXT_LENGTH)}. List the skills with: diminuendo skills list`);
}

/** Returns a form with a ZIP archive, or with the files of a folder. @throws CommandError if there is no skill */
async function skillForm(given: string): Promise<FormData> {
  const path = resolve(given);
  const form = new FormData();
  const found = await stat(path).catch(() => null);
  if (found === null) throw new CommandError(`${oneLine(given, TEXT_LENGTH)} does not exist.`);
  if (!found.isDirectory()) {
    form.append("file", await openAsBlob(path), basename(path));
    return form;
  }
  // Do not send a large folder by mistake.
  const isSkill = await access(join(path, SKILL_FILE)).then(
    () => true,
    () => false,
  );
  if (!isSkill) throw new CommandError(`${oneLine(given, TEXT_LENGTH)} has no ${SKILL_FILE}. Name the folder of the skill itself.`);
  for (const file of await filesIn(path)) form.append("file", await openAsBlob(join(path, file)), `${basename(path)}/${file}`);
  return form;
}

/** Returns the paths of all files in a folder, with slashes on every system. */
async function filesIn(root: string, folder = ""): Promise<string[]> {
  const files: string[] = [];
  for (const entry of await readdir(join(root, folder), { withFileTypes: true })) {
    const path = folder === "" ? entry.name : `${folder}/${entry.name}`;
    if (entry.isSymbolicLink()) throw new CommandError(`${path} is a link. Replace it by the file that it leads to.`);
    if (entry.isFile()) files.push(path);
    else if (entry.isDirectory() && entry.name !== GIT_FOLDER) files.push(...(await filesIn(root, path)));
  }
  return files;
}
