import type { Acknowledgements } from "./acknowledgements.ts";
import type { DataLoss, Membership, NodeId, SnapshotMeta } from "./entry.ts";
import type { Flaws } from "./flaws.ts";
import type { Proposal, RequestId } from "./input.ts";
import type { MembershipHistory } from "./membership.ts";
import type { RaftOptions } from "./options.ts";
import type { Output, ProposalOutcome, Role } from "./output.ts";
import type { RaftLog } from "./raft-log.ts";
import type { Writes } from "./writes.ts";

/** Factor by which the state may outgrow the last snapshot before applying waits for the disk of this node. */
export const OVERDUE = 2;

/** A proposal without an outcome yet. */
export interface PendingProposal {
  readonly id: RequestId;
  readonly index: number;
  readonly term: number;
}

/** A read that waits for confirmation by the leader: one of this node, or a batch of a follower. */
export type PendingRead = { readonly id: RequestId } | { readonly from: NodeId; readonly context: string };

/** Factor of the election timeouts, and the time of the last change. */
export interface ElectionBackoff {
  readonly factor: number;
  readonly since: number;
}

/**
 * Whether a new node has caught up (dissertation, section 4.2.1). A round transfers the entries that the log had when the round
 * started. The node has caught up after a short round.
 */
export interface CatchUp {
  target: number;
  startedAt: number;
  done: boolean;
  /** The entries that the node has stored since it receives them one after the other. Null before that. */
  stored: { readonly since: number; bytes: number; advancedAt: number } | null;
}

/** Replication state of another node, as known by the leader. */
export interface Progress {
  /** Its durable log matches the leader's up to this index. */
  match: number;
  /** Index of the next entry to send. */
  next: number;
  /**
   * - `probe`: it is not known where the logs differ. One append at a time is sent.
   * - `replicate`: appends are sent without waiting for responses.
   * - `snapshot`: the entries that it needs have been compacted.
   */
  mode: "probe" | "replicate" | "snapshot";
  /** In `probe` mode: an append is waiting for its response. */
  probing: boolean;
  /** Last index of each append without a response. */
  inflight: number[];
  /** Send an append even without new entries. Its response shows whether earlier appends arrived. */
  nudge: boolean;
  /** `match` when the last heartbeat was sent. If it does not advance until the response, appends were probably lost. */
  matchAtHeartbeat: number;
  /** The last commit index sent to it. */
  sentCommit: number;
  /** Time of its last message in this term. */
  lastContactAt: number;
  /** The last heartbeat round that it has answered. */
  round: number;
  /** The snapshot that is being sent. `isLost` if its file was replaced by that of a newer one, which is not reported yet. */
  transfer: { readonly snapshot: SnapshotMeta; offset: number; sentAt: number; isLost: boolean } | null;
  /** Set while it recovers by a snapshot, until it has caught up with the log after it. */
  recovery: { advancedAt: number } | null;
  /** Time since which proposals have been slowed down for it, or null. */
  slowedSince: number | null;
  /**
   * Set for a removed member: the index of the entry that removes it, and the time until which it is informed that this entry is
   * committed.
   */
  leaving: { readonly at: number; readonly until: number } | null;
  catchUp: CatchUp;
}

/** State of a node. Only the core changes it, in place. Others read it, preferably through `statusOf`. */
export interface RaftState {
  readonly id: NodeId;
  readonly cluster: string;
  readonly options: RaftOptions;
  readonly flaws: Flaws;

  // Persistent state. `writes` tracks how much of it is durable.
  term: number;
  vote: NodeId | null;
  readonly log: RaftLog;
  readonly memberships: MembershipHistory;
  /** The newest snapshot, or the empty one at index 0. */
  snapshot: SnapshotMeta;
  readonly writes: Writes;

  /** Acknowledgements of all members. The shell stores them from time to time. */
  readonly acknowledgements: Acknowledgements;
  /** Time at which the leader next adds the acknowledgements to its heartbeats. */
  acknowledgementsDue: number;
  /** Set if this node has lost data. It then ignores all inputs. */
  dataLoss: DataLoss | null;

  role: Role;
  leader: NodeId | null;
  commit: number;
  /** Index of the last applied entry. */
  applied: number;

  // Deadlines use the core's own time, which never goes back.
  now: number;
  /** Difference between the core's time and the clock. */
  skew: number;
  random: () => number;
  /** Null before the first step. */
  electionDeadline: number | null;
  heartbeatDue: number;
  /** Time of the leader's last message. */
  leaderContactAt: number;
  electionBackoff: ElectionBackoff;
  /** Time since which the term or vote is being written; null if they are durable. */
  hardStatePendingSince: number | null;
  /** The last leader that this node has given up, until a message from it arrives. */
  suspected: { readonly leader: NodeId; readonly term: number; readonly since: number } | null;
  armedTimer: number | null;

  /** Responses to the current election, by voter. */
  readonly votes: Map<NodeId, boolean>;
  /** The current leader requested this election. */
  electedByTransfer: boolean;

  // Set on the leader only.
  readonly progress: Map<NodeId, Progress>;
  /** Index of the no-op entry that started the leader's term. */
  termStart: number;
  proposals: PendingProposal[];
  /** Proposals that wait until the log has room, and the size that may be appended now although the log is more than half full. */
  waiting: { proposals: Proposal[]; bytes: number; allowance: number; allowedAt: number };
  round: number;
  /** Target of a leadership transfer, and when it was last asked to take over. */
  transferring: { readonly to: NodeId; readonly deadline: number; askedAt: number | null } | null;

  /** Proposals from this node's last leadership. Their entries may still be committed. */
  orphanedProposals: PendingProposal[];

  reads: {
    /** Reads without a heartbeat round yet. */
    waiting: PendingRead[];
    rounds: { readonly round: number; readonly index: number; readonly reads: readonly PendingRead[] }[];
    /** Confirmed reads that wait until `applied` reaches their index. */
    confirmed: { readonly ids: readonly RequestId[]; readonly index: number }[];
    /** Reads not yet sent to the leader. */
    unsent: RequestId[];
    forwarded: { readonly context: string; readonly ids: readonly RequestId[]; sentAt: number } | null;
    /** Random value that distinguishes read contexts of this process from those of earlier ones. */
    nonce: string | null;
    sequence: number;
  };

  /** The snapshot that is being received. */
  receiving: { readonly from: NodeId; readonly snapshot: SnapshotMeta; offset: number; writing: boolean; last: boolean } | null;
  /** Index of the last requested snapshot. */
  snapshotAsked: number;
  /** Factor by which the state may outgrow the last snapshot before it waits for the disk, and the time since which it waits. */
  overdue: { readonly factor: number; since: number | null };
  /** Progress of the leader's disk at the last look, and the time since which it has not changed. */
  stall: { readonly progress: number; readonly since: number };
  /** A received snapshot that replaces the state once it is durable. */
  restoring: SnapshotMeta | null;
  wasMember: boolean;
  /** The membership that the cluster has replaced by one without this node. This node does not know the new one. */
  outdatedMembership: Membership | null;

  // Results of the current step.
  outputs: Output[];
  outcomes: ProposalOutcome[];
  reported: { role: Role; term: number; leader: NodeId | null; membership: Membership | null };
}
