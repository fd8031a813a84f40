import type { ChangedFilePage, RestClient, Session, SessionPullRequest } from "#sdk";
import {
  ACTIVITIES,
  deliver,
  isWay,
  type Outcome,
  type Plan,
  planOf,
  type Remedy,
  remediesFor,
  type Texts,
} from "../../../shared/delivery.ts";
import { hasWork, lacksCommit, nextStep, ownPullRequest, readWays, rememberWay, type Step, type Way } from "../../../shared/next-step.ts";
import { LACKED_COMMIT, waitingNotes } from "../../../shared/pull-request-text.ts";
import { command } from "../../command.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { EXIT } from "../../exit-codes.ts";
import { formatPaths } from "../../format/changed-files.ts";
import { commandLine, stepLines } from "../../format/next-step.ts";
import { printProgress } from "../../format/progress.ts";
import { askForLogin, currentSession, REPLACES_OPTION, SKIP_OPTIONS, skippedSteps } from "../../options/commit-options.ts";
import { SESSION } from "../../options/shared-options.ts";
import type { Result } from "../../output.ts";
import { harmless } from "../../style.ts";
import { TextsFile } from "./ship-texts.ts";

/** Commands for the remedies that the text of an error does not name. */
const COMMAND_LINES: Readonly<Partial<Record<Remedy, string>>> = {
  askAgent: 'run --session ID "Fix …"',
  rename: "sessions rename-branch ID NAME",
  review: "sessions changes ID --patch",
  patch: "sessions changes ID --patch",
  unarchive: "sessions archive ID --undo",
  push: "sessions ship ID --how push",
  merge: "sessions ship ID --how merge",
  branch: "sessions ship ID --how branch",
  apply: "sessions ship ID --how apply",
};

const PAGE_SIZE = 200;

