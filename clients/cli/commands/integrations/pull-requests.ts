import type { ChangedFilePage, NewPush, PullRequestFeedback, RestClient, Session, SessionPullRequest } from "#sdk";
import { columns } from "../../../../packages/strings/columns.ts";
import { keptBranchNote } from "../../../shared/branch-text.ts";
import { hasWork, lacksCommit } from "../../../shared/next-step.ts";
import { checkResult, LACKED_COMMIT, reviewerNames, waitingNotes } from "../../../shared/pull-request-text.ts";
import { command } from "../../command.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { EXIT } from "../../exit-codes.ts";
import { stepLines } from "../../format/next-step.ts";
import {
  changesReader,
  committedWork,
  currentSession,
  REPLACES_OPTION,
  SKIP_OPTIONS,
  sendCommit,
  skippedSteps,
  withLogin,
} from "../../options/commit-options.ts";
import { SESSION } from "../../options/shared-options.ts";
import { harmless, oneLine } from "../../style.ts";

const LINE_LENGTH = 300;
const MERGE_METHODS = ["merge", "squash", "rebase", "fastForward"] as const;
const PUSH_OPTIONS = {
  commit: { value: "HASH", about: "commit to push (default: HEAD)" },
  ...REPLACES_OPTION,
  ...SKIP_OPTIONS,
} as const;

