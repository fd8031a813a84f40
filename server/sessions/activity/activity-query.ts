import { maySee } from "../../core/request/session-access.ts";
import type { SessionLog } from "../log/session-log.ts";
import type { SessionState } from "../state/session-state.ts";
import { type Activity, isAtWork } from "./session-activity.ts";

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
