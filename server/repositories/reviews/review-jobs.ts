import { untilAborted } from "../../../packages/async/timeout.ts";
import type { JobContext, JobDefinition } from "../../core/jobs/job.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { nullIfDeleted } from "../../sessions/api/background/background-sessions.ts";
import { runJobTurn } from "../../sessions/api/background/job-turn.ts";
import { memberCall } from "../../sessions/api/background/member-call.ts";
import { costOf } from "../../sessions/api/background/turn-outcome.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { stopTurns } from "../../sessions/runtime/stop-turns.ts";
import { isFinalLandingState } from "../../sessions/session-record.ts";
import { lastingFailure } from "../jobs/job-failure.ts";
import { COMMAND_JOB, SHORT_JOB, TURN_JOB } from "../jobs/job-kinds.ts";
import { announcer, runWhile } from "../jobs/job-parts.ts";
import { onTestWorker } from "../test-runs/test-worker.ts";
import { ANNOUNCE_JOB, ASK_JOB, FIX_JOB, type StepInput, TEST_JOB } from "./review-store.ts";
import { fixPrompt } from "./review-texts.ts";
import type { ReviewParts } from "./reviews.ts";
import {
  confirm,
  interrupt,
  isInfluenced,
  needsReviewer,
  presentReview,
  type ReviewKey,
  reproduced,
  type StoredReview,
  spend,
} from "./stored-review.ts";

type Step = ReviewKey & StepInput;
type ArchiveReviewer = (step: Step, signal: AbortSignal) => Promise<void>;

/** Returns a function that archives the reviewer of a step, unless it may still have to repair tests. A later step then does so. */
export function reviewerArchiver(parts: ReviewParts): ArchiveReviewer {
  const { owners, sessions } = parts.sessions;
  const archive = owners.define<StepInput, null>("review.archive", async (reviewer, step, signal) => {
    await stopTurns(reviewer, () => true);
    await untilAborted(reviewer.whenNoTurnRuns(), signal);
    // The member may have lost their access.
    const call = await memberCall(parts, reviewer, { userId: reviewer.record.createdBy, isAutomatic: true }, step.reviewId).catch(
      () => null,
    );
    if (call === null) reviewer.closeIdleAgent();
    else await sessions.archiveSession({ type: "archive_session", sessionId: step.sessionId }, call);
    return null;
  });
  return async (step, signal) => {
    if (step.reviewerId === undefined) return;
    const review = await parts.store.read(step);
    if (review !== null && needsReviewer(review)) return;
    await archive({ ...step, sessionId: step.reviewerId }, signal).catch(nullIfDeleted);
  };
}

/** Returns the job that gets findings or repaired tests from the reviewer. */
export function askJob(parts: ReviewParts, archive: ArchiveReviewer): JobDefinition<StepInput> {
  const { owners } = parts.sessions;
  const fork = owners.define<StepInput, string | null>("review.fork", async (author, step) => {
    author.runningRequests++;
    return (await import("./reviewer.ts")).forkReviewer(parts, author, step).finally(() => author.runningRequests--);
  });
  const ask = owners.define<StepInput, null>("review.ask", async (reviewer, step, signal) => {
    await (await import("./reviewer.ts")).askReviewer(parts, reviewer, step, signal);
    return null;
  });
  return {
    ...TURN_JOB,
    type: ASK_JOB,
    async run(input, context) {
      const step = { ...input, tenantId: context.tenantId };
      let sessionId = input.reviewerId ?? (await parts.store.read(step))?.reviewerSessionId;
      await runStep(parts, step, context, async (signal) => {
        // A stop waits for the fork, which would otherwise stay unarchived.
        sessionId = (await fork(step, context.signal)) ?? sessionId;
        if (sessionId !== undefined) await ask({ ...step, sessionId }, signal);
      });
      await archive({ ...step, reviewerId: sessionId }, context.signal);
    },
  };
}

export function testJob(parts: ReviewParts, archive: ArchiveReviewer): JobDefinition<StepInput> {
  const test = onTestWorker(parts, TEST_JOB, async (step: Step, signal) => {
    const review = await parts.store.read(step);
    if (review?.step === step.step) await (await import("./proof.ts")).testFindings(parts, review, step, signal);
    return null;
  });
  return {
    ...COMMAND_JOB,
    type: TEST_JOB,
    async run(input, context) {
      const step = { ...input, tenantId: context.tenantId };
      await runStep(parts, step, context, (signal) => test(step, signal));
      await archive(step, context.signal);
    },
  };
}

