import type { SessionPullRequest } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { merge } from "../../pull-requests/pull-request-actions.ts";
import type { LandingEvent } from "../landing-events.ts";
import { unfinishedChecks, unmetRule } from "../pull-request-rules.ts";
import { candidateOf } from "../stored-landing.ts";
import { BASE_MOVED, beginWrite, testedCommit } from "./merge.ts";
import { confirmedEnd, readFeedback } from "./pull-request.ts";
import { Hold, type Step } from "./step.ts";

/** Time for which a landing keeps its place in the queue while the host checks the pull request again, in ms. */
const RECHECK_MS = 15_000;

/** Merges the pull request, or adds it to the host's merge queue and follows it there. */
export async function mergePullRequest(step: Step): Promise<LandingEvent> {
  const { parts, key, landing, session, workspace } = step;
  const refresh = () => parts.pullRequests.refresh(key.tenantId, session);
  const pullRequest = await refresh().catch((error: unknown) => {
    // A held landing could be stopped while the host's queue still merges it.
    const mayBeQueued = error instanceof GatewayError && landing.isSent && landing.pushed?.usesQueue;
    throw mayBeQueued ? new GatewayError("INTEGRATION_UNAVAILABLE", error.message, error.data) : error;
  });
  const obstacle = (await hostedResult(step, pullRequest, landing.isSent)) ?? (await findObstacle(step, pullRequest));
  if (obstacle !== null) return obstacle;
  const { usesQueue, methods = [] } = pullRequest.merge ?? {};
  if (!usesQueue && (await workspace.fetchBase()).commit !== candidateOf(landing).base.commit) return BASE_MOVED;
  // The other methods can add several commits to the base, of which only the last one is tested.
  const method = methods.find((each) => each === "merge" || each === "squash") ?? methods[0];
  if (method === "fastForward" && landing.pushed?.base !== candidateOf(landing).base.commit) return { ...BASE_MOVED, needsPush: true };
  const request = { commit: landing.work.head, ...omitUndefined({ method }) };
  const call = await beginWrite(step);
  const [attempt] = await Promise.allSettled([parts.pullRequests.change(call, (change) => merge(change, request))]);
  const after = attempt.status === "fulfilled" ? attempt.value : await refresh();
  const result = (await hostedResult(step, after, true)) ?? (await findObstacle(step, after));
  if (result !== null || attempt.status === "fulfilled") return result ?? { type: "checks_changed" };
  // Hosts reject a merge for a moment after the base has changed, and may show no reason afterwards.
  const retry = attempt.reason instanceof GatewayError && attempt.reason.code === "INVALID_STATE" ? waitForRecheck(step) : null;
  if (retry === null) throw attempt.reason;
  return retry;
}

/** Returns null once the time for the host's check is over. */
function waitForRecheck({ parts, landing: { waiting } }: Step): LandingEvent | null {
  const isOver = waiting?.key === "recheck" && parts.now() - waiting.since >= RECHECK_MS;
  return isOver ? null : { type: "waiting", key: "recheck", message: "The server is checking the pull request again." };
}

/** Returns null if the pull request is open, and not in a merge queue. */
async function hostedResult(step: Step, pullRequest: SessionPullRequest, isSent: boolean): Promise<LandingEvent | null> {
  const { parts, key, landing, session, workspace } = step;
  const { number, merge: status } = pullRequest;
  const ended = await confirmedEnd(step, pullRequest);
  if (ended?.type === "merged" && isSent) {
    if (landing.pushed?.usesQueue) return { type: "merged" };
    const [commit] = await testedCommit(step, (await workspace.fetchBase()).commit);
    // No host's API takes the commit that the base is expected to have.
    const warning = `The merged files differ from the tested ones, usually because somebody pushed during the merge. Test ${landing.base}.`;
    return { type: "merged", commit, message: commit === undefined ? warning : undefined };
  }
  if (ended !== null) return ended;
  // Gitea can write the base, and then fail to record the merge.
  const [commit] = isSent && !landing.pushed?.usesQueue ? await testedCommit(step, (await workspace.fetchBase()).commit) : [];
  if (commit !== undefined) return { type: "merged", commit, message: "The server still shows the pull request as open. Close it there." };
  if (status === undefined) return unmetRule(landing, pullRequest);
  if (status.blocker === "queued") {
    // Somebody else has queued it. A stop has to remove it all the same.
    if (!isSent) await parts.store.apply(key, { type: "sending" });
    if (landing.stop === undefined) return { type: "waiting", message: "The pull request is in the merge queue of its server." };
    const host = await parts.pullRequests.hostFor(key.tenantId, session.record);
    const failure = await host
      .leaveQueue(number)
      .catch((error: unknown) => (error instanceof GatewayError ? error.message : Promise.reject(error)));
    return {
      type: "waiting",
      key: "leaving",
      message: `The landing stops once the pull request has left the merge queue. ${failure ?? ""}`,
    };
  }
  if (landing.stop !== undefined) return { type: "abandoned", message: landing.stop.message };
  if (isSent && status.removedFromQueue !== undefined) throw new Hold("blocked", status.removedFromQueue);
  return null;
}

/** Checks, comments and rules can have changed while the landing was in its queue. */
async function findObstacle(step: Step, pullRequest: SessionPullRequest): Promise<LandingEvent | null> {
  const { landing } = step;
  const { commit, checks, merge: status } = pullRequest;
  const isGreen =
    commit === landing.work.head && unfinishedChecks(landing, pullRequest) === null && checks.every(({ state }) => state !== "failed");
  const hasSameRules = (status?.usesQueue === true) === landing.pushed?.usesQueue;
  if (!isGreen || !hasSameRules || (await readFeedback(step, pullRequest)) !== null) return { type: "checks_changed" };
  if (status?.blocker === undefined) return null;
  // Gitea reports a conflict while it checks a pull request against a new base.
  const wait = ["checking", "conflict"].includes(status.blocker) ? waitForRecheck(step) : null;
  return wait ?? { type: "checks_changed" };
}
