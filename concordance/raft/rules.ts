import type { Member, NodeId, SnapshotMeta } from "./entry.ts";
import type { Message, VoteRequest } from "./messages.ts";
import type { RaftState } from "./state.ts";

/*
 * The safety rules of Raft, one function each. The flags in `flaws` break them on purpose, to test the simulator.
 */

/** Send votes and acknowledgements only once durable, so that a crash cannot revoke them. */
export function mustBeDurable({ flaws }: RaftState, message: Message): boolean {
  return message.kind === "append_response" ? flaws.acknowledgedBeforeDurable !== true : true;
}

/** The vote to persist. */
export function durableVote(raft: RaftState): NodeId | null {
  return raft.flaws.voteNotPersisted === true ? null : raft.vote;
}

/**
 * Grant a vote only if the candidate's log is at least as up to date as the voter's: a later last term, or the same last term and
 * an equal or higher last index.
 */
export function isLogUpToDate(raft: RaftState, { lastTerm, lastIndex }: VoteRequest): boolean {
  if (raft.flaws.logNotComparedForVote === true) return true;
  return lastTerm > raft.log.lastTerm || (lastTerm === raft.log.lastTerm && lastIndex >= raft.log.lastIndex);
}

/** A node that has less than it had acknowledged neither votes nor acknowledges anything. */
export function noticesDataLoss({ flaws }: Pick<RaftState, "flaws">): boolean {
  return flaws.dataLossIgnored !== true;
}

/** Do not vote for a candidate that has lost entries. It may not know that yet. */
export function hasKeptEntries(raft: RaftState, { from, lastIndex }: VoteRequest): boolean {
  return lastIndex >= raft.acknowledgements.indexOf(from) || !noticesDataLoss(raft);
}

/** A removed node does not add itself again: only an operator does. */
export function staysRemoved({ flaws }: RaftState): boolean {
  return flaws.removedNodeRejoins !== true;
}

/** Adding a member again changes its address, for example after a typing error. */
export function correctsAddresses({ flaws }: RaftState): boolean {
  return flaws.addressNotCorrected !== true;
}

/** A new member needs its own address. Otherwise, two members would be reached at the same place. */
export function keepsAddressesApart({ flaws }: RaftState): boolean {
  return flaws.addressTakenTwice !== true;
}

/** A leader counts replicas only for entries of its own term. Earlier entries are committed together with them. */
export function mayCommit(raft: RaftState, index: number): boolean {
  return raft.log.termAt(index) === raft.term || raft.flaws.oldTermCommitted === true;
}

/** Only voters count towards a majority. */
export function countsForCommit({ flaws }: RaftState, { role }: Member): boolean {
  return role === "voter" || flaws.learnersCounted === true;
}

/** The leader counts its own log only as far as it is durable. */
export function ownMatch({ flaws, log, writes }: RaftState): number {
  return flaws.leaderCountedBeforeDurable === true ? log.lastIndex : writes.durableIndex;
}

/** Clients do not wait for the disk of a leader if a majority without it has synced. */
export function appliesBeforeDurable({ flaws }: RaftState): boolean {
  return flaws.appliedOnlyWhenDurable !== true;
}

/** The state is saved only if the log on the disk includes it. Otherwise the node could not start after a crash. */
export function maySaveState({ flaws, applied, writes }: RaftState): boolean {
  return applied <= writes.durableIndex || flaws.stateSavedBeforeLog === true;
}

/** A leader whose disk does not respond hands over to another node. Its log can only grow. */
export function leavesStalledDisk({ flaws }: RaftState): boolean {
  return flaws.stalledDiskKept !== true;
}

/** Election timeouts become longer when they have proved too short. */
export function adaptsTimeouts({ flaws }: RaftState): boolean {
  return flaws.timeoutsFixed !== true;
}

/** The log is limited by its size, and not only by its number of entries. */
export function cutsByBytes({ flaws }: RaftState): boolean {
  return flaws.logCutByCountOnly !== true;
}

/** The log keeps the entries that follow a snapshot in transfer. Without them, the follower would need another snapshot. */
export function keepsLogForRecovery({ flaws }: RaftState): boolean {
  return flaws.logCutDuringTransfer !== true;
}

/** A follower deletes an entry that conflicts with the leader's log, and all entries after it. */
export function truncatesConflicts({ flaws }: RaftState): boolean {
  return flaws.conflictNotTruncated !== true;
}

/** Truncating a membership entry reverts the membership. */
export function rollsMembershipBack({ flaws }: RaftState): boolean {
  return flaws.membershipNotRolledBack !== true;
}

/** Do not install a snapshot that has nothing new. */
export function isSnapshotOld(raft: RaftState, snapshot: SnapshotMeta): boolean {
  return snapshot.index <= raft.commit && raft.flaws.snapshotOverwritesNewer !== true;
}

/** The leader serves a read only after a majority has confirmed its leadership since the read arrived. */
export function confirmsReads({ flaws }: RaftState): boolean {
  return flaws.readWithoutQuorum !== true;
}

/**
 * A membership change waits until the previous one and an entry of the leader's term are committed (dissertation, section 4.1,
 * and its erratum).
 */
export function allowsOneChangeOnly({ flaws }: RaftState): boolean {
  return flaws.twoChangesAtOnce !== true;
}
