import { Acknowledgements } from "./acknowledgements.ts";
import { findDataLoss } from "./data-loss.ts";
import type { Acknowledgement, DataLoss, Entry, HardState, NodeId, SnapshotMeta } from "./entry.ts";
import type { Flaws } from "./flaws.ts";
import { MembershipHistory } from "./membership.ts";
import { DEFAULT_OPTIONS, type RaftOptions } from "./options.ts";
import { RaftLog } from "./raft-log.ts";
import { OVERDUE, type RaftState } from "./state.ts";
import { Writes } from "./writes.ts";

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
    leaderContactAt: Number.NEGATIVE_INFINITY,
    electionBackoff: { factor: 1, since: 0 },
    hardStatePendingSince: null,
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
