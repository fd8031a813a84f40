import type { PullRequestComment, PullRequestThread, SessionPullRequest } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { safeMessage, truncate } from "../../../core/security/error-message.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { commitSubject, isAncestor, treeOf } from "../../../sessions/git/store-queries.ts";
import type { SessionCall } from "../../../sessions/session-call.ts";
import { orElse } from "../../failures.ts";
import { abbreviatedPaths } from "../../git-commands.ts";
import { digest } from "../../pull-requests/feedback/feedback.ts";
import { feedbackPrompt } from "../../pull-requests/feedback/feedback-prompt.ts";
import { rerunChecks } from "../../pull-requests/pull-request-actions.ts";
import type { LandingEvent } from "../landing-events.ts";
import { checkNames, checksPassed, foreignEnd, isSettled, unfinishedChecks, unmetRule, waitFor } from "../pull-request-rules.ts";
import { candidateOf, type Repair } from "../stored-landing.ts";
import { hasReached } from "./earlier-work.ts";
import { editedByOthers, expectUnchanged, Hold, type Step } from "./step.ts";

/** Length of a title that all hosts accept, in code points. */
const MAX_TITLE = 240;
/** Maximum length of the feedback in a prompt, which also has other paragraphs. */
const MAX_FEEDBACK = 60_000;
/** Time for which the base may lack a merge that its host has reported, in ms. A replica of the repository can lag. */
const BASE_LAG_MS = 120_000;

/** Returns the event for a pull request that has ended without the landing; null if it is open, or not opened yet. */
export async function endedElsewhere(step: Step): Promise<LandingEvent | null> {
  const { parts, key, session, landing } = step;
  return landing.pushed === undefined ? null : confirmedEnd(step, await parts.pullRequests.refresh(key.tenantId, session));
}

/** Like `foreignEnd`, but a merge counts only once the base has the work. */
export async function confirmedEnd(step: Step, pullRequest: SessionPullRequest): Promise<LandingEvent | null> {
  const { parts, landing, workspace } = step;
  const ended = foreignEnd(landing, pullRequest);
  if (ended?.type !== "merged" || (await hasReached(step, landing.work.head, await workspace.fetchBase(), landing.pushed?.base)))
    return ended;
  const message = `The server reports the pull request as merged, but ${landing.base} lacks its work.`;
  const isOver = landing.waiting?.key === "lacking" && parts.now() - landing.waiting.since >= BASE_LAG_MS;
  if (!isOver) return { type: "waiting", key: "lacking", message };
  return { type: "held", reason: "blocked", message: `${message} Check the history of that branch.` };
}

/** Gives the pull request a commit with the files of the candidate, so that its checks test the merge. */
export async function push(step: Step): Promise<LandingEvent | null> {
  const { parts, key, landing, session, workspace } = step;
  const { base, tree } = candidateOf(landing);
  const ended = await endedElsewhere(step);
  if (ended !== null) return ended;
  const [{ work: before }, { git }] = [await workspace.read(), await workspace.store()];
  // Otherwise an earlier attempt has updated the branch.
  if (before.head === landing.work.head) expectUnchanged(landing, before);
  const isCurrent = await isAncestor(git, base.commit, before.head);
  const update = isCurrent ? null : await workspace.update(await step.call(), { method: "merge" }, base);
  if (update !== null && update.outcome !== "updated")
    throw new Hold("blocked", `Uncommitted files prevent the update from ${base.name}: ${abbreviatedPaths(update.conflicts)}.`);
  const work = await workspace.seal((update ?? before).head);
  if ((await treeOf(git, work.head)) !== tree) throw editedByOthers();
  if (!(await parts.store.isAt(key))) return null;
  // No client waits for this push, or could choose another name for its branch.
  const call = await step.call({ isAutomatic: true });
  const proposal = {
    commit: work.head,
    base: base.name,
    ...textsOf(step),
    ...omitUndefined({ replaces: landing.pushed?.commit }),
    ...workspace.skipped,
  };
  const proposed = await parts.pullRequests.propose(proposal, call).catch(async (error: unknown) => {
    if (error instanceof GatewayError && error.data.details?.[0]?.path === "/replaces") throw await pushedByOthers(step);
    // This fails with a temporary error if the server is down.
    await workspace.fetchBase();
    throw error;
  });
  await parts.pullRequests.recordProposal(call, proposed);
  // The host would wait only for its required checks, and would also merge after a stop.
  await parts.pullRequests.stopAutoMerge(key.tenantId, session, proposed.pullRequest.head);
  return { type: "pushed", work, url: proposed.pullRequest.url };
}

