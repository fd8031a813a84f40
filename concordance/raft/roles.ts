import { rejectWaiting } from "./admission.ts";
import { electionTimeouts } from "./election-timeouts.ts";
import type { NodeId } from "./entry.ts";
import { failForwarded, failWaiting } from "./reads.ts";
import type { RaftState } from "./state.ts";

/** Enters a new term, in which this node has not voted yet. */
export function enterTerm(raft: RaftState, term: number): void {
  raft.term = term;
  raft.vote = null;
  raft.writes.stageHardState();
}

/** Becomes a follower. `leader` is null if the leader of the term is not known. */
export function becomeFollower(raft: RaftState, term: number, leader: NodeId | null): void {
  if (raft.role === "leader") stopLeading(raft, term);
  if (term > raft.term) enterTerm(raft, term);
  raft.role = "follower";
  raft.votes.clear();
  raft.electedByTransfer = false;
  setLeader(raft, leader);
}

export function setLeader(raft: RaftState, leader: NodeId | null): void {
  if (raft.leader === leader) return;
  raft.leader = leader;
  failForwarded(raft);
}

export function resetElectionDeadline(raft: RaftState): void {
  const { min, max } = electionTimeouts(raft);
  raft.electionDeadline = raft.now + min + raft.random() * (max - min);
}

/** Cleans up after leading. Other leaders may still commit the pending proposals. */
function stopLeading(raft: RaftState, term: number): void {
  raft.orphanedProposals.push(...raft.proposals);
  raft.proposals = [];
  rejectWaiting(raft);
  raft.progress.clear();
  failWaiting(raft);
  if (raft.transferring !== null) {
    raft.outputs.push({ kind: "transfer", to: raft.transferring.to, result: term > raft.term ? "done" : "timed_out" });
    raft.transferring = null;
  }
  resetElectionDeadline(raft);
}
