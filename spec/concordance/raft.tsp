using Protocol;

namespace Concordance;

/** A member of the cluster, as recorded in the log. */
model PeerMember {
  id: NodeId;

  /** Address at which the other nodes reach it. */
  address: Address;

  role: MemberRole;
}

/** Position of a log entry. */
model PeerEntryPlace {
  /** Index of the entry in the log, starting at 1. */
  @minValue(1)
  @maxValue(9007199254740991)
  index: safeint;

  /** Term of the leader that appended the entry. */
  @minValue(1)
  @maxValue(9007199254740991)
  term: safeint;
}

/** Empty log entry. A new leader appends it to commit the entries of earlier terms. */
model PeerNoop {
  ...PeerEntryPlace;
  kind: "noop";

  /** Always null. */
  payload: null;
}

/** Log entry with a batch of operations. */
model PeerCommand {
  ...PeerEntryPlace;
  kind: "command";

  /** Encoded operations. */
  payload: string;
}

/** Log entry that changes the members of the cluster. */
model PeerMembership {
  ...PeerEntryPlace;
  kind: "membership";

  /** Members from this entry on. */
  payload: PeerMember[];
}

/** A log entry. */
union PeerEntry {
  PeerCommand,
  PeerNoop,
  PeerMembership,
}

/** Metadata of a snapshot. It replaces the log up to and including `index`. */
model PeerSnapshot {
  /** Index of the last log entry in the snapshot. */
  index: Count;

  /** Term of the last log entry in the snapshot. */
  term: Count;

  /** Members of the cluster at that entry. */
  membership: PeerMember[];
}

/**
 * State that a member has acknowledged after storing it durably. A member that has less has lost data, for example because its data
 * folder was replaced by an older copy. It must stop.
 */
model PeerAcknowledgement {
  /** ID of the member. */
  id: NodeId;

  /** Highest term in which it has voted or answered a leader. */
  term: Count;

  /** Index of the last log entry that it has stored and that is committed. */
  index: Count;
}

/** Address at which a member can be reached now. After nodes have moved, it may differ from the one in the log. */
model PeerAddress {
  /** ID of the member. */
  id: NodeId;

  address: Address;
}

/** Fields common to all Raft messages. */
model PeerEnvelope<Kind extends string> {
  /** Type of the message. */
  kind: Kind;

  /** Cluster of the sender. Messages from another cluster are rejected. */
  cluster: ClusterId;

  /** ID of the sender. */
  from: NodeId;

  /** ID of the receiver. */
  to: NodeId;

  /** Current term of the sender. In a pre-vote: the term that the candidate would start. */
  term: Count;

  /**
   * Acknowledgements of members, as known by the sender. Sent with elections, with the first append request to a node, and
   * regularly with heartbeats.
   */
  acknowledged?: PeerAcknowledgement[];
}

/** Fields of the messages of elections. Nodes that have moved learn each other's addresses from them. */
model PeerAddresses {
  /** Addresses of the sender and of other members, as known by the sender. */
  addresses?: PeerAddress[];
}

/** Requests a vote. A pre-vote only asks whether the vote would be granted, and changes nothing. */
model PeerVoteRequest {
  ...PeerEnvelope<"vote_request">;
  ...PeerAddresses;

  /** True for a pre-vote. */
  pre: boolean;

  /** Index of the last entry in the candidate's log. */
  lastIndex: Count;

  /** Term of the last entry in the candidate's log. */
  lastTerm: Count;

  /** True if the leader asked the candidate to take over. */
  transfer: boolean;
}

/** Grants or denies a vote. */
model PeerVoteResponse {
  ...PeerEnvelope<"vote_response">;
  ...PeerAddresses;

  /** True for a pre-vote. */
  pre: boolean;

  /** True if the vote is granted. */
  granted: boolean;

  /** Time of the store on the voter, for a candidate that does not know it. */
  time: Count;

  /** True if `time` is only the clock of the voter's machine. */
  isTimeGuessed: boolean;

  /** Clock of the sender's machine in Unix milliseconds. Omitted while it is not trusted. */
  clock?: Count;
}

