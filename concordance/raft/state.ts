import { Acknowledgements } from "./acknowledgements.ts";
import { type DataLoss, findDataLoss } from "./data-loss.ts";
import type { Acknowledgement, Entry, HardState, Membership, NodeId, SnapshotMeta } from "./entry.ts";
import type { Flaws } from "./flaws.ts";
import type { Proposal, RequestId } from "./input.ts";
import { MembershipHistory } from "./membership.ts";
import { DEFAULT_OPTIONS, type RaftOptions } from "./options.ts";
import type { Output, ProposalOutcome, Role } from "./output.ts";
import type { ElectionBackoff } from "./patience.ts";
import type { Progress } from "./progress.ts";
import { RaftLog } from "./raft-log.ts";
import { Writes } from "./writes.ts";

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
  leaderHeardAt: number;
  patience: ElectionBackoff;
  /** The last leader that this node has given up, until it hears from it. */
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

/** Persistent state of a node at startup. Empty for a new node. */
export interface Restored {
  readonly hardState: HardState;
  /** For the first nodes of a cluster: index 0, term 0 and the initial membership. */
  readonly snapshot: SnapshotMeta;
  /** The last compacted entry. Never after the snapshot. */
  readonly base: { readonly index: number; readonly term: number };
  readonly entries: readonly Entry[];
  /** Applied index of the state machine's own storage, if that is ahead of the snapshot. */
  readonly applied?: number;
  /** Acknowledgements of members, possibly outdated. */
  readonly acknowledgements?: readonly Acknowledgement[];
  /** A loss of data that was noticed earlier. */
  readonly dataLoss?: DataLoss | null;
}

export const NOTHING_RESTORED: Restored = {
  hardState: { term: 0, vote: null },
  snapshot: { index: 0, term: 0, membership: [] },
  base: { index: 0, term: 0 },
  entries: [],
};

export interface RaftIdentity {
  readonly id: NodeId;
  readonly cluster: string;
  readonly options?: Partial<RaftOptions>;
  readonly flaws?: Flaws;
}

/** Creates the state of a node at startup. */
export function createRaft(identity: RaftIdentity, restored: Restored = NOTHING_RESTORED): RaftState {
  const { snapshot, hardState } = restored;
  const options = { ...DEFAULT_OPTIONS, ...identity.options };
  const log = new RaftLog(restored.base, restored.entries, options.payloadBytes);
  if (log.lastIndex < snapshot.index || restored.base.index > snapshot.index) {
    throw new Error(
      `The log of ${identity.id} covers entries ${log.baseIndex} to ${log.lastIndex}, which does not include its snapshot at ${snapshot.index}.`,
    );
  }
  const applied = restored.applied ?? snapshot.index;
  if (applied < snapshot.index || applied > log.lastIndex) {
    throw new Error(
      `The state of ${identity.id} is at entry ${applied}, outside its log, which covers entries ${snapshot.index} to ${log.lastIndex}.`,
    );
  }
  const memberships = new MembershipHistory(snapshot.index, snapshot.membership);
  for (const entry of restored.entries) {
    if (entry.kind === "membership" && entry.index > snapshot.index) memberships.append(entry.index, entry.payload);
  }
  const raft: RaftState = {
    id: identity.id,
    cluster: identity.cluster,
    options,
    flaws: identity.flaws ?? {},
    term: hardState.term,
    vote: hardState.vote,
    log,
    memberships,
    snapshot,
    writes: new Writes(log.lastIndex),
    acknowledgements: new Acknowledgements(restored.acknowledgements ?? []),
    acknowledgementsDue: Number.NEGATIVE_INFINITY,
    dataLoss: restored.dataLoss ?? null,
    role: "follower",
    leader: null,
    commit: applied,
    applied,
    now: Number.NEGATIVE_INFINITY,
    skew: 0,
    random: () => 0,
    electionDeadline: null,
    heartbeatDue: 0,
    leaderHeardAt: Number.NEGATIVE_INFINITY,
    patience: { factor: 1, since: 0 },
    suspected: null,
    armedTimer: null,
    votes: new Map(),
    electedByTransfer: false,
    progress: new Map(),
    termStart: 0,
    proposals: [],
    waiting: { proposals: [], bytes: 0, allowance: 0, allowedAt: 0 },
    round: 0,
    transferring: null,
    orphanedProposals: [],
    reads: { waiting: [], rounds: [], confirmed: [], unsent: [], forwarded: null, nonce: null, sequence: 0 },
    receiving: null,
    snapshotAsked: snapshot.index,
    overdue: { factor: OVERDUE, since: null },
    stall: { progress: 0, since: 0 },
    restoring: null,
    wasMember: false,
    outdatedMembership: null,
    outputs: [],
    outcomes: [],
    reported: { role: "follower", term: -1, leader: null, membership: null },
  };
  raft.dataLoss ??= findDataLoss(raft);
  return raft;
}
