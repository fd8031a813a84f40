import type { JournalData } from "../../../generated/gateway/types.ts";
import type { StoredEntry } from "../storage/journal-entry.ts";

const ROUTINE = new Set<string>([
  "session.created",
  "session.updated",
  "turn.started",
  "turn.completed",
  "credits.spent",
] satisfies (keyof JournalData)[]);

/** Whether entries of a type are among those that every session or turn adds to the journal. */
export function isRoutine(type: string): boolean {
  return ROUTINE.has(type);
}

/**
 * Wraps a journal reader's query for the subscribers of a tenant, such as its webhooks. If there are none, the query is not repeated while
 * only routine entries follow. Every change that adds a subscriber must therefore add an entry in its transaction.
 */
export function subscriberLookup<Subscriber>(
  query: (tenantId: string) => Promise<Subscriber[]>,
): (tenantId: string, entries: readonly Pick<StoredEntry, "sequence" | "type">[]) => Promise<Subscriber[]> {
  /** For each tenant without subscribers, the sequence number of its next entry. In a cluster, another gateway may read that entry. */
  const expected = new Map<string, number>();
  return async (tenantId, entries) => {
    const next = expected.get(tenantId);
    const hasNone = next !== undefined && next === entries[0]?.sequence && entries.every(({ type }) => isRoutine(type));
    const subscribers = hasNone ? [] : await query(tenantId);
    const last = entries.at(-1);
    if (subscribers.length === 0 && last !== undefined) expected.set(tenantId, last.sequence + 1);
    else expected.delete(tenantId);
    return subscribers;
  };
}
