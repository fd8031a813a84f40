import type { PullRequestMerge, SessionPullRequest, ThreadReply } from "../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { reportStep } from "../../core/request/progress.ts";
import { orElse } from "../failures.ts";
import type { HostedThread } from "../hosts/code-host.ts";
import { changedFeedback, checkId, isGatewayReply, REPLY_MARK, visibleThreads } from "./feedback/feedback.ts";
import { type Change, confirm } from "./pull-request-change.ts";
import { awaitingChecks, permittedMethod, withDetails } from "./pull-request-state.ts";

/* Changes to a pull request at its host. Each succeeds, and is audited as done, only once the host shows its result. */

/** Merges or queues a pull request if its host allows that now. Otherwise `auto` lets the host do so later. */
export async function merge(change: Change, { commit, method: wanted, auto }: PullRequestMerge): Promise<void> {
  const { host, current, reread, audit } = change;
  const { number, base } = current;
  const status = current.state === "open" ? await host.mergeStatus(current) : undefined;
  const before = withDetails(current, { threads: undefined, merge: status });
  await change.store(before);
  expectCommit(before, commit);
  if (isMergedOrQueued(before)) return;
  if (status === undefined) throw new GatewayError("INVALID_STATE", "The pull request is closed. Open a new one.");
  const isLater = auto === true && status.blocker !== undefined && status.autoMerge !== undefined;
  if (isLater && status.autoMerge === "enabled") return;
  // With `auto`, the caller relies on checks that the host may not know of yet.
  const { merge: awaited = status } = awaitingChecks(before, auto ? change.expectedChecks : []);
  const method = permittedMethod(isLater ? { methods: status.methods } : awaited, wanted);
  const request = { number, commit, method, usesQueue: status.usesQueue === true };
  let after = before;
  const isShown = async () => {
    after = await reread();
    return after.commit === commit && (isMergedOrQueued(after) || (isLater && after.merge?.autoMerge === "enabled"));
  };
  const data = { number, commit, base, method };
  // The host may complete the merge after the wait below, or after the gateway has exited.
  await audit("pull_request.merge_requested", { number, commit });
  reportStep(isLater ? "Turning on the automatic merge" : "Merging the pull request");
  const result = isLater ? "the automatic merge is on" : `the pull request is ${request.usesQueue ? "queued" : "merged"}`;
  await confirm(isLater ? host.enableAutoMerge(request) : host.merge(request), result, isShown).catch(async (error: unknown) => {
    expectCommit(await reread().catch(orElse(after)), commit);
    throw error;
  });
  if (isMergedOrQueued(after)) await audit("pull_request.merged", { ...data, isQueued: after.state === "open" });
  else await audit("pull_request.auto_merge_enabled", data);
}

/** Does not rely on the merge status, which may leave out an automatic merge that the token could not have turned on. */
export async function cancelAutoMerge({ host, current, reread, audit }: Change): Promise<void> {
  const { number } = expectOpen(current);
  const isEnabled = await host.hasAutoMerge(number);
  const isShown = async () => !(await host.hasAutoMerge(number)) || (await reread()).state !== "open";
  if (isEnabled) await confirm(host.cancelAutoMerge(number), "the automatic merge is off", isShown);
  // A merge turns it off too.
  expectOpen(await reread());
  if (isEnabled) await audit("pull_request.auto_merge_cancelled", { number });
}

/** Resolves a thread and replies to it, in that order: only the reply changes its ID, so a request that fails halfway can be repeated. */
export async function reply({ host, current, reread, audit }: Change, { threadId, body, resolve }: ThreadReply): Promise<void> {
  const [{ number }, text] = [current, body?.trimEnd()];
  if (!text && !resolve) throw invalidField("/body", "must have text unless resolve is true");
  const threads = await host.threads(current);
  const key = visibleThreads(threads).find(({ id }) => id === threadId)?.key;
  const thread = threads.find((each) => each.key === key);
  if (thread === undefined) throw changedFeedback("/threadId");
  if (resolve && !thread.isResolved) {
    if (thread.resolveKey === undefined) throw new GatewayError("INVALID_STATE", "The gateway cannot resolve this thread.");
    reportStep("Resolving the thread");
    const isShown = async () => (await host.threads(current)).some((each) => each.key === key && each.isResolved);
    await confirm(host.resolve(number, thread.resolveKey), "the thread is resolved", isShown);
    await audit("pull_request.thread_resolved", { number, threadId });
  }
  if (text) {
    reportStep("Replying");
    const isShown = async () => countReplies(await host.threads(current)) > countReplies(threads);
    await confirm(host.reply(number, thread, `${text}\n\n${REPLY_MARK}`), "the reply is published", isShown);
    await audit("pull_request.replied", { number, threadId });
  }
  await reread().catch(orElse(null));
}

