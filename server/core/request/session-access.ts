import type { SessionVisibility } from "../../../generated/gateway/types.ts";

/** The fields that decide who sees a session. Both its record and its representation for clients have them. */
export interface SessionAccess {
  readonly createdBy: string;
  readonly visibility?: SessionVisibility;
  readonly members?: readonly string[];
  readonly excludesCreator?: boolean;
}

/** IDs of the users who can see a session; null for the whole tenant. */
export type Readers = readonly string[] | null;

/** Returns who can see a session. `session-visibility.ts` has the same rule in SQL. */
export function readersOf({ createdBy, visibility, members = [], excludesCreator }: SessionAccess): Readers {
  if (visibility !== "private") return null;
  return excludesCreator ? members : [createdBy, ...members];
}

/** Whether a user is among the readers. Somebody unknown sees only what the whole tenant does. */
export function isReader(readers: Readers, userId: string | undefined): boolean {
  return readers === null || (userId !== undefined && readers.includes(userId));
}

/** Whether a user can see a session. Their role decides what they can do in it. */
export function maySee(userId: string | undefined, session: SessionAccess): boolean {
  return isReader(readersOf(session), userId);
}
