import { isDeepStrictEqual } from "node:util";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { FailedTurn, PendingRequest, Session, SessionActivity } from "../../../generated/gateway/types.ts";
import { jsonBytes } from "../../../generated/runtime/validation.ts";
import { maySee } from "../../core/request/session-access.ts";
import type { SessionLog } from "../log/session-log.ts";
import type { ActiveTurn, SessionState } from "../state/session-state.ts";

/** Activity of a session, without the `type` of the event. */
export type Activity = Omit<SessionActivity, "type">;

/** Types of events that change the activity of a session. */
const ACTIVITY_EVENTS: ReadonlySet<string> = new Set([
  "session_state",
  "turn_started",
  "turn_complete",
  "turn_stopped",
  "turn_error",
  "session_rewound",
  "question_requested",
  "permission_requested",
  "question_answered",
  "approval_resolved",
]);

/** Whether a step of the state machine changed the activity of a session. */
export function changesActivity(before: SessionState, after: SessionState, events: readonly { type: string }[]): boolean {
  if (before.background !== after.background || waitsForWorker(before.active) !== waitsForWorker(after.active)) return true;
  if (before.pause !== after.pause && !isDeepStrictEqual(before.pause?.shown, after.pause?.shown)) return true;
  return before.queue.length !== after.queue.length || events.some(({ type }) => ACTIVITY_EVENTS.has(type));
}

function waitsForWorker(active: ActiveTurn | null): boolean {
  return active?.phase === "starting" && active.lacksWorker === true;
}

/** Returns the activity of a session in memory. */
export function activityOf(
  session: Session,
  { active, queue, background, pause }: SessionState,
  requests: readonly PendingRequest[],
  failure: FailedTurn | null,
): Activity {
  return {
    session,
    activeTurn:
      active === null
        ? null
        : { turnId: active.turn.turnId, startedAt: active.startedAt, ...(waitsForWorker(active) && { isWaitingForWorker: true }) },
    pendingRequests: firstRequests(requests),
    pendingCount: requests.length,
    queuedTurns: queue.length,
    ...(background.length === 0 ? {} : { background: [...background] }),
    ...(pause === null ? {} : { pause: pause.shown }),
    ...(failure === null ? {} : { failure }),
  };
}

/** Returns the activity of a session that is not in memory. No turn of it is running or queued. */
export function idleActivity(session: Session): Activity {
  const { failure } = session;
  return { session, activeTurn: null, pendingRequests: [], pendingCount: 0, queuedTurns: 0, ...(failure && { failure }) };
}

/** Whether a session has a running or queued turn, work in the background, a pause, or a turn that the end of the gateway interrupted. */
export function isAtWork({ activeTurn, queuedTurns, background = [], pause, failure }: Activity): boolean {
  return activeTurn !== null || queuedTurns > 0 || background.length > 0 || pause !== undefined || failure?.code === "GATEWAY_RESTARTED";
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

/** A session in memory, as far as its activity is reported. */
export interface ActiveSession {
  readonly record: { readonly id: string; readonly version: number; readonly lastSeq: number };
  readonly log: Pick<SessionLog, "whenCommitted">;
  readonly state: SessionState;
  /** The activity as of the last event, which may not be committed yet. */
  activity(): Activity;
}

/** Selects sessions that are at work. */
export interface ActivityQuery {
  /** User who must be able to see them. Without one, private sessions are left out. */
  readonly userId?: string;
  /** Only those that wait for an answer. */
  readonly waiting?: boolean;
  /** IDs of sessions that are selected even if they are idle. */
  readonly including?: readonly string[];
  /** Only those with a greater ID. */
  readonly after?: string;
  /** Maximum number; all by default. */
  readonly count?: number;
}

/** Returns the committed activities of the selected sessions, sorted by ID. */
export async function queryActivities(sessions: readonly ActiveSession[], query: ActivityQuery): Promise<Activity[]> {
  const { waiting = false, after = "", count = sessions.length } = query;
  const including = new Set(query.including);
  const isSelected = (session: ActiveSession) =>
    including.has(session.record.id) || (waiting ? session.state.requests.size > 0 : isAtWork(session.activity()));
  const unread = sessions
    .filter((session) => session.record.id > after && isSelected(session))
    .sort((left, right) => (left.record.id < right.record.id ? -1 : 1));
  let found: Activity[] = [];
  while (found.length < count && unread.length > 0) {
    const batch = await Promise.all(unread.splice(0, count - found.length).map(committedActivity));
    found = found.concat(batch.filter((activity) => activity !== null).filter(({ session }) => maySee(query.userId, session)));
  }
  return found;
}

/** Returns the activity of a session once it is committed; null if the session is being deleted. */
export async function committedActivity(session: ActiveSession): Promise<Activity | null> {
  for (;;) {
    const { version, lastSeq } = session.record;
    const activity = session.activity();
    await session.log.whenCommitted(lastSeq);
    if (session.state.closing === "deleted") return null;
    // A change of the name does not append an event. Read it again, so that an old name does not follow the new one.
    if (session.record.version === version) return activity;
  }
}