export const COMMANDS = [
  command({
    name: "sessions ship",
    about: "commit the work of a session, and open its pull request, push it or merge it",
    example: "diminuendo sessions ship $ID",
    details:
      "Texts that no option gives are drafted, and in a terminal opened in VISUAL or EDITOR. After a failure it keeps them, and continues where it stopped. If the work is delivered, it names the next step, and what the pull request waits for.",
    changesFiles: true,
    arguments: [SESSION],
    options: {
      how: {
        value: "WAY",
        about: "pull-request, push, merge, branch or apply, remembered for the repository; or commit (default: the next step)",
        choices: ["pull-request", "push", "merge", "branch", "apply", "commit"],
      },
      message: { short: "m", value: "TEXT", about: "message of the commit" },
      title: { value: "TEXT", about: "title of the pull request" },
      body: { value: "TEXT", about: "description of the pull request in Markdown" },
      base: { value: "BRANCH", about: "branch that the pull request is for" },
      draft: { about: "mark the pull request as not ready for review" },
      all: { about: "also commit and publish your own files that the session began with" },
      yes: { short: "y", about: "use the drafted texts without an editor" },
      ...REPLACES_OPTION,
      ...SKIP_OPTIONS,
    },
    confirmsDefault: true,
    async run({ args: [sessionId], options, rest, gateway }) {
      const { message, title, body, base, draft, all, replaces } = options;
      const { session, problem } = await currentSession(rest, sessionId);
      if (session.archived)
        throw new CommandError(`The session is archived. Unarchive it with: ${commandLine(COMMAND_LINES.unarchive, sessionId)}`);
      const { body: changes } = await rest.sessionChanges.list({ sessionId, limit: 1 });
      checkComplete(changes);
      const { ways, ownLogin } = await readWays(rest, session);
      const isBehind = lacksCommit({ session, changes, branch: null });
      const branch = ways.length === 0 ? null : (await rest.sessionBranch.read({ sessionId, fetch: isBehind })).body;
      const chosen = options.how?.replace("-", "_") as Way | undefined;
      if (chosen !== undefined && chosen !== "commit" && !ways.includes(chosen))
        throw new UsageError(`--how must be one of these for this session: ${[...ways, "commit"].join(", ").replace("_", "-")}.`);
      const history = isBehind && session.pullRequest?.state === "merged" ? await pullRequestHistory(rest, sessionId) : [];
      const step = chosen ?? nextStep({ session, ways, changes, branch, deliveries: [], history });
      const editsProposal = (title ?? body ?? base) !== undefined || Boolean(draft);
      if (editsProposal && step !== "pull_request") throw new UsageError("--title, --body, --base and --draft need --how pull-request.");
      if (problem !== undefined) {
        // A push needs no API, but the later steps depend on the state of the pull request.
        if (branch?.operation === undefined && (step === undefined || !isWay(step))) throw new CommandError(problem);
        report(problem);
      }
      if (step === undefined || !isWay(step)) return undelivered(step, session);
      const way = step;
      if (replaces !== undefined && (way === "merge" || way === "apply" || way === "commit" || !/^[0-9a-f]{40}$/.test(replaces)))
        throw new UsageError("--replaces takes the 40 digits that a rejected push or branch has named.");
      const commits = way !== "apply" && (all ? changes.hasUncommitted : hasWork(changes));
      if (!commits && way !== "apply" && (way === "commit" || (changes.commits.length === 0 && replaces === undefined)))
        throw new CommandError("The session has no work to commit or deliver.");
      if (way === "push" || way === "pull_request") checkPublished(changes, Boolean(all));
      if (!commits && message !== undefined) report("There is nothing to commit, so --message is not used.");

      const proposes = way === "pull_request" && ownPullRequest(session) === undefined;
      const repositoryId = session.source?.repositoryId ?? "";
      if (proposes && ownLogin !== undefined) await askForLogin(rest, repositoryId, ownLogin);
      const file = new TextsFile(sessionId);
      const given = { ...(commits && { message }), ...(proposes && { title, body }) };
      const texts = await completeTexts(rest, sessionId, given, file, !options.yes && process.stdin.isTTY && process.stdout.isTTY);
      const choices = { way, files: all ? ("all" as const) : undefined, title, body, base, draft: draft || undefined, replaces };
      const plan = planOf(session, changes, {
        ...choices,
        ...texts,
        message: commits ? texts.message : undefined,
        ...skippedSteps(options),
      });
      const outcome = await deliver(rest, plan, (begun, progress) => printProgress(progress ?? { step: ACTIVITIES[begun] }));
      const { committed, sent, failure } = outcome;
      const { message: _used, ...ofProposal } = texts;
      try {
        file.write(sent !== undefined ? {} : committed !== undefined ? ofProposal : texts);
      } catch (error) {
        // The outcome of the delivery matters more.
        report(`The texts for another attempt were not updated. ${(error as Error).message}`);
      }
      if (sent !== undefined && chosen !== undefined) await rememberWay(rest, session, chosen);
      if (failure === undefined) return resultOf(plan, outcome);
      const { message: reason, exitCode } = (await import("../../failure.ts")).failureOf(failure.error, gateway);
      const done = committed === undefined ? [] : [`Committed ${committed.commit}.`];
      return { warning: [...done, reason, ...adviceFor(failure, ways, plan)].join("\n"), exitCode };
    },
  }),
];

async function pullRequestHistory(rest: RestClient, sessionId: string): Promise<SessionPullRequest[]> {
  const history: SessionPullRequest[] = [];
  for await (const event of rest.sessions.events({ sessionId, limit: PAGE_SIZE })) {
    if (event.type === "pull_request.updated") history.push(event.pullRequest);
  }
  return history;
}

/** Returns the result for a next step that is not a delivery. Conflicts are a failure. Pure. */
function undelivered(step: Step | undefined, { id, pullRequest }: Session): Result {
  const waiting = pullRequest === undefined ? [] : [...(step === "pull" ? [LACKED_COMMIT] : []), ...waitingNotes(pullRequest)];
  const json = { next: step ?? null, ...(waiting.length > 0 && { waiting }) };
  const state = pullRequest === undefined ? [] : [[`Pull request #${pullRequest.number} is ${pullRequest.state}.`, ...waiting].join(" ")];
  const next = harmless([...state, ...stepLines(id, pullRequest, step)].join("\n")) || "No step is left for now.";
  if (step === "resolve") return { json, warning: `Nothing was delivered, because of conflicts. ${next}`, exitCode: EXIT.failed };
  return { json, note: `There is no new work to deliver. ${next}` };
}

