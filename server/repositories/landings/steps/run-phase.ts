import { GatewayError } from "../../../core/request/gateway-error.ts";
import { memberCall, nullIfDenied } from "../../../sessions/api/background/member-call.ts";
import { reportingGitErrors } from "../../../sessions/changes/diffs.ts";
import { expectNoShutdown } from "../../../sessions/directory/owner-calls.ts";
import type { SessionRuntime } from "../../../sessions/runtime/session-runtime.ts";
import { stopTurns } from "../../../sessions/runtime/stop-turns.ts";
import { openPullRequestWarning } from "../../deliveries/commit-delivery.ts";
import { orElse } from "../../failures.ts";
import { deleteBranch } from "../../pull-requests/pull-request-actions.ts";
import type { LandingEvent } from "../landing-events.ts";
import type { LandingParts, StepRequest } from "../landing-parts.ts";
import { LandingWorkspace } from "../landing-workspace.ts";
import { LOST_ACCESS, type Phase } from "../stored-landing.ts";
import { offerOf } from "./batch.ts";
import { afterReviews, awaitReview } from "./findings.ts";
import { fix } from "./fix.ts";
import { isFixable } from "./fix-input.ts";
import { enlist, mergeDirectly } from "./merge.ts";
import { mergePullRequest } from "./merge-pull-request.ts";
import { prepare } from "./prepare.ts";
import { push, watch } from "./pull-request.ts";
import { repair } from "./repair.ts";
import { review } from "./review.ts";
import { eventOf, expectUnchanged, Hold, type Step } from "./step.ts";
import { work } from "./work.ts";

const PHASES: Partial<Record<Phase, (step: Step) => Promise<LandingEvent | null>>> = {
  work,
  queue: async (step) => offerOf(step, await afterReviews(prepare)(step)),
  wait: awaitCause,
  await_review: awaitReview,
  prepare: afterReviews(prepare),
  fix,
  repair,
  review,
  push,
  watch,
  merge: afterReviews((step) => (step.landing.way === "pull_request" ? mergePullRequest(step) : mergeDirectly(step))),
  landed: (step) => archive(step).catch(orElse(null, "TURN_IN_PROGRESS")),
  // Only a restore adds a job for this phase.
  held: stopAgents,
  stopped: stopAgents,
};

/** Does the present phase of a landing. Returns null if it has left the step, or has ended. @throws GatewayError */
export async function runPhase(
  parts: LandingParts,
  session: SessionRuntime,
  { enlisting, ...key }: StepRequest,
  signal: AbortSignal,
): Promise<LandingEvent | null> {
  session.runningRequests++;
  try {
    const landing = await parts.store.read(key);
    const run = landing && (enlisting ? afterReviews((step) => enlist(step, enlisting)) : PHASES[landing.phase]);
    if (!run) return null;
    const call: Step["call"] = async (overrides) => {
      const allowed = await memberCall(parts, session, { ...landing.approval.requester, ...overrides }, landing.id).catch(nullIfDenied);
      if (allowed !== null) return allowed;
      throw new Hold("blocked", LOST_ACCESS);
    };
    const workspace = new LandingWorkspace(parts, session, landing);
    const step = { parts, key, landing, session, workspace, call, signal };
    const event = await reportingGitErrors(() => run(step));
    if (event?.type === "prepared") return await withFixHint(step, event);
    if (event?.type !== "merged") return event;
    if (landing.way !== "pull_request") return { ...event, message: event.message ?? openPullRequestWarning(session.record) };
    return { ...event, message: [event.message, await deleteMergedBranch(step)].filter(Boolean).join(" ") || undefined };
  } catch (error) {
    if (!(error instanceof Hold)) throw error;
    expectNoShutdown(session);
    return eventOf(error);
  } finally {
    session.runningRequests--;
  }
}

/** A new commit may have repaired the base. Any other change shows only in a further run. */
async function awaitCause({ parts, landing: { delay }, workspace }: Step): Promise<LandingEvent> {
  if (delay === undefined || parts.now() >= delay.until) return { type: "resumed", cause: "time" };
  const tip = delay.base && (await workspace.fetchBase().catch(orElse(undefined)));
  return tip === undefined || tip.commit === delay.base?.commit ? { type: "unchanged" } : { type: "resumed", cause: "base" };
}

/** Marks a candidate whose repair a fix command could spare. */
async function withFixHint({ landing, workspace }: Step, event: LandingEvent & { type: "prepared" }): Promise<LandingEvent> {
  const { candidate, conflicts } = event;
  if (landing.approval.fixCommand !== undefined || (conflicts.length === 0 && candidate.unread === undefined)) return event;
  return { ...event, candidate: { ...candidate, isFixable: await isFixable(await workspace.store(), candidate, conflicts) } };
}

/** Returns a warning if the branch stays. Never rejects, because the work has landed. */
async function deleteMergedBranch({ parts, key, landing, session, call }: Step): Promise<string | undefined> {
  if (session.record.pullRequest?.state !== "merged" || landing.options.stopBeforeMerge) return undefined;
  try {
    await parts.pullRequests.change(await call(), deleteBranch, { allowArchived: true });
    return undefined;
  } catch (error) {
    if (!(error instanceof GatewayError)) parts.logger.warn({ ...key, error }, "deleting a merged branch failed");
    return `The gateway could not delete the merged branch. ${error instanceof GatewayError ? error.message : ""}`.trimEnd();
  }
}

/** A session in which the work has continued stays open. */
async function archive({ parts, landing, workspace, call }: Step): Promise<null> {
  expectUnchanged(landing, (await workspace.read()).work);
  await parts.sessions.sessions.archiveSession({ type: "archive_session", sessionId: landing.sessionId }, await call());
  return null;
}

async function stopAgents({ parts, landing, session }: Step): Promise<null> {
  if (landing.options.reviewer !== undefined) await parts.reviews.stopFor(session, landing.id);
  if (landing.phase === "held" || landing.stop?.stopsTurn)
    await stopTurns(session, ({ clientTurnId }) => clientTurnId?.startsWith(`${landing.id}.`) === true);
  return null;
}
