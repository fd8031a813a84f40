import type { NodeId } from "./entry.ts";
import { adaptsTimeouts } from "./rules.ts";
import type { RaftState } from "./state.ts";

/*
 * On a busy machine, processes wait for the CPU longer than an election timeout. Followers would then replace a leader that is
 * alive, again and again. A timeout that has proved too short is therefore doubled for a while.
 */

/** Highest factor by which timeouts become longer. */
const MAX_FACTOR = 8;
/** Time after which the factor is halved, in ms. */
const CALM_MS = 30_000;

/** Election timeouts of this node, in ms. */
export function electionTimeouts(raft: RaftState): { readonly min: number; readonly max: number } {
  const { electionTimeoutMinMs: min, electionTimeoutMaxMs: max } = raft.options;
  const factor = timeoutFactor(raft);
  return { min: min * factor, max: max * factor };
}

/** Called when a timeout has proved too short. */
export function lengthenTimeouts(raft: RaftState): void {
  if (adaptsTimeouts(raft)) raft.electionBackoff = { factor: Math.min(2 * timeoutFactor(raft), MAX_FACTOR), since: raft.now };
}

/** Called when this node gives up a leader, possibly itself, because too few messages have arrived from others. */
export function suspectLeader(raft: RaftState, leader: NodeId): void {
  raft.suspected = { leader, term: raft.term, since: raft.now };
}

/** Called when a message shows that the leader of a term is alive, or was when another one took over. */
export function recordLeaderContact(raft: RaftState, leader: NodeId, term: number): void {
  const { suspected } = raft;
  if (suspected === null || suspected.leader !== leader || suspected.term !== term) return;
  raft.suspected = null;
  // After a longer silence, no timeout would have been long enough.
  if (raft.now - suspected.since <= MAX_FACTOR * raft.options.electionTimeoutMaxMs) lengthenTimeouts(raft);
}

/**
 * Postpones the next election once a slow write of the term or vote has ended. The current election may need two such writes on
 * another node, of its term and of its vote, and a new one would discard them. Call it at the end of each step.
 */
export function allowForSlowDisks(raft: RaftState): void {
  const { writes, now, options, electionDeadline } = raft;
  const since = raft.hardStatePendingSince ?? now;
  raft.hardStatePendingSince = writes.isHardStateDurable ? null : since;
  const elapsed = now - since;
  if (!writes.isHardStateDurable || raft.leader !== null || elapsed < options.electionTimeoutMaxMs) return;
  raft.electionDeadline = (electionDeadline ?? now) + Math.min(2 * elapsed, MAX_FACTOR * options.electionTimeoutMaxMs);
}

function timeoutFactor({ electionBackoff: { factor, since }, now }: RaftState): number {
  return Math.max(1, factor / 2 ** Math.floor((now - since) / CALM_MS));
}

/** Whether this node is in contact with a leader, so that no election is needed (dissertation, section 4.2.3). */
export function hasLeaderContact(raft: RaftState): boolean {
  if (raft.role === "leader") return true;
  return raft.leader !== null && raft.now - raft.leaderContactAt < electionTimeouts(raft).min;
}
