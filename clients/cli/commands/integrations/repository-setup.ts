import type { Repository, RepositorySetup, SetupProposal } from "#sdk";
import { markUnseen } from "../../../../packages/strings/unseen-characters.ts";
import { setupPatch, setupRows } from "../../../shared/repository-setup.ts";
import { trustStateText } from "../../../shared/repository-trust.ts";
import { command } from "../../command.ts";
import { acceptanceCode } from "../../confirmation.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { findRepository } from "../../options/repository-options.ts";

const LABEL_WIDTH = 17;

export const COMMANDS = [
  command({
    name: "repositories setup",
    about: "show the proposed set-up of a repository, and accept or dismiss it",
    details:
      "The proposal comes from diminuendo.json, the files of Conductor or Paseo, or the lock files and scripts. " +
      "It ends with a code for --accept, which fails if the proposal has changed since.",
    example: "diminuendo repositories setup . --package apps/shop",
    arguments: [{ name: "REPOSITORY" }],
    options: {
      ref: { value: "REF", about: "branch, tag or commit to read (default: the working files, or the default branch)" },
      package: { value: "NAME", about: "package of a monorepo to run and test" },
      accept: { value: "CODE", about: "save the proposal that was shown with this code" },
      dismiss: { about: "keep the saved settings, and stop asking until the file changes" },
    },
    async run({ args: [given], options: { ref, package: name, accept, dismiss }, rest }) {
      if (accept !== undefined && dismiss) throw new UsageError("Give either --accept or --dismiss, not both.");
      const repositoryId = await findRepository(rest, given);
      const { body: proposal } = await rest.repositorySetups.propose({ repositoryId, ...(ref !== undefined && { ref }) });
      const settings = name === undefined ? proposal.settings : proposal.choices.find((choice) => choice.name === name)?.settings;
      if (settings === undefined) throw new UsageError(`--package: the proposal has no package ${name}. Omit the option to list them.`);
      const code = acceptanceCode([proposal.hash, settings]);
      if (accept === undefined && !dismiss) {
        const text = describeSetup(proposal, settings, (await rest.repositories.read({ repositoryId })).body);
        return { json: { ...proposal, settings, code }, text, footer: `To save these settings, repeat the command with: --accept ${code}` };
      }
      if (!dismiss && accept !== code)
        throw new CommandError("The code is not that of the current proposal. Read it again, without --accept.");
      const body = { ...(!dismiss && setupPatch(settings)), reviewedSetup: proposal.hash };
      const { body: json } = await rest.repositories.update({ repositoryId, body });
      return { json, note: dismiss ? "Dismissed the proposal." : "Saved the settings for new sessions." };
    },
  }),
  command({
    name: "repositories store",
    about: "write the saved set-up of a repository to diminuendo.json in its folder",
    details: "For a URL, and if the present file has comments, it prints the content instead.",
    example: "diminuendo repositories store .",
    arguments: [{ name: "REPOSITORY" }],
    async run({ args: [given], rest }) {
      const { body } = await rest.repositorySetups.store({ repositoryId: await findRepository(rest, given) });
      if (body.isWritten) return { json: body, note: `Wrote ${body.path}. Commit it, so that your team has it.` };
      // Escapes instead of marks, so that the text stays the same JSON.
      const text = markUnseen(body.content.trimEnd(), asEscapes);
      return { json: body, note: `Nothing was written. Commit this as ${body.path}:`, text };
    },
  }),
];

/** Words a proposal, and the saved settings that it replaces. Pure. */
export function describeSetup(
  { file, problem, notes, choices, consent }: SetupProposal,
  settings: RepositorySetup,
  saved: Repository,
): string {
  const row = (label: string, text: string) => label.padEnd(LABEL_WIDTH) + text.replaceAll("\n", `\n${" ".repeat(LABEL_WIDTH)}`);
  const rows = setupRows(settings, saved).flatMap(({ label, value, before }) => [
    row(label, value || "(none)"),
    ...(before ? [row("  replaces", before)] : []),
  ]);
  const lines = [
    row("File", file ?? "(none)"),
    ...(problem === undefined ? [] : [row("Problem", problem)]),
    ...rows,
    ...(choices.length === 0 ? [] : [row("Packages", choices.map(({ name }) => name).join(", "))]),
    ...notes.map((note) => row("Note", note)),
    row("Trust", trustStateText(saved)),
    ...(consent === undefined ? [] : [row("", `To see and accept its programs, run: diminuendo repositories trust ${saved.id}`)]),
  ];
  return markUnseen(lines.join("\n"));
}

function asEscapes(character: string): string {
  return character.replace(/[\s\S]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
