import { randomUUID } from "node:crypto";

/**
 * Returns the next epoch of a log that may have lost events after `lastSeq`. It includes the number up to which all epochs of the log
 * have the same events, for cursors without an epoch.
 */
export function epochAfterLoss(previous: string, lastSeq: number): string {
  return `${randomUUID()}_${Math.min(lastSeq, lastUnambiguousSeq(previous))}`;
}

/** Returns the highest sequence number that cannot have belonged to a lost event. */
export function lastUnambiguousSeq(epoch: string): number {
  return Number(/_(\d+)$/.exec(epoch)?.[1] ?? Number.POSITIVE_INFINITY);
}
