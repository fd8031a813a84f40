import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { FailedTurn, PendingRequest, Session, SessionActivity } from "../../../generated/gateway/types.ts";
import { jsonBytes } from "../../../generated/runtime/validation.ts";
import type { SessionState } from "../state/session-state.ts";

/** Activity of a session, without the `type` of the event. */
export type Activity = Omit<SessionActivity, "type">;

/** Types of events that change the activity of a session. */
const ACTIVITY_EVENTS: ReadonlySet<string> = new Set([
  "session_state",
  "turn_started",
  "turn_complete",
  "turn_stopped",
  "turn_error",
  "question_requested",
  "permission_requested",
  "question_answered",
  "approval_resolved",
]);

/** Whether a step of the state machine changed the activity of a session. */
export function changesActivity(before: SessionState, after: SessionState, events: readonly { type: string }[]): boolean {
  return before.queue.length !== after.queue.length || events.some(({ type }) => ACTIVITY_EVENTS.has(type));
}

/** Returns the activity of a session in memory. */
export function activityOf(
  session: Session,
  { active, queue }: SessionState,
  requests: readonly PendingRequest[],
  failure: FailedTurn | null,
): Activity {
  return {
    session,
    activeTurn: active === null ? null : { turnId: active.turn.turnId, startedAt: active.startedAt },
    pendingRequests: firstRequests(requests),
    pendingCount: requests.length,
    queuedTurns: queue.length,
    ...(failure === null ? {} : { failure }),
  };
}

/** Returns the activity of a session that is not in memory. No turn of it is running or queued. */
export function idleActivity(session: Session): Activity {
  return { session, activeTurn: null, pendingRequests: [], pendingCount: 0, queuedTurns: 0 };
}

/** Whether a turn of the session is running or queued, or was interrupted by the end of the gateway. */
export function isAtWork({ activeTurn, queuedTurns, failure }: Activity): boolean {
  return activeTurn !== null || queuedTurns > 0 || failure?.code === "GATEWAY_RESTARTED";
}

/** Returns the first requests whose total size does not exceed `eventBytes`, but at least one. */
function firstRequests(requests: readonly PendingRequest[]): PendingRequest[] {
  let room: number = LIMITS.eventBytes;
  const end = requests.findIndex((request, index) => {
    room -= jsonBytes(request);
    return room < 0 && index > 0;
  });
  return end === -1 ? [...requests] : requests.slice(0, end);
}