export function fixJob(parts: ReviewParts): JobDefinition<StepInput> {
  const { owners } = parts.sessions;
  const fix = owners.define<StepInput, null>("review.fix", (author, step, signal) => runFix(parts, author, step, signal).then(() => null));
  const stop = owners.define<StepInput, null>("review.stop", (author, { reviewId, step }) =>
    stopTurns(author, ({ clientTurnId }) => clientTurnId?.startsWith(`${reviewId}.${step}.`) === true).then(() => null),
  );
  return {
    ...TURN_JOB,
    type: FIX_JOB,
    async run(input, context) {
      const step = { ...input, tenantId: context.tenantId };
      await runStep(parts, step, context, (signal) => fix(step, signal));
      await stop(step, context.signal).catch(nullIfDeleted);
    },
  };
}

export function announceJob(parts: ReviewParts): JobDefinition<StepInput & Pick<StoredReview, "state">> {
  const run = announcer<StepInput & Pick<StoredReview, "state">>(parts, ANNOUNCE_JOB, async ({ reviewId, state }, { log }) => {
    await parts.sessions.git.setFields(log.tenantId, log.id, { reviewState: await parts.store.runningState(log.tenantId, log.id) });
    return { type: "review.updated", reviewId, state };
  });
  return { ...SHORT_JOB, type: ANNOUNCE_JOB, run };
}

/**
 * Does the work of a step until the review has left it, by its result, a stop or a deletion. Stores a lasting failure in the review.
 *
 * @throws if the job has to run again
 */
async function runStep(
  parts: ReviewParts,
  step: Step,
  context: JobContext,
  work: (signal: AbortSignal) => Promise<unknown>,
): Promise<void> {
  const { store } = parts;
  const isDue = () => store.isAt(step);
  try {
    await runWhile(parts, context, isDue, async (signal) => (await isDue()) && work(signal));
  } catch (error) {
    if (!(await isDue())) return;
    const failure = lastingFailure(error, context, parts);
    await store.change(step, (review) => interrupt(review, failure));
  }
}

/** Runs the author's turn with the findings that are due, and begins to test its files. */
async function runFix(parts: ReviewParts, author: SessionRuntime, step: Step, signal: AbortSignal): Promise<void> {
  const { store, checkpoints } = parts;
  const review = await store.read(step);
  if (review?.step !== step.step) return;
  const { state, error, usage, end } = await runJobTurn(parts, {
    call: await memberCall(parts, author, review.requester, step.reviewId),
    requester: review.requester,
    id: `${review.id}.${step.step}`,
    prompt: async (isRepeated) => {
      if (review.prompt !== undefined) return { text: review.prompt, writtenBy: "gateway" };
      if (!isRepeated) await checkAutomaticFix(parts, author, step.tenantId, review);
      return {
        text: fixPrompt(presentReview(review, false).findings.filter(({ number }) => review.due.includes(number))),
        writtenBy: "gateway",
      };
    },
    permissions: "ask",
    maxCost: review.allowance.cost,
    isStopped: async () => !(await store.isAt(step)),
    signal,
  });
  const checkpoint = end && (await checkpoints.ofTurn(author, end.turnId))?.after;
  // Another worker may test it.
  await author.workspace.storeFolder();
  await store.change(step, (changed) => {
    spend(changed, costOf(usage));
    if (end === null || state !== "completed") return interrupt(changed, error);
    for (const finding of changed.findings) if (changed.due.includes(finding.number)) finding.sentSeq = end.seq;
    if (!checkpoint) return interrupt(changed, "The author's turn has no checkpoint to test.");
    // A fix can undo an earlier one.
    confirm(
      changed,
      { checkpoint, seq: end.seq },
      reproduced(changed).filter(({ sentSeq, onFix }) => sentSeq ?? onFix),
    );
  });
}

/** @throws GatewayError if findings must not reach the author without a person */
async function checkAutomaticFix(
  { sessions, checkpoints }: ReviewParts,
  author: SessionRuntime,
  tenantId: string,
  review: StoredReview,
): Promise<void> {
  // The findings would become a prompt in the name of the author's creator, whose accounts it may have.
  if (isInfluenced(review)) {
    throw new GatewayError("INVALID_STATE", "The findings were not sent, because somebody else has directed the reviewer.");
  }
  if (author.record.landing !== null && !isFinalLandingState(author.record.landing.state)) {
    throw new GatewayError("INVALID_STATE", "The findings were not sent, because the work is approved and landing.");
  }
  if (review.allowance.cost !== undefined) (await sessions.catalogues.of(tenantId)).checkPrice(author.record.agentType, "/maxCost");
  if (author.isBusy || (await checkpoints.hasChangedSince(author, (review.fix ?? review.work).checkpoint))) {
    throw new GatewayError("INVALID_STATE", "The findings were not sent, because the work has continued.");
  }
}
