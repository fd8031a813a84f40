import type { NodeId } from "./entry.ts";
import { memberOf } from "./membership.ts";
import type { Progress, RaftState } from "./state.ts";

/*
 * Proposals are slowed down so that a follower that is behind can reach the end of the log. One that is slower than the clients
 * would slow them down permanently. After a limited time it is therefore given up: the log is no longer kept for it, and it receives
 * a snapshot again when it needs one.
 */

/** Longest time for which proposals are slowed down for a follower, in ms. */
const MAX_MS = 30_000;
/** The same for a node that joins, which would otherwise never get its vote. */
const MAX_JOINING_MS = 300_000;
/** After this many times as long, proposals may be slowed down for the same follower again. */
const PERIODS = 20;

/** Whether proposals may be slowed down for this follower now. */
export function maySlowDown(raft: RaftState, id: NodeId, { slowedSince }: Progress): boolean {
  if (slowedSince === null) return true;
  const elapsed = raft.now - slowedSince;
  const longest = longestFor(raft, id);
  return elapsed <= longest || elapsed > PERIODS * longest;
}

/** Records that proposals are slowed down for this follower. */
export function recordSlowing(raft: RaftState, id: NodeId, progress: Progress): void {
  const { slowedSince } = progress;
  if (slowedSince === null || raft.now - slowedSince > PERIODS * longestFor(raft, id)) progress.slowedSince = raft.now;
}

function longestFor({ memberships }: RaftState, id: NodeId): number {
  return memberOf(memberships.current, id)?.role === "joining" ? MAX_JOINING_MS : MAX_MS;
}