/** Sends log entries to a follower, starting after `prevIndex`. */
model PeerAppendRequest {
  ...PeerEnvelope<"append_request">;

  /** Index of the log entry before `entries`. */
  prevIndex: Count;

  /** Term of the log entry before `entries`. */
  prevTerm: Count;

  /** Log entries to append. */
  @maxItems(100)
  entries: PeerEntry[];

  /** Index of the last committed log entry. */
  commit: Count;
}

/** Reports how far the follower's stored log matches the leader's. */
model PeerAppendResponse {
  ...PeerEnvelope<"append_response">;

  /** Index up to which the logs match. Null if the follower has no matching entry at `prevIndex`. */
  match: Count | null;

  /** The rejected `prevIndex`. 0 if the request was accepted. */
  rejected: Count;

  /** Index from which the leader should search for a matching entry. 0 if the request was accepted. */
  hintIndex: Count;

  /** Term of the follower's entry at `hintIndex`. 0 if the request was accepted. */
  hintTerm: Count;
}

/** Heartbeat of the leader. */
model PeerHeartbeat {
  ...PeerEnvelope<"heartbeat">;

  /** Index of the last committed log entry that the follower is known to have. */
  commit: Count;

  /** Number of the heartbeat round. 0 if no response is expected and the message only reports `commit`. */
  round: Count;

  /** Time of the store, which decides when entries expire. The follower takes it over. */
  time: Count;
}

/** Response to a heartbeat. */
model PeerHeartbeatResponse {
  ...PeerEnvelope<"heartbeat_response">;

  /** The `round` of the heartbeat. */
  round: Count;

  /** Clock of the sender's machine in Unix milliseconds. Omitted while it is not trusted. */
  clock?: Count;
}

/** A chunk of a snapshot. */
model PeerSnapshotChunk {
  ...PeerEnvelope<"snapshot_chunk">;

  /** Metadata of the snapshot. */
  snapshot: PeerSnapshot;

  /** Position of the chunk in the snapshot file, in bytes. */
  offset: Count;

  /** Bytes of the chunk. */
  data: Base64;

  /** True for the last chunk. */
  done: boolean;
}

/** Requests the snapshot chunk at `offset`. */
model PeerSnapshotResponse {
  ...PeerEnvelope<"snapshot_response">;

  /** The `index` of the snapshot. */
  index: Count;

  /** Position of the requested chunk in the snapshot file, in bytes. */
  offset: Count;
}

/** Asks the receiver to start an election immediately. Used to transfer leadership. */
model PeerTimeoutNow {
  ...PeerEnvelope<"timeout_now">;
}

/** Asks the leader for the log index that the sender must have applied before it can serve its pending linearizable reads. */
model PeerReadRequest {
  ...PeerEnvelope<"read_request">;

  /** Correlation ID, echoed in the response. */
  context: PeerReadContext;
}

/** Response to a `read_request`. */
model PeerReadResponse {
  ...PeerEnvelope<"read_response">;

  /** Correlation ID of the request. */
  context: PeerReadContext;

  /** Log index that must be applied before the reads are served. Null if the responding node is not the leader. */
  index: Count | null;

  /** Time of the store, by which the follower's reads omit expired entries. */
  time: Count;
}

/** Correlation ID of a `read_request`. */
@minLength(1)
@maxLength(256)
scalar PeerReadContext extends string;

/** Message between two nodes on `/raft`. */
@published
union PeerMessage {
  PeerVoteRequest,
  PeerVoteResponse,
  PeerAppendRequest,
  PeerAppendResponse,
  PeerHeartbeat,
  PeerHeartbeatResponse,
  PeerSnapshotChunk,
  PeerSnapshotResponse,
  PeerTimeoutNow,
  PeerReadRequest,
  PeerReadResponse,
}
