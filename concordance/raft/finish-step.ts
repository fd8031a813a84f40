import { admitProposals } from "./admission.ts";
import { askForSnapshot, awaitsSnapshot } from "./compaction.ts";
import { advanceCommit, heartbeat } from "./leader.ts";
import { memberOf } from "./membership.ts";
import { finishMembershipChanges } from "./membership-changes.ts";
import { releaseReads, wantsRound } from "./reads.ts";
import { replicate } from "./replication.ts";
import { appliesBeforeDurable, durableVote } from "./rules.ts";
import { restoreInstalled } from "./snapshot-receiving.ts";
import type { RaftState } from "./state.ts";
import { advanceTransfer } from "./transfer.ts";

/** Finishes a step: derives all remaining actions from the current state, independent of the input. */
export function finishStep(raft: RaftState): void {
  if (raft.role === "leader") {
    advanceCommit(raft);
    finishMembershipChanges(raft);
  }
  if (raft.role === "leader") {
    admitProposals(raft);
    advanceTransfer(raft);
    if (wantsRound(raft)) heartbeat(raft);
    replicate(raft);
  }
  const write = raft.writes.take(raft.term, durableVote(raft), raft.log.lastIndex);
  if (write !== null) raft.outputs.push(write);
  restoreInstalled(raft);
  applyCommitted(raft);
  if (raft.outcomes.length > 0) {
    raft.outputs.push({ kind: "proposals", outcomes: raft.outcomes });
    raft.outcomes = [];
  }
  releaseReads(raft);
  askForSnapshot(raft);
  reportStatus(raft);
  requestTimer(raft);
}

/**
 * Applies committed entries. They are durable on a majority, so that clients need not wait for the disk of this node. The state in
 * memory may therefore be ahead of the log on the disk, but snapshots are not.
 */
function applyCommitted(raft: RaftState): void {
  if (raft.restoring !== null) return;
  const isAhead = appliesBeforeDurable(raft) && !awaitsSnapshot(raft);
  const upTo = isAhead ? raft.commit : Math.min(raft.commit, raft.writes.durableIndex);
  if (upTo <= raft.applied) return;
  raft.outputs.push({ kind: "apply", entries: raft.log.slice(raft.applied + 1, upTo) });
  raft.applied = upTo;
  reportOutcomes(raft);
}

function reportOutcomes(raft: RaftState): void {
  const { applied, proposals, orphanedProposals, outcomes, log } = raft;
  let done = 0;
  for (const { id, index } of proposals) {
    if (index > applied) break;
    outcomes.push({ id, result: "committed", index });
    done += 1;
  }
  if (done > 0) raft.proposals = proposals.slice(done);
  if (orphanedProposals.length === 0) return;
  for (const { id, index, term } of orphanedProposals) {
    if (index <= applied) outcomes.push(log.termAt(index) === term ? { id, result: "committed", index } : { id, result: "superseded" });
  }
  raft.orphanedProposals = orphanedProposals.filter(({ index }) => index > applied);
}

/** Reports changes of role, term, leader and membership. */
function reportStatus(raft: RaftState): void {
  const { role, term, leader, memberships, reported, outputs } = raft;
  if (reported.role !== role || reported.term !== term || reported.leader !== leader) outputs.push({ kind: "status", role, term, leader });
  if (reported.membership !== memberships.current) {
    outputs.push({ kind: "membership", index: memberships.index, membership: memberships.current });
  }
  raft.reported = { role, term, leader, membership: memberships.current };
  if (memberOf(memberships.current, raft.id) !== undefined) {
    raft.wasMember = true;
  } else if (raft.wasMember && memberships.index <= raft.commit) {
    raft.wasMember = false;
    outputs.push({ kind: "removed" });
  }
}

/** Requests a timer for the next deadline, unless an earlier one is set. */
function requestTimer(raft: RaftState): void {
  const deadline = raft.role === "leader" ? raft.heartbeatDue : (raft.electionDeadline ?? raft.now);
  if (raft.armedTimer !== null && raft.armedTimer <= deadline) return;
  raft.armedTimer = deadline;
  raft.outputs.push({ kind: "timer", at: deadline - raft.skew });
}
