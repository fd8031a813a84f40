// Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.

/** Author of a change, as recorded in the entry: at most 256 characters, without control characters. */
export type Actor = string;

/** Address at which other nodes reach a node: `host:port`, with an IPv6 address in brackets. */
export type Address = string;

/** Base64 (RFC 4648, section 4) with padding. */
export type Base64 = string;

/** Result of a batch. */
export interface BatchResult {
  /** Revision of the changes. If nothing was changed, the current revision of the store. */
  revision: Revision;
  /** Results of the operations, in the same order. */
  results: readonly OperationResult[];
}

/** A change of an entry. */
export interface Change {
  namespace: Namespace;
  key: Key;
  op: ChangeKind;
  /** New value. Null if the entry was deleted or has expired. */
  value: unknown;
  /** Version of the key after the change. Deletion and expiry increase it, too. */
  version: Version;
  /** Revision of the change. */
  revision: Revision;
  /** Author of the change. `concordance` if the entry expired. */
  updatedBy: Actor;
  /** Time of the change, by the time of the store. */
  updatedAt: UnixMillis;
}

/** Kind of change of an entry. */
export type ChangeKind = "set" | "delete" | "expire";

/** A page of changes. */
export interface ChangePage {
  /** Changes, in the order in which they were made. */
  changes: readonly Change[];
  /** Revision up to which the page is complete. Pass it as `since` to get the next changes. */
  revision: Revision;
  /** Cluster that the revision belongs to. Pass it with `since`. */
  clusterId: ClusterId;
}

/** Batch operation that changes nothing. If the entry does not have the given version, the whole batch fails. */
export interface CheckOperation {
  op: "check";
  namespace: Namespace;
  key: Key;
  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  cas: Version;
}

/** ID of a cluster. Chosen at random when a cluster is created or restored from a backup. */
export type ClusterId = string;

/** Adds a node to the cluster. The response is sent once the change is committed. The node may become a voter later. */
export interface ClusterJoinParams {
  /** ID of the node. */
  nodeId: NodeId;
  /** Address at which the other nodes reach it. */
  address: Address;
  /** If true, the node never votes. Otherwise it becomes a voter as soon as it has caught up. */
  learner?: boolean;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward?: boolean;
}

/** A member of the cluster, as seen by the node that answers. */
export interface ClusterMember {
  nodeId: NodeId;
  /** Address at which the other nodes reach it. */
  address: Address;
  /** True if the role is `voter`. */
  voter: boolean;
  role: MemberRole;
  /** Index up to which its log matches the leader's. Null if unknown; only the leader knows it for other nodes. */
  matchIndex: Count | null;
  /** Milliseconds since the last message from it. Null if unknown. */
  lastContactMs: Count | null;
}

/** Removes a node from the cluster. The response is sent once the change is committed. */
export interface ClusterRemoveParams {
  /** ID of the node to remove. */
  nodeId: NodeId;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward?: boolean;
}

/** Status of a node and its view of the cluster. */
export interface ClusterStatus {
  clusterId: ClusterId;
  /** ID of the node that the status describes. */
  nodeId: NodeId;
  /** Role of this node. */
  role: NodeRole;
  /** Current Raft term. Increases with every election. */
  term: Count;
  /** ID of the current leader. Null if the node knows of none. */
  leader: NodeId | null;
  /** Index of the last committed log entry. */
  commitIndex: Count;
  /** Index of the last log entry that has been applied to the state. */
  appliedIndex: Count;
  /** Revision of the node's state. */
  revision: Revision;
  /** Members of the cluster, in the order in which they joined. */
  members: readonly ClusterMember[];
  /** Reason why the node serves no entries, with the remedy. Absent if it does. */
  problem?: ErrorMessage;
  /**
   * Time by which the clock of the node's machine is ahead of the time of the store, in milliseconds. Negative if it is behind. The node
   * warns in its log from one second on.
   */
  clockDifferenceMs: number;
  /** Reason why the node rejects its current TLS files. It uses the previous ones, and would not start again. Absent if they are valid. */
  tlsProblem?: ErrorMessage;
}

