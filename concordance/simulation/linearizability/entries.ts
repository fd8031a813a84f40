import type { Instant } from "./history.ts";
import { isUnknown, type Recorded } from "./model.ts";

/** Call or return event of a completed operation, in the linked list of operations that are not placed yet. */
export interface Entry<Op> {
  readonly operation: Op;
  /** Number of the completed operation, by call order. */
  readonly index: number;
  /** Number of the event in time order. */
  readonly position: number;
  /** The return event of a call. Null for a return. */
  readonly matching: Entry<Op> | null;
  before: Entry<Op> | null;
  after: Entry<Op> | null;
}

/** An operation with unknown outcome. It has a call but no return, so it imposes no order on others. */
export interface OpenCall<Op> {
  readonly operation: Op;
  readonly position: number;
  /** Bit that represents it in sets of open calls. */
  readonly bit: bigint;
}

export interface Timeline<Op> {
  /** Sentinel before the first entry. */
  readonly head: Entry<Op>;
  readonly completed: number;
  readonly open: readonly OpenCall<Op>[];
}

interface Moment<Op> {
  readonly operation: Op;
  readonly time: Instant | null;
  readonly isReturn: boolean;
}

/** Orders calls and returns by time. At equal times calls come first, so that their operations are concurrent. */
export function timeline<Op extends Recorded>(operations: readonly Op[]): Timeline<Op> {
  const moments: Moment<Op>[] = operations.flatMap((operation) => [
    { operation, time: operation.start, isReturn: false },
    ...(isUnknown(operation) ? [] : [{ operation, time: operation.end, isReturn: true }]),
  ]);
  moments.sort((a, b) => compareTimes(a.time, b.time) || Number(a.isReturn) - Number(b.isReturn));

  const returnPositions = new Map<Op, number>();
  moments.forEach(({ operation, isReturn }, position) => {
    if (isReturn) returnPositions.set(operation, position);
  });

  const head: Entry<Op> = { operation: undefined as never, index: -1, position: -1, matching: null, before: null, after: null };
  const returns = new Map<Op, Entry<Op>>();
  const open: OpenCall<Op>[] = [];
  let last = head;
  let completed = 0;
  moments.forEach(({ operation, isReturn }, position) => {
    if (isUnknown(operation)) {
      open.push({ operation, position, bit: 1n << BigInt(open.length) });
      return;
    }
    let entry = returns.get(operation);
    if (!isReturn || !entry) {
      const index = completed++;
      const end = returnPositions.get(operation) ?? moments.length;
      const matching: Entry<Op> = { operation, index, position: end, matching: null, before: null, after: null };
      returns.set(operation, matching);
      entry = { operation, index, position, matching, before: null, after: null };
    }
    last.after = entry;
    entry.before = last;
    last = entry;
  });
  return { head, completed, open };
}

/** Removes a call and its return from the list. */
export function lift<Op>(call: Entry<Op>): void {
  unlink(call);
  if (call.matching) unlink(call.matching);
}

/** Reinserts them. Must be called in reverse order of `lift`. */
export function unlift<Op>(call: Entry<Op>): void {
  if (call.matching) relink(call.matching);
  relink(call);
}

function unlink<Op>(entry: Entry<Op>): void {
  if (entry.before) entry.before.after = entry.after;
  if (entry.after) entry.after.before = entry.before;
}

function relink<Op>(entry: Entry<Op>): void {
  if (entry.before) entry.before.after = entry;
  if (entry.after) entry.after.before = entry;
}

/** Null sorts last. */
function compareTimes(a: Instant | null, b: Instant | null): number {
  if (a === null || b === null) return Number(a === null) - Number(b === null);
  return a < b ? -1 : a > b ? 1 : 0;
}
