/** Permanent ID of a node. Never reuse it for another data directory. */
export type NodeId = string;

/**
 * Role of a member.
 *
 * - `voter`: counts for elections and commitment.
 * - `joining`: receives the log without a vote. The leader promotes it once it has caught up.
 * - `learner`: receives the log without a vote, permanently.
 */
export type MemberRole = "voter" | "joining" | "learner";

export interface Member {
  readonly id: NodeId;
  /** Address for peers. The core stores it, and rejects new members with an address of another one. */
  readonly address: string;
  readonly role: MemberRole;
}

/** Members of the cluster, in the order in which they joined. */
export type Membership = readonly Member[];

/** An entry of the replicated log. All kinds have the same object shape, which keeps access fast. */
export type Entry =
  /** Appended by a new leader to commit the entries of earlier terms. */
  | { readonly index: number; readonly term: number; readonly kind: "noop"; readonly payload: null }
  /** A client's proposal. The core does not interpret it. */
  | { readonly index: number; readonly term: number; readonly kind: "command"; readonly payload: unknown }
  /** The complete new membership. It takes effect as soon as it is appended. */
  | { readonly index: number; readonly term: number; readonly kind: "membership"; readonly payload: Membership };

/** Persistent state of a node besides its log. */
export interface HardState {
  readonly term: number;
  /** The candidate that it voted for in that term. */
  readonly vote: NodeId | null;
}

/**
 * State that a member has acknowledged after storing it durably. It never has less, unless its data folder was replaced by an older
 * copy.
 */
export interface Acknowledgement {
  readonly id: NodeId;
  /** Highest term in which it has voted or answered a leader. */
  readonly term: number;
  /** Index of the last entry that it has stored and that is committed. */
  readonly index: number;
}

/** The state that a node had acknowledged, and what is left of it. */
export interface DataLoss {
  readonly acknowledged: Omit<Acknowledgement, "id">;
  readonly found: Omit<Acknowledgement, "id">;
}

/** Position and membership of a snapshot, which replaces the log up to and including `index`. */
export interface SnapshotMeta {
  readonly index: number;
  readonly term: number;
  readonly membership: Membership;
}