export const COMMANDS = [
  command({
    name: "sessions push",
    about: "push the latest commit of a session to its branch at the server",
    example: "diminuendo sessions push $ID",
    arguments: [SESSION],
    options: {
      ...PUSH_OPTIONS,
      back: { about: "push to the remote branch or pull request that the session began from" },
    },
    confirmsDefault: true,
    async run({ args: [sessionId], options, rest }) {
      const { commit, replaces, back } = options;
      const pushed = await push({ rest, sessionId, commit, replaces }, (body) =>
        rest.sessionPullRequests.push({ sessionId, body: { ...body, ...skippedSteps(options), ...(back && { pushBack: true }) } }),
      );
      return { ...pushed, note: `Pushed ${pushed.json.commit} to ${harmless(pushed.json.branch)}.` };
    },
  }),
  command({
    name: "sessions rename-branch",
    about: "rename the branch that a session pushes, proposes and delivers",
    example: "diminuendo sessions rename-branch $ID feature/SHOP-12",
    arguments: [SESSION, { name: "NAME" }],
    async run({ args: [sessionId, name], rest }) {
      const { body } = await rest.sessionBranchNames.rename({ sessionId, body: { name } });
      const kept = keptBranchNote((await rest.sessions.read({ sessionId })).body, name);
      return { json: body, note: `Renamed the branch to ${harmless(body.name)}.`, ...(kept !== undefined && { warning: harmless(kept) }) };
    },
  }),
  command({
    name: "sessions pull-request",
    about: "show the pull request of a session, or push and create or update it",
    example: 'diminuendo sessions pull-request $ID --title "Fix the login"',
    details:
      "With --title it pushes, and creates or updates the pull request. Without --title it changes the open one, and pushes only with --commit or --replaces. Without options it shows the pull request and its checks.",
    arguments: [SESSION],
    options: {
      title: { value: "TEXT", about: "title of the pull request" },
      body: { value: "TEXT", about: "description in Markdown" },
      base: { value: "BRANCH", about: "branch that the changes are for (default: the one that the session began from)" },
      draft: { about: "mark it as not ready for review" },
      ready: { about: "mark it as ready for review" },
      ...PUSH_OPTIONS,
    },
    confirmsDefault: ({ options: { title, body, base, commit, replaces, draft, ready } }) =>
      draft || ready || (title ?? body ?? base ?? commit ?? replaces) !== undefined,
    async run({ args: [sessionId], options, rest }) {
      const { title, body, base, draft, ready, commit, replaces } = options;
      if (draft && ready) throw new UsageError("Use either --draft or --ready.");
      if (!draft && !ready && (title ?? body ?? base ?? commit ?? replaces) === undefined) {
        const { body: current } = await withLogin(rest, sessionId, () => rest.sessionPullRequests.read({ sessionId }));
        return { json: current, text: summary(current) };
      }
      const kept =
        title === undefined ? await withLogin(rest, sessionId, () => openPullRequest(rest, sessionId)) : { title, commit: undefined };
      const fields = {
        ...skippedSteps(options),
        ...(body === undefined ? {} : { body }),
        ...(base === undefined ? {} : { base }),
        ...(draft || ready ? { draft: !ready } : {}),
      };
      const chosen = commit ?? (replaces === undefined ? kept.commit : undefined);
      const proposed = await push({ rest, sessionId, commit: chosen, replaces }, (update) =>
        withLogin(rest, sessionId, () =>
          rest.sessionPullRequests.propose({ sessionId, body: { ...update, title: kept.title, ...fields } }),
        ),
      );
      return { ...proposed, text: summary(proposed.json) };
    },
  }),
  command({
    name: "sessions feedback",
    about: "show the comments and failed checks of a session's pull request, or send them to the agent",
    example: "diminuendo sessions feedback $ID --send",
    arguments: [SESSION],
    options: {
      send: { about: "run a turn with what is new, quoted as other people's text" },
      only: { value: "IDS", about: "with --send: these items instead, separated by commas" },
    },
    async run({ args: [sessionId], options: { send, only }, rest }) {
      if (only !== undefined && !send) throw new UsageError("--only needs --send.");
      if (!send) {
        const { body: feedback } = await withLogin(rest, sessionId, () => rest.sessionPullRequests.feedback({ sessionId }));
        return { json: feedback, text: feedbackText(feedback) };
      }
      const body = only === undefined ? {} : { ids: only.split(",") };
      const { body: receipt } = await withLogin(rest, sessionId, () => rest.sessionPullRequests.sendFeedback({ sessionId, body }));
      return { json: receipt, note: receipt.queued ? "The feedback is queued behind the running turn." : "The agent has the feedback." };
    },
  }),
  command({
    name: "sessions reply",
    about: "reply to a thread of a session's pull request, or resolve it",
    example: 'diminuendo sessions reply $ID 3f2a9c1d07be --message "Done" --resolve',
    details: "THREAD is an ID that sessions feedback shows. It changes with each reply.",
    arguments: [SESSION, { name: "THREAD" }],
    options: {
      message: { short: "m", value: "TEXT", about: "reply in Markdown" },
      resolve: { about: "resolve the thread" },
    },
    confirmsDefault: true,
    async run({ args: [sessionId, threadId], options: { message, resolve }, rest }) {
      if (message === undefined && !resolve) throw new UsageError("Use --message, --resolve or both.");
      const body = { threadId, ...(message !== undefined && { body: message }), ...(resolve && { resolve }) };
      const { body: json } = await withLogin(rest, sessionId, () => rest.sessionPullRequests.reply({ sessionId, body }));
      return { json, note: [message && "Replied.", resolve && "Resolved the thread."].filter(Boolean).join(" ") };
    },
  }),
  command({
    name: "sessions request-review",
    about: "ask people or teams to review the pull request of a session",
    example: "diminuendo sessions request-review $ID acme/backend,acme/security",
    arguments: [SESSION, { name: "REVIEWERS" }],
    confirmsDefault: true,
    async run({ args: [sessionId, names], rest }) {
      const body = { reviewers: reviewerNames(names) };
      const { body: json } = await withLogin(rest, sessionId, () => rest.sessionPullRequests.requestReview({ sessionId, body }));
      return { json, note: `Requested a review from ${harmless(body.reviewers.join(", "))}.` };
    },
  }),
  command({
    name: "sessions rerun",
    about: "run the failed and cancelled checks of a session's pull request again",
    example: "diminuendo sessions rerun $ID",
    arguments: [SESSION],
    options: { check: { value: "NAME", about: "only this check, and those that its server runs with it" } },
    confirmsDefault: true,
    async run({ args: [sessionId], options: { check }, rest }) {
      const body = check === undefined ? {} : { names: [check] };
      const { body: json } = await withLogin(rest, sessionId, () => rest.sessionPullRequests.rerunChecks({ sessionId, body }));
      return { json, text: summary(json) };
    },
  }),
  command({
    name: "sessions merge",
    about: "merge the pull request of a session at its server",
    example: "diminuendo sessions merge $ID --method squash --archive",
    arguments: [SESSION],
    options: {
      method: { value: "METHOD", about: `one of ${MERGE_METHODS.join(", ")} (default: that of the repository)`, choices: MERGE_METHODS },
      commit: { value: "HASH", about: "full hash that the newest commit must have (default: the session's HEAD)" },
      archive: { about: "archive the session if this command merges it" },
      "delete-branch": { about: "delete its branch at the server if this command merges it" },
      auto: { about: "turn on auto-merge if the server does not allow the merge yet" },
      "disable-auto": { about: "turn off auto-merge, and merge nothing" },
    },
    confirmsDefault: true,
    async run({ args: [sessionId], options, rest }) {
      const { method, auto, archive, "delete-branch": deletes } = options;
      if (options["disable-auto"]) {
        if (method || auto || archive || deletes || options.commit)
          throw new UsageError("Use --disable-auto without the options of a merge.");
        const { body: json } = await withLogin(rest, sessionId, () => rest.sessionPullRequests.cancelAutoMerge({ sessionId }));
        return { json, note: "Auto-merge is off." };
      }
      const changes = await changesReader(rest, sessionId)();
      const { session, problem } = await currentSession(rest, sessionId);
      const lacking = await commitBehind(rest, session, changes);
      if (lacking !== undefined && options.commit === undefined) {
        const advice = `Push them first with: diminuendo sessions ship ${sessionId}\nOr merge without them with: --commit ${lacking}`;
        throw new CommandError(`The session has commits that are not in the pull request. ${advice}`);
      }
      const isOpen = problem === undefined && session.pullRequest?.state === "open";
      if (isOpen && options.commit === undefined && lacksCommit({ session, changes, branch: null }))
        throw new CommandError([LACKED_COMMIT, ...stepLines(sessionId, session.pullRequest, "pull")].join("\n"));
      const commit = options.commit ?? changes.head ?? "";
      const body = { commit, ...(method && { method }), ...(auto && { auto }) };
      const { body: merged } = await withLogin(rest, sessionId, () => rest.sessionPullRequests.merge({ sessionId, body }));
      const isLeft = hasWork(changes) || lacking !== undefined;
      const result = {
        json: merged,
        ...(isLeft && { warning: "The session has changes that are not in the pull request. They stay in its workspace." }),
      };
      if (merged.state !== "merged") {
        const kept = [archive && "The session is not archived.", deletes && "The branch is not deleted."].filter(Boolean);
        return { ...result, note: harmless([`#${merged.number} is not merged yet.`, ...waitingNotes(merged), ...kept].join(" ")) };
      }
      const done = [`Merged #${merged.number} into ${harmless(merged.base)}.`];
      const failures: string[] = [];
      if (deletes) {
        await rest.sessionPullRequests.deleteBranch({ sessionId }).then(
          ({ body: json }) => {
            result.json = json;
            done.push("The branch is deleted.");
          },
          (error: Error) => failures.push(`The branch is not deleted. ${harmless(error.message)}`),
        );
      }
      if (archive) {
        await rest.sessions.archive({ sessionId }).then(
          () => done.push(`Archived the session. Undo that with: diminuendo sessions archive ${sessionId} --undo`),
          (error: Error) => failures.push(`The session is not archived. ${harmless(error.message)}`),
        );
      }
      if (failures.length > 0) {
        const warning = [result.warning, ...failures].filter(Boolean).join("\n");
        return { ...result, note: done.join(" "), warning, exitCode: EXIT.failed };
      }
      return { ...result, note: [done.join(" "), ...stepLines(sessionId, result.json)].join("\n") };
    },
  }),
  command({
    name: "sessions delete-branch",
    about: "delete the branch of a session's merged pull request at its server",
    example: "diminuendo sessions delete-branch $ID",
    arguments: [SESSION],
    confirmsDefault: true,
    async run({ args: [sessionId], rest }) {
      const { body: json } = await withLogin(rest, sessionId, () => rest.sessionPullRequests.deleteBranch({ sessionId }));
      return { json, note: `The branch ${harmless(json.head)} is deleted.` };
    },
  }),
];