/** Returns the status of the node and its cluster. With `consistency: "linearizable"`, the leader responds. */
export interface ClusterStatusParams {
  /** Consistency of the read. */
  consistency?: Consistency;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward?: boolean;
}

/** Transfers leadership to another node. The response is sent once that node is the leader. */
export interface ClusterTransferParams {
  /** ID of the new leader, which must be a voter. By default the voter with the most complete log. */
  nodeId?: NodeId;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward?: boolean;
}

/** Consistency of a read. */
export type Consistency = "local" | "linearizable";

/** Non-negative integer. */
export type Count = number;

/** Opaque pagination cursor. Pass it back unchanged, with the same namespace and prefix. */
export type Cursor = string;

/** Batch operation that deletes an entry. Succeeds if the entry does not exist. */
export interface DeleteOperation {
  op: "delete";
  namespace: Namespace;
  key: Key;
  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  cas?: Version;
}

/** Result of deleting an entry. */
export interface DeleteResult {
  /** False if the entry did not exist. */
  deleted: boolean;
  /** Version of the key after the deletion. 0 if the key was never written. */
  version: Version;
  /** Revision of the deletion. If the entry did not exist, the current revision of the store. */
  revision: Revision;
}

/** Duration in milliseconds. */
export type Duration = number;

/** Entity tags as in `"3"` or `W/"3"`, separated by commas, or `*` (RFC 9110, section 13.1). */
export type EntityTags = string;

/** An entry of the store. */
export interface Entry {
  namespace: Namespace;
  key: Key;
  /** Value of the entry: any JSON. */
  value: unknown;
  version: Version;
  /** Revision of the last change. */
  revision: Revision;
  /** Author of the last change. */
  updatedBy: Actor;
  /** Time of the last change, by the time of the store. */
  updatedAt: UnixMillis;
  /** Expiry time in Unix milliseconds. Null if the entry does not expire. */
  expiresAt: UnixMillis | null;
}

/** Namespace and key of an entry. */
export interface EntryAddress {
  namespace: Namespace;
  key: Key;
}

/** Result of reading several entries. */
export interface EntryList {
  /** Entries in the order of the requested keys. Null for each entry that does not exist. */
  items: readonly (Entry | null)[];
  /** Revision of the state that all entries were read from. */
  revision: Revision;
}

