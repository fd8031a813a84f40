import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ErrorCode } from "../../../generated/gateway/types.ts";
import type { RequestAnswer } from "../../agents/runtime/turn-outcome.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import type { OpenRequest, SessionState } from "./session-state.ts";

/**
 * Counts the turns that have to end before a new one can start.
 *
 * @param pending number of turns that are being recorded
 */
export function turnsBefore(state: SessionState, pending: number): number {
  return (state.active === null ? 0 : 1) + state.queue.length + pending;
}

/** Returns the error code if a new turn cannot be accepted, otherwise null. */
export function turnRejection(state: SessionState, whenBusy: "reject" | "queue" | "interrupt", pending: number): ErrorCode | null {
  const before = turnsBefore(state, pending);
  if (before === 0) return null;
  // A turn that is being stopped, or that the agent has started by itself, does not count as busy: it ends soon.
  const isEnding = state.active?.phase === "stopping" || state.active?.turn.startedBy === "agent";
  if (whenBusy === "reject" && !(before === 1 && isEnding)) return "TURN_IN_PROGRESS";
  // Unless the session is paused, one of the turns is running or about to start, so it is not in the queue.
  return before - Number(state.pause === null || state.active !== null) >= LIMITS.queuedTurns ? "QUEUE_FULL" : null;
}

/** Returns the ID of the turn that can be stopped or steered; null if there is none. */
export function controllableTurn({ active }: SessionState): string | null {
  return active === null || active.phase === "stopping" ? null : active.turn.turnId;
}

/**
 * Checks that an answer is valid for its question or permission request.
 *
 * @throws GatewayError INVALID_MESSAGE
 */
export function checkAnswer({ type, options }: OpenRequest, answer: RequestAnswer): void {
  if (answer.dismissed) return;
  if (answer.optionId !== undefined && !options?.some(({ optionId }) => optionId === answer.optionId)) {
    throw invalidField("/optionId", "must be one of the options of the request");
  }
  if (type === "permission_requested" && answer.optionId === undefined) {
    throw invalidField("/optionId", "is required for a permission request, unless dismissed is true");
  }
  if (type === "question_requested" && answer.answers === undefined && answer.optionId === undefined) {
    throw invalidField("/answers", "is required for a question, unless dismissed is true");
  }
}

/** Whether an answer allows what a permission request asks for. */
export function isApproval(request: OpenRequest, { dismissed, optionId }: RequestAnswer): boolean {
  if (request.type !== "permission_requested" || dismissed) return false;
  return request.options.some((option) => option.optionId === optionId && !option.kind.startsWith("reject"));
}
