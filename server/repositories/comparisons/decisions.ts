import { GatewayError } from "../../core/request/gateway-error.ts";
import { found } from "../../core/request/resource.ts";
import type { Requester } from "../../sessions/api/background/member-call.ts";
import type { TestSettings } from "../test-runs/test-settings.ts";
import { comparisonState } from "./progress.ts";
import type { Progress, StoredAttempt } from "./stored-comparison.ts";

/* The changes that people make to a comparison. Each edits its first argument, or throws INVALID_STATE or NOT_FOUND. */

export function attemptOf({ attempts }: Progress, sessionId: string): StoredAttempt {
  return found(
    attempts.find((attempt) => attempt.sessionId === sessionId),
    "attempt",
  );
}

/** Returns an attempt that can get feedback. */
export function endedAttempt(progress: Progress, sessionId: string): StoredAttempt {
  const attempt = attemptOf(progress, sessionId);
  rejectKept(progress);
  if (attempt.step !== null) throw new GatewayError("INVALID_STATE", "The attempt has not ended. Wait for its results.");
  return attempt;
}

/** Gives an attempt its next prompt. Only cells whose files change, or that have no result, run again. */
export function sendFeedback(progress: Progress, sessionId: string, text: string, requester: Requester): void {
  const attempt = endedAttempt(progress, sessionId);
  progress.isStopped = false;
  progress.runs = progress.runs.filter(({ status }) => status !== "cancelled" && status !== "error");
  attempt.step = { round: ++progress.round, kind: "feedback", requester, text };
  attempt.state = "running";
  delete attempt.error;
}

/** Reads the files again, and repeats all runs, since tests can be flaky. */
export function retest(progress: Progress, settings: TestSettings, requester: Requester): void {
  rejectKept(progress);
  if (progress.attempts.some(({ step }) => step !== null && step.kind !== "retest")) {
    throw new GatewayError("INVALID_STATE", "An attempt has not ended. Wait for it, or stop the comparison.");
  }
  Object.assign(progress, { round: progress.round + 1, isStopped: false, settings, runs: [] } satisfies Partial<Progress>);
  for (const attempt of progress.attempts) if (attempt.fork === "done") attempt.step = { round: progress.round, kind: "retest", requester };
}

export function keep(progress: Progress, sessionId: string): void {
  const { fork, step } = attemptOf(progress, sessionId);
  if (progress.keptSessionId === sessionId) return;
  rejectKept(progress);
  if (fork !== "done" && step === null) throw new GatewayError("INVALID_STATE", "The attempt has not started. Keep another one.");
  if (progress.attempts.some((attempt) => attempt.fork !== "done" && attempt.step !== null)) {
    throw new GatewayError("INVALID_STATE", "The attempts are still starting. Retry in a moment.");
  }
  stop(progress, sessionId);
  progress.keptSessionId = sessionId;
}

/**
 * Marks all outstanding work as stopped. The jobs of the attempts still record what their turns have changed and cost.
 *
 * @param spared session of an attempt that continues
 */
export function stop(progress: Progress, spared?: string): void {
  if (["ready", "kept"].includes(comparisonState(progress))) return;
  progress.isStopped = true;
  for (const attempt of progress.attempts) {
    if (attempt.step === null || attempt.step.kind === "retest" || attempt.sessionId === spared) continue;
    attempt.step.isStopped = true;
    attempt.state = "stopped";
  }
}

function rejectKept({ keptSessionId }: Progress): void {
  if (keptSessionId !== null) throw new GatewayError("INVALID_STATE", "An attempt has been kept already. Continue in its session.");
}
