import type { BranchState, BranchUpdateReceipt, RestClient, UpdateMethod } from "#sdk";
import { comparisonsOf, distanceText, operationText, readMethod, rememberMethod } from "../../../shared/branch-text.ts";
import { command } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import { EXIT } from "../../exit-codes.ts";
import { formatPath } from "../../format/changed-files.ts";
import { currentSession, SKIP_OPTIONS, skippedSteps } from "../../options/commit-options.ts";
import { SESSION } from "../../options/shared-options.ts";
import { harmless } from "../../style.ts";

const OUTCOMES: Readonly<Record<BranchUpdateReceipt["outcome"], string>> = {
  updated: "Updated the branch.",
  unchanged: "The branch is up to date.",
  conflicts: "The update has stopped at conflicts.",
  needs_agent: "Nothing has changed: this update needs the agent.",
  aborted: "Aborted.",
};

export const COMMANDS = [
  command({
    name: "sessions status",
    about: "show how far a session's branch is ahead and behind, and which files would conflict",
    example: "diminuendo sessions status $ID",
    arguments: [SESSION],
    async run({ args: [sessionId], rest }) {
      const { body: state } = await rest.sessionBranch.read({ sessionId, fetch: true });
      const { session, problem } = await currentSession(rest, sessionId);
      const { pullRequest } = session;
      const warning = [state.warning, problem].filter(Boolean).join("\n");
      const merged =
        pullRequest?.state === "merged" ? `Pull request #${pullRequest.number} is merged into ${harmless(pullRequest.base)}.\n` : "";
      return { json: state, text: merged + stateText(state), ...(warning !== "" && { warning: harmless(warning) }) };
    },
  }),
  command({
    name: "sessions update",
    about: "bring the new commits of the base into a session's branch",
    example: "diminuendo sessions update $ID --resolve",
    details: "Uncommitted changes stay uncommitted. It exits with 1 if conflicts are left, unless --resolve hands them to the agent.",
    changesFiles: true,
    arguments: [SESSION],
    options: {
      from: {
        value: "BRANCH",
        about: "base, folder for the branch that you have checked out, or pushed for the session's branch at the server (default: base)",
        choices: ["base", "folder", "pushed"],
      },
      method: {
        value: "WAY",
        about: "merge or rebase (default: your last choice, else by your pull.rebase)",
        choices: ["merge", "rebase"],
      },
      resolve: { about: "start a turn in which the agent resolves conflicts, also those of an unfinished update" },
      continue: { about: "complete an unfinished merge or rebase whose conflicts are resolved" },
      abort: { about: "undo an unfinished merge or rebase" },
      ...SKIP_OPTIONS,
    },
    confirmsDefault: ({ options }) => options.abort,
    async run({ args: [sessionId], options, rest }) {
      const { from, method, resolve, abort } = options;
      const chosen = { ...(from !== undefined && { from }), ...(method !== undefined && { method }) };
      const isChosen = Object.keys(chosen).length > 0;
      if ([options.continue, abort, isChosen].filter(Boolean).length > 1 || (abort && resolve)) {
        throw new UsageError("Use --continue without --abort, --from and --method, and --abort also without --resolve.");
      }
      const handOver = async (text: string) => {
        const { turnId } = (await rest.sessions.runTurn({ sessionId, body: { text, writtenBy: "gateway", whenBusy: "queue" } })).body;
        return { turnId, footer: `The agent does the rest. Follow it with: diminuendo chat --session ${sessionId}` };
      };
      const { operation } = resolve && !options.continue && !isChosen ? (await rest.sessionBranch.read({ sessionId })).body : {};
      if (operation !== undefined) {
        const { turnId, footer } = await handOver(operation.prompt);
        return { json: { ...operation, turnId }, footer };
      }
      const action = abort ? "abort" : options.continue ? "continue" : "start";
      const way = action === "start" && (await methodField(rest, sessionId, method));
      const { body: receipt } = await rest.sessionBranch.update({
        sessionId,
        body: { action, ...chosen, ...way, ...skippedSteps(options) },
      });
      const { outcome, conflicts, prompt, warning } = receipt;
      const note = [OUTCOMES[outcome], ...pathLines(conflicts)].join("\n");
      const result = { json: receipt, note, ...(warning !== undefined && { warning: harmless(warning) }) };
      if (resolve && prompt !== undefined) {
        const { turnId, footer } = await handOver(prompt);
        return { ...result, json: { ...receipt, turnId }, footer };
      }
      if (outcome !== "conflicts" && outcome !== "needs_agent") return result;
      const other = outcome === "conflicts" ? "Or resolve them and use --continue, or use --abort." : "Or try --method merge.";
      return { ...result, footer: `Hand it to the agent with --resolve. ${other}`, exitCode: EXIT.failed };
    },
  }),
];

/** Remembers a given method, or else returns the remembered one. */
async function methodField(rest: RestClient, sessionId: string, given: UpdateMethod | undefined): Promise<{ method?: UpdateMethod }> {
  const { body: session } = await rest.sessions.read({ sessionId });
  if (given !== undefined) await rememberMethod(rest, session, given);
  const method = given ?? (await readMethod(rest, session));
  return method === undefined ? {} : { method };
}

function stateText(state: BranchState): string {
  const { operation, missingBase } = state;
  const lines = comparisonsOf(state).flatMap((other) => {
    const { label, conflicts = [] } = other;
    return [
      `${harmless(label)}: you are ${distanceText(other)}${conflicts.length > 0 ? ", would conflict in" : ""}`,
      ...pathLines(conflicts),
    ];
  });
  if (missingBase !== undefined) lines.unshift(`The base ${harmless(missingBase)} no longer exists.`);
  if (operation !== undefined) lines.push(`${operationText(operation)}:`, ...pathLines(operation.conflicts));
  return lines.join("\n") || "The session has no base.";
}

function pathLines(paths: readonly string[]): string[] {
  return paths.map((path) => `  ${formatPath(path)}`);
}