/** Returns the newest commit of the open pull request if it lacks commits of the session. */
async function commitBehind(rest: RestClient, session: Session, { head, commits }: ChangedFilePage): Promise<string | undefined> {
  const { id: sessionId, pullRequest } = session;
  if (pullRequest?.state !== "open" || pullRequest.commit === head) return undefined;
  const { commit } = pullRequest;
  if (commits.some((each) => each.commit === commit)) return commit;
  return (await rest.sessionBranch.read({ sessionId })).body.pushed?.ahead ? commit : undefined;
}

/** Sends the commit of `--commit`, by default HEAD. */
async function push<Body>(
  { rest, sessionId, commit, replaces }: { rest: RestClient; sessionId: string; commit: string | undefined; replaces: string | undefined },
  send: (update: NewPush) => PromiseLike<{ readonly body: Body }>,
): Promise<{ json: Body; warning?: string }> {
  const changes = changesReader(rest, sessionId);
  const { commit: chosen, ...warning } = commit === undefined ? committedWork(sessionId, await changes(), "pushed") : { commit };
  return { json: (await sendCommit({ commit: chosen, replaces }, changes, send)).body, ...warning };
}

/** @throws UsageError unless the session has an open pull request */
async function openPullRequest(rest: RestClient, sessionId: string): Promise<SessionPullRequest> {
  const { pullRequest } = (await rest.sessions.read({ sessionId })).body;
  // Somebody may have changed it at the server since the last poll.
  const current = pullRequest ? (await rest.sessionPullRequests.read({ sessionId })).body : null;
  if (current?.state !== "open") throw new UsageError("--title is missing. The session has no open pull request.");
  return current;
}

