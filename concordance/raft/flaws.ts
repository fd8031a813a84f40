/**
 * Deliberate bugs, used one at a time to prove that the simulator finds them. Only the simulator and tests enable them.
 * `rules.ts` has the rule that each of them breaks.
 */
export interface Flaws {
  /** A restarted node forgets its vote. */
  readonly voteNotPersisted?: boolean;
  /** Replicas of an entry from an earlier term are counted (figure 8 of the paper). */
  readonly oldTermCommitted?: boolean;
  /** Entries that conflict with the leader's log are kept. */
  readonly conflictNotTruncated?: boolean;
  /** A delayed snapshot overwrites a newer state. */
  readonly snapshotOverwritesNewer?: boolean;
  /** The leader serves reads without confirming its leadership. */
  readonly readWithoutQuorum?: boolean;
  readonly twoChangesAtOnce?: boolean;
  /** Votes and pre-votes are granted without comparing logs. */
  readonly logNotComparedForVote?: boolean;
  readonly acknowledgedBeforeDurable?: boolean;
  /** Replicas on members without a vote are counted. */
  readonly learnersCounted?: boolean;
  /** The leader counts its own log before it is durable. */
  readonly leaderCountedBeforeDurable?: boolean;
  /** A membership stays in effect after its entry was truncated. */
  readonly membershipNotRolledBack?: boolean;
  /** A node whose data folder was replaced by an older copy continues as if it had everything. */
  readonly dataLossIgnored?: boolean;
  /** A removed node adds itself again when it is restarted. */
  readonly removedNodeRejoins?: boolean;
  /** Adding a member again does not change its address. */
  readonly addressNotCorrected?: boolean;
  /** A new member may have the address of another one. */
  readonly addressTakenTwice?: boolean;
  /** Nodes only look for each other at the addresses in the log. */
  readonly addressesNotLearned?: boolean;
  /** Committed entries are applied only once they are durable on the node itself. */
  readonly appliedOnlyWhenDurable?: boolean;
  /** Snapshots are taken of a state that is ahead of the durable log. */
  readonly stateSavedBeforeLog?: boolean;
  /** A leader whose disk does not respond keeps leading. */
  readonly stalledDiskKept?: boolean;
  /** Election timeouts stay short on a busy machine. */
  readonly timeoutsFixed?: boolean;
  /** The size of entries is ignored. */
  readonly logCutByCountOnly?: boolean;
  /** The log is compacted beyond a snapshot that is being sent. */
  readonly logCutDuringTransfer?: boolean;
}

export type Flaw = keyof Flaws;

export const FLAWS: readonly Flaw[] = [
  "voteNotPersisted",
  "oldTermCommitted",
  "conflictNotTruncated",
  "snapshotOverwritesNewer",
  "readWithoutQuorum",
  "twoChangesAtOnce",
  "logNotComparedForVote",
  "acknowledgedBeforeDurable",
  "learnersCounted",
  "leaderCountedBeforeDurable",
  "membershipNotRolledBack",
  "dataLossIgnored",
  "removedNodeRejoins",
  "addressNotCorrected",
  "addressTakenTwice",
  "addressesNotLearned",
  "appliedOnlyWhenDurable",
  "stateSavedBeforeLog",
  "stalledDiskKept",
  "timeoutsFixed",
  "logCutByCountOnly",
  "logCutDuringTransfer",
];
