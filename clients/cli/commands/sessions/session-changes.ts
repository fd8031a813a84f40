import type { ChangedFilePage, CommitSummary, DeliveryReceipt } from "#sdk";
import { command } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import { formatChangedFiles, formatPath, formatPaths, formatTotals } from "../../format/changed-files.ts";
import {
  changesReader,
  committedWork,
  REPLACES_OPTION,
  SKIP_OPTIONS,
  sendCommit,
  skippedSteps,
  TREE_OPTION,
} from "../../options/commit-options.ts";
import { SESSION } from "../../options/shared-options.ts";
import { printBody, reviewable } from "../../output.ts";
import { harmless, oneLine } from "../../style.ts";

const PAGE_SIZE = 200;
const SUBJECT_LENGTH = 80;
const SHORT_HASH = 10;
const SKIP_REASONS = {
  size: "is left out: it is too large",
  unreadable: "is left out: it cannot be read",
  repository: "is left out: it is a repository",
  submodule: "is a submodule with uncommitted changes, which cannot be delivered",
};

export const COMMANDS = [
  command({
    name: "sessions changes",
    about: "list the changed files of a session's repository, or print them as a patch",
    example: "diminuendo sessions changes $ID --patch",
    details: "By default it shows all work of the session, and names your unpushed commits that it builds on.",
    arguments: [SESSION],
    options: {
      uncommitted: { about: "only what is not committed" },
      push: { about: "also your unpushed commits: all that a push would publish" },
      turn: { value: "ID", about: "only what this turn has changed" },
      since: { value: "CHECKPOINT", about: "only what has changed since this command printed that checkpoint" },
      "ignore-whitespace": { short: "w", about: "leave out lines that differ only in whitespace" },
      patch: { short: "p", about: "print the difference as a patch for git apply" },
    },
    async run({ args: [sessionId], options, rest }) {
      const { turn: turnId, since: checkpoint, uncommitted, push, patch } = options;
      const ignoreWhitespace = options["ignore-whitespace"] === true;
      if (uncommitted && turnId !== undefined) throw new UsageError("Use either --uncommitted or --turn.");
      if (push && (uncommitted || turnId !== undefined)) throw new UsageError("Use --push without --uncommitted and --turn.");
      const other = turnId !== undefined ? "turn" : uncommitted ? "uncommitted" : push ? "push" : "branch";
      if (checkpoint !== undefined && other !== "branch") throw new UsageError("Use --since without --uncommitted, --push and --turn.");
      if (patch && options.json) throw new UsageError("Use either --patch or --json.");
      const scope = checkpoint === undefined ? ({ scope: other } as const) : ({ scope: "since", checkpoint } as const);
      const request = { sessionId, ...scope, ignoreWhitespace, limit: PAGE_SIZE, ...(turnId === undefined ? {} : { turnId }) } as const;
      const { body: first } = await rest.sessionChanges.list(request);
      if (patch) {
        await printBody(
          (await rest.sessionChanges.patch({ sessionId, from: first.from, to: first.to, ignoreWhitespace })).body,
          reviewable,
        );
        return reviewWarningOf(first);
      }
      const items = [...first.items];
      if (first.nextCursor !== null) {
        for await (const file of rest.sessionChanges.list({ ...request, cursor: first.nextCursor })) items.push(file);
      }
      const changes = { ...first, items, nextCursor: null };
      return { json: changes, ...(items.length === 0 ? { note: "No changes." } : { text: table(changes) }), ...reviewWarningOf(first) };
    },
  }),
  command({
    name: "sessions commit",
    about: "commit the files of a session in your name, and print the commit",
    example: 'diminuendo sessions commit $ID --message "Fix the login"',
    details:
      "Your own uncommitted files that the session began with are left out, as are an agent's local settings. The hooks of the repository run in the session's sandbox.",
    changesFiles: true,
    arguments: [SESSION],
    options: {
      message: { short: "m", value: "TEXT", about: "message of the commit; required" },
      path: { multiple: true, value: "PATH", about: "commit only this file; can be repeated" },
      all: { about: "also commit your own files that the session began with" },
      ...TREE_OPTION,
      ...SKIP_OPTIONS,
    },
    async run({ args: [sessionId], options, rest }) {
      const { message, path: paths, all } = options;
      if (all && paths.length > 0) throw new UsageError("Use either --all or --path.");
      if (message === undefined) throw new UsageError("--message is missing.");
      const tree = options.tree ?? (await rest.sessionChanges.list({ sessionId, scope: "uncommitted", limit: 1 })).body.to;
      const body = { message, tree, ...skippedSteps(options), ...(paths.length === 0 ? { omitPersonal: !all } : { paths: [...paths] }) };
      const { body: receipt } = await rest.sessionCommits.create({ sessionId, body });
      const warning = [
        receipt.omitted && `Personal files were left out: ${formatPaths(receipt.omitted)}. To commit one, name it with --path.`,
        receipt.expectedTree && `A hook has changed the commit. Review it with: diminuendo sessions changes ${sessionId} --patch`,
      ]
        .filter(Boolean)
        .join("\n");
      return { json: receipt, text: receipt.commit, ...(warning === "" ? {} : { warning }) };
    },
  }),
  command({
    name: "sessions deliver",
    about: "bring the work of a session into the folder of its repository",
    example: "diminuendo sessions deliver $ID --how merge",
    details: "If work in the folder would be lost, it names the files and changes nothing.",
    arguments: [SESSION],
    options: {
      how: {
        value: "WAY",
        about: "branch creates or updates the session's branch, merge merges into yours, apply changes only your files (default: branch)",
        choices: ["branch", "merge", "apply"],
      },
      commit: { value: "HASH", about: "commit to deliver (default: HEAD; for apply, also the uncommitted files)" },
      "expected-base": { value: "HASH", about: "for merge: fail unless your branch is at this commit; all 40 digits" },
      ...REPLACES_OPTION,
      ...SKIP_OPTIONS,
    },
    confirmsDefault: true,
    async run({ args: [sessionId], options, rest }) {
      const { how = "branch", commit, replaces, "expected-base": expectedBase } = options;
      if (expectedBase !== undefined && how !== "merge") throw new UsageError("--expected-base is only for --how merge.");
      const fields = { how, ...skippedSteps(options), ...(expectedBase !== undefined && { expectedBase }) };
      if (replaces !== undefined && how !== "branch") throw new UsageError("--replaces is only for --how branch.");
      const changes = changesReader(rest, sessionId);
      const latest = (page: ChangedFilePage) =>
        how === "apply" ? { commit: page.checkpoint, ...warningOf(page) } : committedWork(sessionId, page, "delivered");
      const { commit: chosen, ...warning }: { commit: string; warning?: string } =
        commit === undefined ? latest(await changes()) : { commit };
      const { body: receipt } = await sendCommit({ commit: chosen, replaces }, changes, (update) =>
        rest.sessionCommits.deliver({ sessionId, body: { ...update, ...fields } }),
      );
      const warnings = [warning.warning, receipt.warning && harmless(receipt.warning)].filter(Boolean);
      return { json: receipt, note: deliveryNote(receipt), ...(warnings.length > 0 && { warning: warnings.join("\n") }) };
    },
  }),
];

