import type { NodeId } from "../entry.ts";
import { isRecovering } from "../progress.ts";
import { cutsByBytes, keepsLogForRecovery, maySaveState } from "../rules.ts";
import { maySlowDown } from "../slowing.ts";
import { OVERDUE, type Progress, type RaftState } from "../state.ts";
import { replaceLostSnapshots } from "./snapshot-sending.ts";

/** Longest time of such a wait, in ms. */
const MAX_WAIT_MS = 100;

/**
 * Whether a snapshot is due: enough entries were applied since the last one, by number or by size.
 *
 * @param factor multiplies the number and size
 */
function isSnapshotDue(raft: RaftState, factor = 1): boolean {
  const { applied, snapshot, snapshotAsked, options, log } = raft;
  if (snapshotAsked > snapshot.index) return false;
  if (applied - snapshot.index >= factor * options.snapshotThreshold) return true;
  return cutsByBytes(raft) && log.bytesBetween(snapshot.index, applied) >= factor * options.snapshotBytes;
}

/**
 * Whether the state has to wait for the log of this node. It is normally ahead while the disk is slow, but a snapshot can only be
 * taken when it is not, and without snapshots the log would grow. A disk that does not respond soon delays nobody until the log is
 * full: the next wait comes when the state has grown by the same factor again.
 */
export function awaitsSnapshot(raft: RaftState): boolean {
  const { overdue, now } = raft;
  if (!isSnapshotDue(raft, overdue.factor)) return false;
  overdue.since ??= now;
  if (now - overdue.since <= MAX_WAIT_MS) return true;
  raft.overdue = { factor: overdue.factor * OVERDUE, since: null };
  return false;
}

/** Requests a snapshot of the current state if one is due and the log includes the state. */
export function askForSnapshot(raft: RaftState): void {
  const { applied, log, memberships } = raft;
  if (!isSnapshotDue(raft) || !maySaveState(raft)) return;
  const term = log.termAt(applied);
  if (term === undefined) return;
  raft.snapshotAsked = applied;
  raft.overdue = { factor: OVERDUE, since: null };
  raft.outputs.push({ kind: "snapshot_needed", snapshot: { index: applied, term, membership: memberships.at(applied) } });
}

/**
 * Whether the log is full and can only be compacted when the disk has written a snapshot, or the committed entries that a snapshot waits
 * for. A follower ignores appends until then, as if they had been lost.
 */
export function isLogFull(raft: RaftState): boolean {
  const awaitsDisk = raft.snapshotAsked > raft.snapshot.index || raft.writes.durableIndex < raft.commit;
  return cutsByBytes(raft) && awaitsDisk && raft.log.bytes >= raft.options.maxLogBytes;
}

/** Called when a snapshot is durable. */
export function onSnapshotTaken(raft: RaftState, index: number): void {
  const { log, memberships } = raft;
  const term = log.termAt(index);
  if (index <= raft.snapshot.index || index > raft.applied || term === undefined) return;
  raft.snapshot = { index, term, membership: memberships.at(index) };
  replaceLostSnapshots(raft);
  compactLog(raft);
}

/** Compacts the log before the snapshot, except for a tail and for what followers need. */
export function compactLog(raft: RaftState): void {
  const { log, memberships } = raft;
  const upTo = Math.min(startOfTail(raft), neededAfter(raft));
  if (upTo <= log.baseIndex) return;
  log.compact(upTo);
  memberships.compact(upTo);
  raft.outputs.push({ kind: "compact", index: log.baseIndex, term: log.baseTerm });
}

/** Index after which entries are kept for followers that lag slightly. */
function startOfTail(raft: RaftState): number {
  const { log, snapshot, options } = raft;
  let start = Math.max(log.baseIndex, snapshot.index - options.snapshotTrailing);
  if (!cutsByBytes(raft)) return start;
  while (start < snapshot.index && log.bytesBetween(start, snapshot.index) > options.snapshotTrailingBytes) start += 1;
  return start;
}

/** Index after which followers need the log. Those that need a snapshot anyway, or have not answered yet, do not count. */
function neededAfter(raft: RaftState): number {
  let index = Number.POSITIVE_INFINITY;
  for (const [id, progress] of raft.progress) {
    const has = progress.transfer?.snapshot.index ?? progress.match;
    if (has > 0 && has >= raft.log.baseIndex && isKeptFor(raft, id, progress, has)) index = Math.min(index, has);
  }
  return index;
}

function isKeptFor(raft: RaftState, id: NodeId, progress: Progress, has: number): boolean {
  const { log, now, options } = raft;
  if (!keepsLogForRecovery(raft)) return false;
  if (isRecovering(progress, now, options.recoveryTimeoutMs) && maySlowDown(raft, id, progress)) return true;
  return now - progress.lastContactAt <= options.electionTimeoutMaxMs && log.bytesBetween(has, log.lastIndex) <= options.maxLogBytes / 2;
}