/** Later pushes keep the texts, which people may have edited at the server. */
function textsOf({ landing: { options, pushed }, session }: Step): { title: string; body?: string } {
  const open = session.record.pullRequest?.state === "open" ? session.record.pullRequest : null;
  const [, ...lines] = options.commitMessage.trim().split("\n");
  const defaults = open
    ? { title: open.title }
    : { title: truncate(commitSubject(options.commitMessage), MAX_TITLE), body: lines.join("\n").trim() };
  return { ...defaults, ...(pushed === undefined && omitUndefined({ title: options.title, body: options.body })) };
}

/** Reads the pull request once, and decides whether it waits, needs the agent, or can be merged. */
export async function watch(step: Step): Promise<LandingEvent> {
  const { parts, key, landing, session, workspace } = step;
  const known = session.record.pullRequest ?? (await parts.pullRequests.refresh(key.tenantId, session));
  const pullRequest = await parts.pullRequests.read(key.tenantId, session.record, known);
  // Reading it again stores the end in the session, whose own polls stop when it is archived.
  const ended = foreignEnd(landing, pullRequest) && (await endedElsewhere(step));
  if (ended !== null) return ended;
  const call = await step.call();
  const unfinished = unfinishedChecks(landing, pullRequest);
  if (!isSettled(landing, pullRequest, parts.now())) {
    return waitFor(
      pullRequest,
      unfinished?.type === "waiting" && pullRequest.checks.length > 0 ? unfinished.message : "Further checks may still start.",
    );
  }
  if (pullRequest.commit !== landing.work.head) throw await pushedByOthers(step);
  const blocker = pullRequest.merge?.blocker;
  const failed = checkNames(pullRequest, ({ state }) => state === "failed");
  // GitHub starts no checks for a pull request with conflicts.
  const needsUpdate = blocker === "conflict" || (blocker === "behind" && unfinished === null && failed.length === 0);
  if (needsUpdate && (await workspace.fetchBase()).commit !== landing.pushed?.base) return { type: "base_moved", needsPush: true };
  if (unfinished?.type === "checks_restarted") return rerun(step, call, unfinished.names);
  if (unfinished !== null) return unfinished;
  const ofBase = failed.length === 0 ? null : await failureOfBase(step, failed);
  if (ofBase !== null) return ofBase;
  const repair = await readFeedback(step, pullRequest);
  if (repair !== null) return { type: "needs_repair", repair };
  if (failed.length > 0) return waitFor(pullRequest, "The checks have changed while they were read.");
  return unmetRule(landing, pullRequest) ?? checksPassed(landing, pullRequest);
}

/** A token may lack the permission for it. The first result then counts. */
async function rerun({ parts }: Step, call: SessionCall, names: readonly string[]): Promise<LandingEvent> {
  const restarted = await parts.pullRequests
    .change(call, (change) => rerunChecks(change, names))
    .catch(orElse(null, "INTEGRATION_REFUSED", "INVALID_STATE", "NOT_FOUND"));
  const text = `${restarted === null ? "The gateway cannot run these checks again" : "These checks run again"}: ${abbreviatedPaths(names)}.`;
  return { type: "checks_restarted", names, notes: [{ kind: "rerun", text }] };
}

