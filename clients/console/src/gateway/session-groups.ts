import type { SessionActivity } from "#sdk";

export interface SessionGroups {
  /** Sessions whose agents wait for a person, the one that waits longest first. */
  readonly needsYou: readonly SessionActivity[];
  readonly working: readonly SessionActivity[];
  /** All other sessions, most recently changed first. */
  readonly recent: readonly SessionActivity[];
  /** Archived sessions, most recently changed first. */
  readonly archived: readonly SessionActivity[];
}

/** Sorts sessions into the groups of the list. Pure. */
export function groupSessions(entries: readonly SessionActivity[]): SessionGroups {
  const shown = entries.filter(({ session }) => !session.archived);
  const isWaiting = ({ pendingCount }: SessionActivity) => pendingCount > 0;
  const isWorking = (entry: SessionActivity) => !isWaiting(entry) && entry.activeTurn !== null;
  return {
    needsYou: shown.filter(isWaiting).sort((one, other) => askedAt(one) - askedAt(other)),
    working: shown.filter(isWorking).sort((one, other) => (other.activeTurn?.startedAt ?? 0) - (one.activeTurn?.startedAt ?? 0)),
    recent: shown.filter((entry) => !isWaiting(entry) && !isWorking(entry)).sort(byChange),
    archived: entries.filter(({ session }) => session.archived).sort(byChange),
  };
}

function byChange(one: SessionActivity, other: SessionActivity): number {
  return one.session.updatedAt < other.session.updatedAt ? 1 : -1;
}

function askedAt({ pendingRequests }: SessionActivity): number {
  return pendingRequests[0]?.ts ?? 0;
}