export async function requestReview({ host, current, store, audit }: Change, reviewers: string[]): Promise<void> {
  const { number } = expectOpen(current);
  const { requestedReviewers: earlier = [] } = await host.mergeStatus(current);
  reportStep("Requesting the review");
  await confirm(host.requestReview(number, reviewers), `a review by ${reviewers.join(", ")} is requested`, async () => {
    const status = await host.mergeStatus(current);
    await store(withDetails(current, { threads: undefined, merge: status }));
    const { requestedReviewers: requested = [] } = status;
    // GitHub can replace a team with some of its members.
    const hasMembers = requested.some((name) => !earlier.includes(name) && !hasName(reviewers, name));
    return reviewers.every((name) => hasName(requested, name) || (name.includes("/") && hasMembers));
  });
  await audit("pull_request.review_requested", { number, reviewers });
}

/** Runs checks again. @param names by default all that can run again */
export async function rerunChecks({ host, current, reread, audit }: Change, names: readonly string[] | undefined): Promise<void> {
  const { number, commit } = expectOpen(current);
  const { checks, problem } = await host.checks(current);
  const chosen = checks.filter(({ name, rerunKey }) => rerunKey !== undefined && (names?.includes(name) ?? true));
  const missing = names?.find((name) => !chosen.some((check) => check.name === name));
  if (missing !== undefined) throw new GatewayError("INVALID_STATE", `The gateway cannot run the check ${missing} again.`);
  if (chosen.length === 0) throw new GatewayError("INVALID_STATE", problem ?? "The pull request has no check that can run again.");
  reportStep("Starting the checks");
  for (const [key = "", group] of Map.groupBy(chosen, ({ rerunKey }) => rerunKey)) {
    const ids = group.map((check) => checkId(current, check));
    await confirm(host.rerun(key), "the checks run again", async () => {
      const after = await reread();
      const isUnchanged = after.checks.some((check) => check.canRerun && ids.includes(checkId(after, check)));
      return !isUnchanged && [undefined, problem].includes(after.checksProblem);
    });
    await audit("pull_request.checks_restarted", { number, commit, checks: group.length });
  }
}

export async function deleteBranch({ host, current, ownsBranch, store, audit }: Change): Promise<void> {
  const { canDeleteBranch: _outdated, ...after } = current;
  const { number, state, head, commit } = current;
  if (state !== "merged") throw new GatewayError("INVALID_STATE", "The pull request is not merged.");
  if (!(await ownsBranch())) throw new GatewayError("INVALID_STATE", `The session has not created the branch ${head}.`);
  const tip = await host.branchCommit(head);
  if (tip !== null) {
    if (tip !== commit) throw new GatewayError("CONFLICT", `The branch ${head} has commits that were not merged.`);
    const other = (await host.openFor(head)).find((each) => each.number !== number);
    if (other !== undefined) throw new GatewayError("CONFLICT", `The branch ${head} has the open pull request #${other.number}.`);
    // Hosts close a pull request whose base is deleted through their API, or leave it without one.
    const [upper] = await host.basedOn(head);
    if (upper !== undefined)
      throw new GatewayError("CONFLICT", `The branch ${head} is the base of pull request #${upper.number}. Change that base first.`);
    const isGone = async () => (await host.branchCommit(head)) === null;
    await confirm(host.deleteBranch(head), "the branch is deleted", isGone).then(
      () => audit("pull_request.branch_deleted", { number, commit, head }),
      async (error: unknown) => {
        // A host that deletes merged branches itself does so shortly after the merge.
        if (!(await isGone().catch(orElse(false)))) throw error;
      },
    );
  }
  await store(after);
}

function isMergedOrQueued(pullRequest: SessionPullRequest): boolean {
  return pullRequest.state === "merged" || pullRequest.merge?.blocker === "queued";
}

function countReplies(threads: readonly HostedThread[]): number {
  return threads.flatMap(({ comments }) => comments).filter(isGatewayReply).length;
}

function hasName(accounts: readonly string[], name: string): boolean {
  return accounts.some((account) => account.toLowerCase() === name.toLowerCase());
}

function expectOpen(pullRequest: SessionPullRequest): SessionPullRequest {
  if (pullRequest.state !== "open") throw new GatewayError("INVALID_STATE", `The pull request is ${pullRequest.state}.`);
  return pullRequest;
}

function expectCommit({ commit }: SessionPullRequest, reviewed: string): void {
  if (commit === reviewed) return;
  const details = [{ path: "/commit", message: `must be ${commit}` }];
  throw new GatewayError("CONFLICT", `The newest commit of the pull request is ${commit}. Review it, and merge that one.`, { details });
}