/** Returns null unless the commit of the base that the pull request contains fails the same checks. */
async function failureOfBase({ parts, key, landing, session, workspace }: Step, failed: readonly string[]): Promise<LandingEvent | null> {
  const contained = landing.pushed?.base ?? "";
  const host = await parts.pullRequests.hostFor(key.tenantId, session.record);
  const ofBase = await host.failedOnBranch(landing.base, contained).catch(orElse<string[]>([], "INTEGRATION_REFUSED", "NOT_FOUND"));
  const names = failed.filter((name) => ofBase.includes(name));
  if (names.length === 0) return null;
  if ((await workspace.fetchBase()).commit !== contained) return { type: "base_moved", needsPush: true };
  return {
    type: "delayed",
    reason: "base_fails",
    base: { commit: contained, tree: await treeOf((await workspace.store()).git, contained) },
    message: `These checks of ${landing.base} fail without this work: ${abbreviatedPaths(names)}.`,
  };
}

/** Returns the failed checks, and the new comments of people with write access and of named bots; null if there are none. */
export async function readFeedback(step: Step, { number }: SessionPullRequest): Promise<Repair | null> {
  const { parts, key, session } = step;
  // The pull request's own count of comments stays as it was if they cannot be read.
  const feedback = await parts.pullRequests.feedback(key.tenantId, session, { needsWriter: true });
  const threads = await trustedThreads(step, feedback.threads);
  const { text: prompt, ids } = feedbackPrompt(number, { threads, checks: feedback.checks }, MAX_FEEDBACK);
  if (ids.length === 0) return null;
  const [checks, sent] = [feedback.checks.map(({ name }) => name), threads.filter(({ id }) => ids.includes(id))];
  const authors = [...new Set(sent.flatMap(({ comments }) => comments.map(({ author }) => author)))];
  const causes = [
    checks.length > 0 && `These checks have failed: ${abbreviatedPaths(checks)}.`,
    authors.length > 0 && `The pull request has comments by ${abbreviatedPaths(authors)}.`,
  ];
  return { summary: causes.filter(Boolean).join(" "), prompt, checks, comments: sent.flatMap(commentDigests), feedbackIds: ids };
}

/** Removes the comments of others, also within a thread, and the threads that then have nothing new. */
async function trustedThreads(step: Step, threads: readonly PullRequestThread[]): Promise<PullRequestThread[]> {
  const { landing } = step;
  const isNamed = ({ author }: PullRequestComment) =>
    landing.options.bots?.some((name) => name.toLowerCase() === author.toLowerCase()) === true;
  const open = threads.filter(
    ({ status, review, comments }) => status === "new" || (status === "note" && review !== "approved" && comments.some(isNamed)),
  );
  const people = open.flatMap(({ comments }) => comments.filter((comment) => !comment.isBot && !isNamed(comment)));
  const writers = new Set<string>();
  for (const author of new Set(people.map((comment) => comment.author))) if (await isWriter(step, author)) writers.add(author);
  return open
    .map((thread) => ({ ...thread, comments: thread.comments.filter((comment) => isNamed(comment) || writers.has(comment.author)) }))
    .filter((thread) => commentDigests(thread).some((each) => !landing.sentComments.includes(each)));
}

/** @throws Hold once for each account whose access the host hides from the token */
async function isWriter({ parts, key, landing, session }: Step, account: string): Promise<boolean> {
  const host = await parts.pullRequests.hostFor(key.tenantId, session.record);
  const canWrite = await host.canWrite(account).catch(orElse(null, "INTEGRATION_REFUSED"));
  if (canWrite !== null) return canWrite;
  const advice = "Approve to continue without their comments, or land again with this account among the bots.";
  const message = safeMessage(`The token may not read whether ${account}, who has commented, has write access. ${advice}`);
  if (landing.steps.some(({ text }) => text === message)) return false;
  throw new Hold("blocked", message);
}

function commentDigests({ url, path, comments }: PullRequestThread): string[] {
  return comments.map(({ author, body }) => digest(url, path, author, body));
}

/** Merges the other commits into the session, so that the changes since the approval show them. */
async function pushedByOthers({ workspace, call }: Step): Promise<Hold> {
  const receipt = await workspace.update(await call(), { from: "pushed", method: "merge" }).catch(orElse(null));
  const advice =
    receipt?.outcome === "updated" ? "The session now has their commits." : "Bring their commits into the session before you continue.";
  return new Hold("changed", `Somebody else has pushed to the branch of the pull request. ${advice}`);
}