function summary(pullRequest: SessionPullRequest): string {
  const { number, url, title, state, draft, head, base, checks, feedback, merge } = pullRequest;
  const lines = [url, `#${number} ${title}`, `${draft && state === "open" ? "draft" : state}: ${head} into ${base}`];
  lines.push(...waitingNotes(pullRequest));
  if (merge !== undefined && merge.blocker === undefined) lines.push(`It can be merged by: ${merge.methods.join(", ")}`);
  if (state === "open" && feedback?.comments) lines.push(`New comments: ${feedback.comments}. Read them with sessions feedback.`);
  const rows = checks.map((check) => [checkResult(check), oneLine(check.name, LINE_LENGTH), harmless(check.url ?? "")]);
  return [...lines.map((line) => harmless(line)), ...(rows.length === 0 ? [] : ["", columns(rows)])].join("\n");
}

function feedbackText({ threads, checks }: PullRequestFeedback): string {
  const block = (heading: string, text: string) => `${oneLine(heading, LINE_LENGTH)}\n${harmless(text).replace(/^/gm, "  ")}`;
  const blocks = [
    ...checks.map(({ id, status, name, log, url }) => block(`${id} ${status} ${name} failed`, log ?? url ?? "No log.")),
    ...threads.map(({ id, status, review, path, line, outdated, canResolve, comments }) =>
      block(
        [id, status, review, path && [path, line].filter(Boolean).join(":"), outdated && "outdated", canResolve && "unresolved"]
          .filter(Boolean)
          .join(" "),
        comments.map(({ author, body }) => `${author}: ${body}`).join("\n"),
      ),
    ),
  ];
  return blocks.join("\n\n") || "No comments, and no failed checks.";
}
