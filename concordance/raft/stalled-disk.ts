import { isLogFull } from "./compaction.ts";
import { leavesStalledDisk } from "./rules.ts";
import type { RaftState } from "./state.ts";
import { onTransfer } from "./transfer.ts";

/** Time without progress after which a disk counts as stalled, in ms. */
const STALLED_DISK_MS = 1_000;

/**
 * Transfers leadership to another node if the disk of the leader does not respond, while a majority continues without it. Nothing can
 * be deleted from the leader's log meanwhile, so that it would soon be full and writes would stop. Repeats that until it succeeds.
 */
export function leaveStalledDisk(raft: RaftState): void {
  const { writes, snapshot, commit, now, stall } = raft;
  const isDelayed = writes.durableIndex < commit || isLogFull(raft);
  const progress = writes.durableIndex + snapshot.index;
  if (!isDelayed || progress !== stall.progress) {
    raft.stall = { progress, since: now };
  } else if (now - stall.since > STALLED_DISK_MS && raft.transferring === null && leavesStalledDisk(raft)) {
    raft.stall = { progress, since: now };
    onTransfer(raft, null);
  }
}