/** A page of entries, sorted by key in the order of UTF-16 code units. */
export interface EntryPage {
  /** Entries of this page. */
  items: readonly Entry[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
  /** Revision of the state that the page was read from. It contains no later changes. */
  revision: Revision;
}

/** Body of an error response over REST. */
export interface ErrorBody {
  /** The error. */
  error: RestError;
}

/**
 * Error codes of the configuration store. On `/stream`, `error.code` is the number and `error.data.code` the name; over REST,
 * `error.code` is the name. A write that fails has no effect, neither now nor later, unless the code says otherwise.
 */
export type ErrorCode = "INVALID_JSON" | "INVALID_CALL" | "METHOD_NOT_FOUND" | "INVALID_REQUEST" | "TOO_LARGE" | "UNAUTHORIZED" | "READ_ONLY" | "NOT_FOUND" | "CAS_CONFLICT" | "PRECONDITION_FAILED" | "COMPACTED" | "NOT_LEADER" | "NO_LEADER" | "PROPOSAL_TIMEOUT" | "OVERLOADED" | "CHANGE_PENDING" | "UNKNOWN_MEMBER" | "LAST_VOTER" | "TRANSFER_FAILED" | "TOO_MANY_SUBSCRIPTIONS" | "STORAGE_FAILED" | "SHUTTING_DOWN" | "INTERNAL";

/** Name and details of an error. The fields present depend on the code. */
export interface ErrorData {
  /** Name of the error code. */
  code: ErrorCode;
  /** For `CAS_CONFLICT` and `PRECONDITION_FAILED`: the current version of the entry; 0 if it does not exist. */
  currentVersion?: Version;
  /** For `CAS_CONFLICT` in a batch: zero-based index of the operation that failed. */
  operation?: Count;
  /** For `COMPACTED`: the lowest revision from which changes are available. */
  compactedTo?: Revision;
  /** For `COMPACTED`: the cluster of the node. The node has confirmed that it is not merely behind the requested revision. */
  clusterId?: ClusterId;
  /** For `NOT_LEADER`: the address of the leader. Null if there is none. */
  leader?: Address | null;
  /** For `INVALID_REQUEST` and `TOO_LARGE`: the invalid fields. */
  details?: readonly ErrorDetail[];
}

/** An invalid field of a request. */
export interface ErrorDetail {
  /** JSON Pointer (RFC 6901) to the field within the parameters. Over REST, it begins with `/body`, `/query`, `/path` or `/headers`. */
  path: string;
  /** The rule that the field violates. */
  message: string;
}

/** Human-readable error message. Never contains a stack trace, a server path or a secret. */
export type ErrorMessage = string;

/** Request for removing a node from the cluster. */
export interface FormerMember {
  /** ID of the node to remove. */
  nodeId: NodeId;
}

/** Result of the liveness probe. */
export interface Health {
  ok: true;
}

/**
 * Key of an entry within its namespace: 1 to 512 bytes of UTF-8 without control characters or unpaired surrogates. It may
 * contain `/`. `.` and `..` are invalid, because URL libraries remove them.
 */
export type Key = string;

/** Prefix of a key. Empty for all keys. At most 512 bytes. */
export type KeyPrefix = string;

/**
 * Executes several operations atomically. If one fails, none takes effect.
 *
 * The call is safe to retry if it contains a `set` or `delete` with a `cas` of 1 or more: it then takes effect at most once. A
 * `check` is not sufficient, because the batch may leave the checked entry unchanged.
 */
export interface KvBatchParams {
  /** Operations in the order of their execution. */
  operations: readonly Operation[];
  /** Name recorded as the author of the changes. */
  actor?: Actor;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward?: boolean;
}

/** Deletes an entry. Succeeds if the entry does not exist. With `cas`, the call is safe to retry: it takes effect at most once. */
export interface KvDeleteParams {
  namespace: Namespace;
  key: Key;
  /** Name recorded as the author of the change. */
  actor?: Actor;
  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  cas?: Version;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward?: boolean;
}

/** Returns an entry. Fails with `NOT_FOUND` if it does not exist. */
export interface KvGetParams {
  namespace: Namespace;
  key: Key;
  /** Consistency of the read. */
  consistency?: Consistency;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward?: boolean;
}

/** Lists the entries of a namespace. Entries of the namespaces below it are not included. */
export interface KvListParams {
  namespace: Namespace;
  /** Return only entries whose keys start with this prefix. */
  prefix?: KeyPrefix;
  /** Maximum number of entries to return. A page can contain fewer, even if more pages follow. */
  limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Consistency of the read. */
  consistency?: Consistency;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward?: boolean;
}

/** Returns several entries, all read from the same state. Missing entries are null. */
export interface KvMgetParams {
  /** Namespaces and keys of the entries to read. */
  keys: readonly EntryAddress[];
  /** Consistency of the read. */
  consistency?: Consistency;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward?: boolean;
}

/** Lists the namespaces that have entries. */
export interface KvNamespacesParams {
  /** Return only this namespace and those below it, at any depth. Omit it for the whole store. */
  namespace?: Namespace;
  /** Maximum number of namespaces to return. */
  limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Consistency of the read. */
  consistency?: Consistency;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward?: boolean;
}

/**
 * Creates or replaces an entry.
 *
 * With a `cas` of 1 or more, the call is safe to retry: it takes effect at most once, because it increases the version. With
 * `cas: 0`, a retry can take effect again if the new entry has been deleted or has expired in the meantime.
 */
export interface KvSetParams {
  namespace: Namespace;
  key: Key;
  /** Value of the entry: any JSON. */
  value: unknown;
  /** Name recorded as the author of the change. */
  actor?: Actor;
  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  cas?: Version;
  /** Expiry time in Unix milliseconds. If it is in the past, the entry expires immediately. */
  expiresAt?: UnixMillis;
  /** Time to live in milliseconds, starting when the leader accepts the write. */
  ttlMs?: Duration;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward?: boolean;
}

/** Kind of membership in the cluster. */
export type MemberRole = "voter" | "joining" | "learner";

/**
 * Path in the tree of entries: segments joined by `/`, at most 512 bytes. A segment consists of letters, digits and
 * `: . _ @ | -`; other bytes are written as `%` and two hexadecimal digits. Empty segments, `.` and `..` are invalid.
 * Namespaces are compared literally: `%2f` and `%2F` are different.
 *
 * A namespace covers itself and all namespaces below it, by whole segments: `tenant:acme` covers `tenant:acme/settings` but not
 * `tenant:acme2`.
 */
export type Namespace = string;

/** A page of namespaces, sorted by their bytes. */
export interface NamespacePage {
  /** Full names of the namespaces of this page. */
  items: readonly Namespace[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
  /** Revision of the state that the page was read from. It contains no later changes. */
  revision: Revision;
}

/** A batch of operations. They are executed in order and atomically: if one fails, none takes effect. */
export interface NewBatch {
  /** Operations in the order of their execution. */
  operations: readonly Operation[];
  /** Name recorded as the author of the changes. */
  actor?: Actor;
}

/** Request body for creating or replacing an entry. */
export interface NewEntry {
  /** Value of the entry: any JSON. */
  value: unknown;
  /** Name recorded as the author of the change. */
  actor?: Actor;
  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  cas?: Version;
  /** Expiry time in Unix milliseconds. If it is in the past, the entry expires immediately. */
  expiresAt?: UnixMillis;
  /** Time to live in milliseconds, starting when the leader accepts the write. */
  ttlMs?: Duration;
}

/** Request for adding a node to the cluster, or for changing the address of a member. */
export interface NewMember {
  /** ID of the node. */
  nodeId: NodeId;
  /** Address at which the other nodes reach it. */
  address: Address;
  /** If true, the node never votes. Otherwise it becomes a voter as soon as it has caught up. */
  learner?: boolean;
}

/** ID of a node. It belongs to the node's data folder; a node with a new data folder needs a new ID. */
export type NodeId = string;

/** Current role of a node in the Raft protocol. */
export type NodeRole = "follower" | "pre_candidate" | "candidate" | "leader";

/** Operation of a batch. */
export type Operation = SetOperation | DeleteOperation | CheckOperation;

/** Result of an operation of a batch. */
export interface OperationResult {
  /** Kind of the operation. */
  op: "set" | "delete" | "check";
  /** Version of the key after the operation. 0 if the key was never written. */
  version: Version;
  /** For `delete`: false if the entry did not exist. */
  deleted?: boolean;
}

/**
 * State that a member has acknowledged after storing it durably. A member that has less has lost data, for example because its data
 * folder was replaced by an older copy. It must stop.
 */
export interface PeerAcknowledgement {
  /** ID of the member. */
  id: NodeId;
  /** Highest term in which it has voted or answered a leader. */
  term: Count;
  /** Index of the last log entry that it has stored and that is committed. */
  index: Count;
}

/** Address at which a member can be reached now. After nodes have moved, it may differ from the one in the log. */
export interface PeerAddress {
  /** ID of the member. */
  id: NodeId;
  address: Address;
}

/** Sends log entries to a follower, starting after `prevIndex`. */
export interface PeerAppendRequest {
  /** Type of the message. */
  kind: "append_request";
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
  acknowledged?: readonly PeerAcknowledgement[];
  /** Index of the log entry before `entries`. */
  prevIndex: Count;
  /** Term of the log entry before `entries`. */
  prevTerm: Count;
  /** Log entries to append. */
  entries: readonly PeerEntry[];
  /** Index of the last committed log entry. */
  commit: Count;
}

/** Reports how far the follower's stored log matches the leader's. */
export interface PeerAppendResponse {
  /** Type of the message. */
  kind: "append_response";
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
  acknowledged?: readonly PeerAcknowledgement[];
  /** Index up to which the logs match. Null if the follower has no matching entry at `prevIndex`. */
  match: Count | null;
  /** The rejected `prevIndex`. 0 if the request was accepted. */
  rejected: Count;
  /** Index from which the leader should search for a matching entry. 0 if the request was accepted. */
  hintIndex: Count;
  /** Term of the follower's entry at `hintIndex`. 0 if the request was accepted. */
  hintTerm: Count;
}

/** Log entry with a batch of operations. */
export interface PeerCommand {
  /** Index of the entry in the log, starting at 1. */
  index: number;
  /** Term of the leader that appended the entry. */
  term: number;
  kind: "command";
  /** Encoded operations. */
  payload: string;
}

/** A log entry. */
export type PeerEntry = PeerCommand | PeerNoop | PeerMembership;

/** Heartbeat of the leader. */
export interface PeerHeartbeat {
  /** Type of the message. */
  kind: "heartbeat";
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
  acknowledged?: readonly PeerAcknowledgement[];
  /** Index of the last committed log entry that the follower is known to have. */
  commit: Count;
  /** Number of the heartbeat round. 0 if no response is expected and the message only reports `commit`. */
  round: Count;
  /** Time of the store, which decides when entries expire. The follower takes it over. */
  time: Count;
}

/** Response to a heartbeat. */
export interface PeerHeartbeatResponse {
  /** Type of the message. */
  kind: "heartbeat_response";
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
  acknowledged?: readonly PeerAcknowledgement[];
  /** The `round` of the heartbeat. */
  round: Count;
  /** Clock of the sender's machine in Unix milliseconds. Omitted while it is not trusted. */
  clock?: Count;
}

/** A member of the cluster, as recorded in the log. */
export interface PeerMember {
  id: NodeId;
  /** Address at which the other nodes reach it. */
  address: Address;
  role: MemberRole;
}

/** Log entry that changes the members of the cluster. */
export interface PeerMembership {
  /** Index of the entry in the log, starting at 1. */
  index: number;
  /** Term of the leader that appended the entry. */
  term: number;
  kind: "membership";
  /** Members from this entry on. */
  payload: readonly PeerMember[];
}

/** Message between two nodes on `/raft`. */
export type PeerMessage = PeerVoteRequest | PeerVoteResponse | PeerAppendRequest | PeerAppendResponse | PeerHeartbeat | PeerHeartbeatResponse | PeerSnapshotChunk | PeerSnapshotResponse | PeerTimeoutNow | PeerReadRequest | PeerReadResponse;

/** Empty log entry. A new leader appends it to commit the entries of earlier terms. */
export interface PeerNoop {
  /** Index of the entry in the log, starting at 1. */
  index: number;
  /** Term of the leader that appended the entry. */
  term: number;
  kind: "noop";
  /** Always null. */
  payload: null;
}

/** Correlation ID of a `read_request`. */
export type PeerReadContext = string;

/** Asks the leader for the log index that the sender must have applied before it can serve its pending linearizable reads. */
export interface PeerReadRequest {
  /** Type of the message. */
  kind: "read_request";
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
  acknowledged?: readonly PeerAcknowledgement[];
  /** Correlation ID, echoed in the response. */
  context: PeerReadContext;
}

/** Response to a `read_request`. */
export interface PeerReadResponse {
  /** Type of the message. */
  kind: "read_response";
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
  acknowledged?: readonly PeerAcknowledgement[];
  /** Correlation ID of the request. */
  context: PeerReadContext;
  /** Log index that must be applied before the reads are served. Null if the responding node is not the leader. */
  index: Count | null;
  /** Time of the store, by which the follower's reads omit expired entries. */
  time: Count;
}

/** Metadata of a snapshot. It replaces the log up to and including `index`. */
export interface PeerSnapshot {
  /** Index of the last log entry in the snapshot. */
  index: Count;
  /** Term of the last log entry in the snapshot. */
  term: Count;
  /** Members of the cluster at that entry. */
  membership: readonly PeerMember[];
}

/** A chunk of a snapshot. */
export interface PeerSnapshotChunk {
  /** Type of the message. */
  kind: "snapshot_chunk";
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
  acknowledged?: readonly PeerAcknowledgement[];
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
export interface PeerSnapshotResponse {
  /** Type of the message. */
  kind: "snapshot_response";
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
  acknowledged?: readonly PeerAcknowledgement[];
  /** The `index` of the snapshot. */
  index: Count;
  /** Position of the requested chunk in the snapshot file, in bytes. */
  offset: Count;
}

/** Asks the receiver to start an election immediately. Used to transfer leadership. */
export interface PeerTimeoutNow {
  /** Type of the message. */
  kind: "timeout_now";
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
  acknowledged?: readonly PeerAcknowledgement[];
}

/** Requests a vote. A pre-vote only asks whether the vote would be granted, and changes nothing. */
export interface PeerVoteRequest {
  /** Type of the message. */
  kind: "vote_request";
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
  acknowledged?: readonly PeerAcknowledgement[];
  /** Addresses of the sender and of other members, as known by the sender. */
  addresses?: readonly PeerAddress[];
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
export interface PeerVoteResponse {
  /** Type of the message. */
  kind: "vote_response";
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
  acknowledged?: readonly PeerAcknowledgement[];
  /** Addresses of the sender and of other members, as known by the sender. */
  addresses?: readonly PeerAddress[];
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

/** Result of the readiness probe. */
export interface Readiness {
  /** True if the node can serve requests. */
  ok: boolean;
}

/** An error over REST. */
export interface RestError {
  /** Name of the error code. */
  code: ErrorCode;
  /** For `CAS_CONFLICT` and `PRECONDITION_FAILED`: the current version of the entry; 0 if it does not exist. */
  currentVersion?: Version;
  /** For `CAS_CONFLICT` in a batch: zero-based index of the operation that failed. */
  operation?: Count;
  /** For `COMPACTED`: the lowest revision from which changes are available. */
  compactedTo?: Revision;
  /** For `COMPACTED`: the cluster of the node. The node has confirmed that it is not merely behind the requested revision. */
  clusterId?: ClusterId;
  /** For `NOT_LEADER`: the address of the leader. Null if there is none. */
  leader?: Address | null;
  /** For `INVALID_REQUEST` and `TOO_LARGE`: the invalid fields. */
  details?: readonly ErrorDetail[];
  /** Human-readable error message. */
  message: ErrorMessage;
}

/**
 * Revision of the store. Increases with every batch of changes; all changes of a batch have the same revision. A revision belongs to one
 * cluster. If it is used after a backup was restored, the call fails with `COMPACTED`.
 */
export type Revision = number;

/** Batch operation that creates or replaces an entry. */
export interface SetOperation {
  op: "set";
  namespace: Namespace;
  key: Key;
  /** Value of the entry: any JSON. */
  value: unknown;
  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  cas?: Version;
  /** Expiry time in Unix milliseconds. If it is in the past, the entry expires immediately. */
  expiresAt?: UnixMillis;
  /** Time to live in milliseconds, starting when the leader accepts the write. */
  ttlMs?: Duration;
}

/** JSON-RPC response. It contains either `result` or `error`. */
export interface StreamAnswer {
  jsonrpc: "2.0";
  /** The `id` of the request. Null if the request could not be identified. */
  id: StreamCallId;
  /** Result of a successful call. Its type depends on the method. */
  result?: unknown;
  /** Error of a failed call. */
  error?: StreamError;
}

/** JSON-RPC request. */
export interface StreamCall {
  jsonrpc: "2.0";
  /** Request ID, echoed in the response. Without it, no response is sent. */
  id?: StreamCallId;
  /** Name of the method. */
  method: string;
  /** Parameters by name. None by default. */
  params?: Record<string, unknown>;
}

/** Request ID chosen by the client. */
export type StreamCallId = StreamCallName | number | null;

/** Request ID as a string. */
export type StreamCallName = string;

/** JSON-RPC error. */
export interface StreamError {
  /** Number of the error code. `data.code` contains its name. */
  code: number;
  message: ErrorMessage;
  /** Name of the error code, and its details. */
  data: ErrorData;
}

/** JSON-RPC notification from the server: `watch/change` or `watch/progress`. */
export interface StreamNotification {
  jsonrpc: "2.0";
  /** Name of the notification. */
  method: string;
  /** Parameters by name. Their type depends on the notification. */
  params: Record<string, unknown>;
}

/** Result of subscribing to a namespace. */
export interface Subscribed {
  /** Changes with higher revisions will be sent. With `sinceRevision`, the changes up to this revision are sent first. */
  revision: Revision;
  /** Cluster that the revision belongs to. Pass it with `sinceRevision`. */
  clusterId: ClusterId;
}

/** Request for transferring leadership. */
export interface Successor {
  /** ID of the new leader, which must be a voter. By default the voter with the most complete log. */
  nodeId?: NodeId;
}

/** Unix time in milliseconds. */
export type UnixMillis = number;

/** Result of ending a subscription. */
export interface Unsubscribed {
  /** False if there was no subscription to the namespace. */
  unsubscribed: boolean;
}

/**
 * Number of writes to a key, including deletion and expiry. As `cas`: the version that the entry must have; 0 means that the
 * entry must not exist.
 */
export type Version = number;

/** Reports a change in a subscribed namespace. */
export interface WatchChange {
  /** Namespace of the subscription that the change is sent for. */
  subscription: Namespace;
  namespace: Namespace;
  key: Key;
  op: ChangeKind;
  /** New value. Null if the entry was deleted or has expired. */
  value: unknown;
  /** Version of the key after the change. Deletion and expiry increase it, too. */
  version: Version;
  /** Revision of the change. */
  revision: Revision;
  /** Author of the change. `concordance` if the entry expired. */
  updatedBy: Actor;
  /** Time of the change, by the time of the store. */
  updatedAt: UnixMillis;
}

/**
 * Reports the revision up to which all changes of a subscription have been sent. It is sent after `watchProgress` without a
 * change, and before old changes are discarded, so that the revision known to a client does not become too old to resume from.
 */
export interface WatchProgress {
  /** Namespace of the subscription. */
  namespace: Namespace;
  /** Pass it as `sinceRevision` when subscribing again after a lost connection. */
  revision: Revision;
}

/**
 * Subscribes to the changes in a namespace and the namespaces below it. After the response, each change is sent exactly once,
 * in order, as `watch/change`: with `sinceRevision`, first those after that revision, then new ones.
 *
 * A connection has one subscription per namespace; subscribing again restarts it. A change covered by several subscriptions is
 * sent once for each. Subscriptions end with their connection.
 */
export interface WatchSubscribeParams {
  /** Namespace to watch, including the namespaces below it. */
  namespace: Namespace;
  /** Revision of the last change that the client knows. Fails with `COMPACTED` if later changes are no longer available. */
  sinceRevision?: Revision;
  /** Cluster that `sinceRevision` comes from. If the node belongs to another cluster, the call fails with `COMPACTED`. */
  clusterId?: ClusterId;
}

/** Ends the subscription to a namespace. Changes may still arrive before the response, but not after it. */
export interface WatchUnsubscribeParams {
  /** Namespace of the subscription. */
  namespace: Namespace;
}