function table({ items, totals, commits, to, checkpoint }: ChangedFilePage): string {
  const summary = `${formatTotals(totals)}, tree ${to}`;
  return [formatChangedFiles(items), "", summary, `checkpoint ${checkpoint}`, ...commits.map(formatCommit)].join("\n");
}

function formatCommit({ commit, subject }: CommitSummary): string {
  return `${commit.slice(0, SHORT_HASH)} ${oneLine(subject, SUBJECT_LENGTH)}`;
}

/** Like `warningOf`, with all that a push would publish besides the work of the session. */
function reviewWarningOf(changes: ChangedFilePage): { warning?: string } {
  const { committedPersonal, unpushed } = changes;
  const lines = committedPersonal ? [`The agent has committed your own uncommitted files: ${formatPaths(committedPersonal)}.`] : [];
  if (unpushed !== undefined) {
    lines.push(`A push also publishes your unpushed commits (${unpushed.count}), whose changes --push shows:`);
    lines.push(...unpushed.commits.map(formatCommit));
  }
  return warningOf(changes, lines);
}

function warningOf({ warning, skipped = [] }: ChangedFilePage, further: readonly string[] = []): { warning?: string } {
  const lines = [
    ...further,
    ...skipped.map(({ path, reason, unreadable }) => `${formatPath(path)} ${SKIP_REASONS[unreadable ? "unreadable" : reason]}.`),
  ];
  if (warning !== undefined) lines.push(harmless(warning));
  return lines.length === 0 ? {} : { warning: lines.join("\n") };
}

function deliveryNote({ how, branch = "", commit = "", unchanged }: DeliveryReceipt): string {
  if (unchanged) return `Nothing has changed: the ${how === "apply" ? "folder" : `branch ${harmless(branch)}`} already has the work.`;
  if (how === "apply") return "Applied the work to the files of the folder.";
  return `${how === "merge" ? "Merged. " : ""}The branch ${harmless(branch)} of the folder is at ${commit.slice(0, SHORT_HASH)}.`;
}
