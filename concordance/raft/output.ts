import type { DataLoss, Entry, HardState, Membership, NodeId, SnapshotMeta } from "./entry.ts";
import type { RequestId } from "./input.ts";
import type { Message, SnapshotChunk } from "./messages.ts";

export type Role = "follower" | "pre_candidate" | "candidate" | "leader";

export type RejectionReason =
  | "not_leader"
  /** A leadership transfer is in progress. */
  | "transferring"
  /** Too many proposals wait for room in the log. */
  | "overloaded"
  /** The leader has not yet committed an entry of its own term. */
  | "term_not_committed"
  /** The previous membership change is not committed yet. */
  | "change_pending"
  | "not_caught_up"
  | "unknown_member"
  /** A new node has the address of a member. */
  | "address_in_use"
  | "already_voter"
  | "last_voter";

/** Result of a proposal or membership change. */
export type ProposalOutcome =
  /** Committed, and contained in the preceding `apply` output. */
  | { readonly id: RequestId; readonly result: "committed"; readonly index: number }
  /** Rejected before it was appended. */
  | { readonly id: RequestId; readonly result: "refused"; readonly reason: RejectionReason; readonly leader: NodeId | null }
  /** Another entry was committed at its index. It never takes effect. */
  | { readonly id: RequestId; readonly result: "superseded" }
  /** A snapshot replaced the log at its index, so this node does not know the result. */
  | { readonly id: RequestId; readonly result: "unknown" };

/** One atomic write to the disk. Writes take effect in the order of their IDs, and the fields of a write in the order given here. */
export interface Persist {
  readonly kind: "persist";
  readonly id: number;
  readonly hardState: HardState | null;
  /** If set, the received snapshot becomes the node's snapshot. The complete log is deleted and continues after it. */
  readonly snapshot: SnapshotMeta | null;
  /** Entries from this index on are deleted. */
  readonly truncateFrom: number | null;
  readonly entries: readonly Entry[];
}

/** Action requested by the core. The shell performs actions in their order. */
export type Output =
  | { readonly kind: "send"; readonly message: Message }
  | Persist
  /** Apply these committed entries. They follow each other without a gap. */
  | { readonly kind: "apply"; readonly entries: readonly Entry[] }
  /** Replace the state by the received snapshot. */
  | { readonly kind: "restore"; readonly snapshot: SnapshotMeta }
  | { readonly kind: "proposals"; readonly outcomes: readonly ProposalOutcome[] }
  /** Serve these reads from the current state. */
  | { readonly kind: "reads_ready"; readonly ids: readonly RequestId[]; readonly index: number }
  /** These reads could not be confirmed. Retrying is safe. */
  | { readonly kind: "reads_failed"; readonly ids: readonly RequestId[] }
  | { readonly kind: "status"; readonly role: Role; readonly term: number; readonly leader: NodeId | null }
  /** The membership has changed. Connect to its members. */
  | { readonly kind: "membership"; readonly index: number; readonly membership: Membership }
  /** This node was removed from the cluster and may be stopped. */
  | { readonly kind: "removed" }
  /**
   * This node has lost data that it had acknowledged, and must not take part any more. Store that, so that it remains so after a
   * restart. Every later step only repeats this output.
   */
  | { readonly kind: "data_lost"; readonly loss: DataLoss }
  | { readonly kind: "transfer"; readonly to: NodeId | null; readonly result: "done" | "timed_out" | "refused" }
  /** Take a snapshot of the current state, which is exactly at this index. Answer with `snapshot_taken`. */
  | { readonly kind: "snapshot_needed"; readonly snapshot: SnapshotMeta }
  /** Read the chunk at the message's offset, fill in `data` and `done`, and send the message. */
  | { readonly kind: "send_snapshot_chunk"; readonly message: Omit<SnapshotChunk, "data" | "done"> }
  /** Write a chunk and answer with `snapshot_chunk_written`. A chunk at offset 0 starts a new file. */
  | {
      readonly kind: "write_snapshot_chunk";
      readonly snapshot: SnapshotMeta;
      readonly offset: number;
      readonly data: unknown;
      readonly done: boolean;
    }
  /** Delete the entries up to this index and keep the index and its term. Must be done in order with `persist`. */
  | { readonly kind: "compact"; readonly index: number; readonly term: number }
  /** A message for another node or cluster was rejected. */
  | { readonly kind: "refused"; readonly message: Message; readonly reason: "other_cluster" | "other_node" }
  /** Send a `tick` at this time. Replaces the previous timer. */
  | { readonly kind: "timer"; readonly at: number };
