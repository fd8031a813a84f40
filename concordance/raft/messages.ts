import type { Acknowledgement, Entry, NodeId, SnapshotMeta } from "./entry.ts";

/** Fields common to all messages. */
export interface Envelope {
  /** Messages from another cluster are rejected. */
  readonly cluster: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The sender's term. In a pre-vote request, the term that the candidate would start. */
  readonly term: number;
  /** Acknowledgements of members, as known by the sender. Added by `send`. */
  readonly acknowledged?: readonly Acknowledgement[];
}

export interface VoteRequest extends Envelope {
  readonly kind: "vote_request";
  /** True for a pre-vote, which asks whether a vote would be granted and changes nothing. */
  readonly pre: boolean;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The current leader asked the candidate to take over. Voters then ignore that they are still in contact with a leader. */
  readonly transfer: boolean;
}

export interface VoteResponse extends Envelope {
  readonly kind: "vote_response";
  readonly pre: boolean;
  readonly granted: boolean;
  /** Time of the store, and whether the voter only knows the clock of its machine. Handled by the shells like `time` of a heartbeat. */
  readonly time?: number;
  readonly isTimeGuessed?: boolean;
  /** Clock of the sender's machine, if it is trusted. Handled by the shells. */
  readonly clock?: number;
}

export interface AppendRequest extends Envelope {
  readonly kind: "append_request";
  readonly prevIndex: number;
  readonly prevTerm: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
}

export interface AppendResponse extends Envelope {
  readonly kind: "append_response";
  /** The follower's durable log matches the leader's up to this index. Null if the append was rejected. */
  readonly match: number | null;
  /** The rejected `prevIndex`. The hint indicates where the logs may still match. */
  readonly rejected: number;
  readonly hintIndex: number;
  readonly hintTerm: number;
}

export interface Heartbeat extends Envelope {
  readonly kind: "heartbeat";
  /** Commit index, limited to the entries that this follower is known to have. */
  readonly commit: number;
  /**
   * Number of the heartbeat round within the term. A response confirms all rounds up to its own. `NO_ROUND` requests no response.
   */
  readonly round: number;
  /** Time of the store. Filled in by the sender's shell and read by the receiver's shell. */
  readonly time?: number;
}

/** Round of a heartbeat that only announces the commit index. */
export const NO_ROUND = 0;

export interface HeartbeatResponse extends Envelope {
  readonly kind: "heartbeat_response";
  readonly round: number;
  /** Clock of the sender's machine, if it is trusted. Handled by the shells. */
  readonly clock?: number;
}

export interface SnapshotChunk extends Envelope {
  readonly kind: "snapshot_chunk";
  readonly snapshot: SnapshotMeta;
  readonly offset: number;
  /** Filled in by the sender's shell and read by the receiver's shell. */
  readonly data: unknown;
  readonly done: boolean;
}

/** Requests the chunk at `offset`. An `append_response` reports that the snapshot is installed. */
export interface SnapshotResponse extends Envelope {
  readonly kind: "snapshot_response";
  readonly index: number;
  readonly offset: number;
}

/** Asks the receiver to start an election at once. */
export interface TimeoutNow extends Envelope {
  readonly kind: "timeout_now";
}

/** A follower asks which index it must have applied to serve its pending reads. */
export interface ReadRequest extends Envelope {
  readonly kind: "read_request";
  readonly context: string;
}

export interface ReadResponse extends Envelope {
  readonly kind: "read_response";
  readonly context: string;
  /** Null if the receiver of the request is not the leader. */
  readonly index: number | null;
  /** Time of the store. Handled by the shells. */
  readonly time?: number;
}

export type Message =
  | VoteRequest
  | VoteResponse
  | AppendRequest
  | AppendResponse
  | Heartbeat
  | HeartbeatResponse
  | SnapshotChunk
  | SnapshotResponse
  | TimeoutNow
  | ReadRequest
  | ReadResponse;

/** A message without its envelope, which is added on sending. */
export type MessageBody = Message extends infer M ? (M extends Message ? Omit<M, keyof Envelope> : never) : never;

/** Whether a message belongs to an election. Nodes that cannot find each other only send these. */
export function isElection<M extends Pick<Message, "kind">>(message: M): message is Extract<M, { kind: "vote_request" | "vote_response" }> {
  return message.kind === "vote_request" || message.kind === "vote_response";
}