/** Rejects work that would arrive in part. The gateway rejects edits in submodules too, but is not asked if they are the only changes. */
export function checkComplete({ skipped = [] }: Pick<ChangedFilePage, "skipped">): void {
  const { submodules, absent } = Object.groupBy(skipped, ({ reason }) => (reason === "submodule" ? "submodules" : "absent"));
  const named = (items: typeof skipped) => formatPaths(items.map(({ path }) => path));
  if (submodules !== undefined) {
    const advice = "Make that change in a session of the submodule's repository, or ask the agent to undo it.";
    throw new CommandError(`Uncommitted changes in a submodule cannot be delivered: ${named(submodules)}. ${advice}`);
  }
  if (absent === undefined) return;
  const advice = "Have the agent merge, remove or ignore them. To continue without them, use: diminuendo sessions commit";
  throw new CommandError(`Nested repositories and very large or unreadable files cannot be committed: ${named(absent)}. ${advice}`);
}

/** Names the user's unpushed commits. @throws CommandError if a push would publish files that they have not chosen */
function checkPublished({ committedPersonal, unpushed }: ChangedFilePage, isAgreed: boolean): void {
  if (committedPersonal !== undefined && !isAgreed) {
    const advice = "Ask it to rewrite those commits without them, or publish them with --all.";
    throw new CommandError(`The agent has committed your own uncommitted files: ${formatPaths(committedPersonal)}. ${advice}`);
  }
  if (unpushed !== undefined) report(`The push includes unpushed commits of your folder: ${unpushed.count}.`);
}

/**
 * Completes texts from an earlier attempt, else from a draft.
 *
 * @param given has a key for each text that is needed
 * @throws CommandError if the message or the title is empty
 */
async function completeTexts(
  rest: RestClient,
  sessionId: string,
  given: { [Name in keyof Texts]?: string | undefined },
  file: TextsFile,
  mayEdit: boolean,
): Promise<Texts> {
  const names = Object.keys(given) as (keyof Texts)[];
  const kept = file.read();
  if (names.some((name) => given[name] === undefined && kept[name] !== undefined)) report("Using the texts of the last attempt.");
  let draft: Texts = {};
  if (names.some((name) => (given[name] ?? kept[name]) === undefined)) {
    printProgress({ step: "Drafting" });
    const { body } = await rest.sessionDrafts.create({ sessionId, body: {} });
    if (body.problem !== undefined) report(`Not drafted: ${body.problem.message}`);
    draft = body;
  }
  const preset: Texts = Object.fromEntries(names.map((name) => [name, given[name] ?? kept[name] ?? draft[name]]));
  const edited = mayEdit && names.some((name) => given[name] === undefined) ? file.edit(preset) : preset;
  if (names.every((name) => name === "body" || edited[name]?.trim())) return edited;
  file.write(Object.fromEntries(Object.entries(edited).filter(([, text]) => text.trim() !== "")));
  throw new CommandError("Nothing was delivered, because the message or the title is empty.");
}

function report(line: string): void {
  process.stderr.write(`${harmless(line)}\n`);
}

/** Returns the commands that solve a failure. Pure. */
function adviceFor(failure: NonNullable<Outcome["failure"]>, ways: readonly Way[], { sessionId, way }: Plan): string[] {
  const update = `sessions update ID --resolve --from ${way === "push" || way === "pull_request" ? "pushed" : "folder"}`;
  const lines: typeof COMMAND_LINES = { ...COMMAND_LINES, update, retry: `sessions ship ID --how ${way.replace("_", "-")}` };
  const offered = remediesFor(failure, ways).flatMap((remedy) => lines[remedy] ?? []);
  return offered.length === 0 ? [] : ["Continue with one of these:", ...offered.map((line) => `  ${commandLine(line, sessionId)}`)];
}

/** Returns the result of a delivery that has not failed. @throws CommandError if a hook has stopped it */
function resultOf({ sessionId, way }: Plan, outcome: Outcome): Result {
  const { committed, sent, pullRequest } = outcome;
  const hook = committed?.expectedTree && `A hook has changed the commit. Review it with: ${commandLine(COMMAND_LINES.review, sessionId)}`;
  if (hook && way !== "commit") throw new CommandError(`${hook}\nIt was not delivered. To continue, run this command again.`);
  const warning = [hook, committed?.omitted && `Personal files were left out: ${formatPaths(committed.omitted)}.`, sent?.warning]
    .filter(Boolean)
    .join("\n");
  const place = sent?.branch === undefined ? "Your folder" : `The branch ${sent.branch}`;
  const text =
    pullRequest?.url ?? (sent === undefined ? committed?.commit : `${place} ${sent.unchanged ? "already has" : "has"} the work.`);
  return { json: outcome, text: harmless(text ?? ""), ...(warning !== "" && { warning: harmless(warning) }) };
}
