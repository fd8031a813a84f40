import type { NodeId } from "./entry.ts";
import { isVoter, voterIds } from "./membership.ts";
import { leavesStalledDisk } from "./rules.ts";
import { send } from "./send.ts";
import { isLogFull } from "./snapshots/compaction.ts";
import type { RaftState } from "./state.ts";

/*
 * Leadership transfer (dissertation, section 3.10): the leader accepts no more proposals, brings the target's log up to date, and
 * asks the target to start an election at once.
 */

/** Time without progress after which a disk counts as stalled, in ms. */
const STALLED_DISK_MS = 1_000;

export function onTransfer(raft: RaftState, wanted: NodeId | null): void {
  const to = wanted ?? mostAdvancedVoter(raft);
  const possible = raft.role === "leader" && raft.transferring === null && to !== null && to !== raft.id;
  if (!possible || !isVoter(raft.memberships.current, to)) {
    raft.outputs.push({ kind: "transfer", to, result: raft.role === "leader" && to === raft.id ? "done" : "refused" });
    return;
  }
  raft.transferring = { to, deadline: raft.now + raft.options.electionTimeoutMaxMs, askedAt: null };
}

/** Asks the target to take over once it has the complete log. Repeats the request if it does not. */
export function advanceTransfer(raft: RaftState): void {
  const { transferring, now } = raft;
  if (transferring === null || raft.progress.get(transferring.to)?.match !== raft.log.lastIndex) return;
  if (transferring.askedAt !== null && now - transferring.askedAt < raft.options.heartbeatIntervalMs) return;
  transferring.askedAt = now;
  send(raft, transferring.to, { kind: "timeout_now" });
}

/** Cancels a transfer that takes too long. This node then continues to lead. */
export function abandonLateTransfer(raft: RaftState): void {
  const { transferring } = raft;
  if (transferring === null || raft.now < transferring.deadline) return;
  raft.transferring = null;
  raft.outputs.push({ kind: "transfer", to: transferring.to, result: "timed_out" });
}

/** The other voter whose log is closest to the leader's. */
export function mostAdvancedVoter(raft: RaftState): NodeId | null {
  let best: NodeId | null = null;
  let bestMatch = -1;
  for (const id of voterIds(raft.memberships.current)) {
    const match = raft.progress.get(id)?.match ?? -1;
    if (match <= bestMatch) continue;
    best = id;
    bestMatch = match;
  }
  return best;
}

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
