import { appendCommand } from "./append.ts";
import type { Proposal } from "./input.ts";
import type { RejectionReason } from "./output.ts";
import { isRecovering, speedForCatchUp } from "./progress.ts";
import { cutsByBytes } from "./rules.ts";
import { maySlowDown, recordSlowing } from "./slowing.ts";
import type { RaftState } from "./state.ts";

/*
 * The leader appends proposals only while its log has room, so that its memory is bounded whatever delays commits and snapshots.
 * Other proposals wait. When the followers' disks, the own disk or the snapshots have caught up, they are appended in order.
 */

/** Time in which slowed down proposals would fill the log if their speed did not decrease with the remaining room, in ms. */
const SLOW_DOWN_MS = 10_000;
/** Time for which slowed down proposals may save up their speed, in ms. */
const BURST_MS = 300;

/** The reason why this node accepts no proposals now, or null. */
export function rejectionReason(raft: RaftState): RejectionReason | null {
  if (raft.role !== "leader") return "not_leader";
  return raft.transferring === null ? null : "transferring";
}

export function onPropose(raft: RaftState, proposals: readonly Proposal[]): void {
  for (const proposal of proposals) {
    const reason = rejectionReason(raft) ?? (raft.waiting.bytes >= raft.options.maxWaitingBytes ? "overloaded" : null);
    if (reason !== null) {
      raft.outcomes.push({ id: proposal.id, result: "refused", reason, leader: raft.leader });
    } else if (raft.waiting.proposals.length === 0 && hasRoom(raft)) {
      appendProposal(raft, proposal);
    } else {
      raft.waiting.proposals.push(proposal);
      raft.waiting.bytes += raft.options.payloadBytes(proposal.payload);
    }
  }
}

/** Appends waiting proposals while the log has room. */
export function admitProposals(raft: RaftState): void {
  const { waiting } = raft;
  if (waiting.proposals.length === 0 || raft.transferring !== null) return;
  let admitted = 0;
  for (const proposal of waiting.proposals) {
    if (!hasRoom(raft)) break;
    waiting.bytes -= appendProposal(raft, proposal);
    admitted += 1;
  }
  if (admitted > 0) waiting.proposals = waiting.proposals.slice(admitted);
}

/** @returns the size of the payload */
function appendProposal(raft: RaftState, { id, payload }: Proposal): number {
  const { log } = raft;
  appendCommand(raft, payload);
  raft.proposals.push({ id, index: log.lastIndex, term: raft.term });
  raft.waiting.allowance -= log.bytesBetween(log.lastIndex - 1, log.lastIndex);
  return log.payloadBytes(log.lastIndex, log.lastIndex);
}

/** Rejects the waiting proposals because this node no longer leads. They have no effect. */
export function rejectWaiting(raft: RaftState): void {
  for (const { id } of raft.waiting.proposals) raft.outcomes.push({ id, result: "refused", reason: "not_leader", leader: null });
  raft.waiting = { proposals: [], bytes: 0, allowance: 0, allowedAt: raft.now };
}

/**
 * Whether the log has room for a proposal. Proposals are slowed down for a node that catches up, so that it reaches the end of the
 * log, but clients never wait for it completely.
 */
function hasRoom(raft: RaftState): boolean {
  const { log, options, waiting, now } = raft;
  if (!cutsByBytes(raft)) return true;
  const elapsed = now - waiting.allowedAt;
  waiting.allowedAt = now;
  if (log.bytes >= options.maxLogBytes) return false;
  const speed = Math.min(speedForRecovery(raft), speedForCatchUp(raft));
  if (speed === Number.POSITIVE_INFINITY) {
    waiting.allowance = 0;
    return true;
  }
  waiting.allowance = Math.min(speed * BURST_MS, waiting.allowance + speed * elapsed);
  return waiting.allowance > 0;
}

/**
 * Returns the speed at which the log may grow, in bytes per ms. If it is kept for a follower that recovers by a snapshot, its
 * second half fills more and more slowly. So the follower always finds the entries after its snapshot.
 */
function speedForRecovery(raft: RaftState): number {
  const { log, options } = raft;
  const room = options.maxLogBytes - log.bytes;
  return room > options.maxLogBytes / 2 || !waitsForRecovery(raft) ? Number.POSITIVE_INFINITY : room / SLOW_DOWN_MS;
}

function waitsForRecovery(raft: RaftState): boolean {
  let waits = false;
  for (const [id, follower] of raft.progress) {
    if (!isRecovering(follower, raft.now, raft.options.recoveryTimeoutMs) || !maySlowDown(raft, id, follower)) continue;
    recordSlowing(raft, id, follower);
    waits = true;
  }
  return waits;
}
