// Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.

import type { ByteStream } from "../runtime/operation-types.ts";
import type { WithDefaults } from "../runtime/handler-types.ts";

import type {
  StoredChangePage,
  StoredEntry,
  StoredEntryPage,
} from "./stored-types.ts";

import type {
  Actor,
  BatchResult,
  ClusterId,
  ClusterStatus,
  Consistency,
  Cursor,
  DeleteResult,
  EntityTags,
  FormerMember,
  Health,
  Key,
  KeyPrefix,
  Namespace,
  NamespacePage,
  NewBatch,
  NewEntry,
  NewMember,
  Readiness,
  Revision,
  Successor,
  Version,
} from "./types.ts";

export interface KvListInput {
  namespace: Namespace;
  /** Return only entries whose keys start with this prefix. */
  prefix: KeyPrefix;
  /** Maximum number of entries to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Consistency of the read. */
  consistency: Consistency;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward: boolean;
}

export type KvListResult = { status: 200; body: StoredEntryPage };

export interface KvGetInput {
  namespace: Namespace;
  key: Key;
  /**
   * `ETag`s of which the entry must have one, or `*` if it must exist. Otherwise fails with `PRECONDITION_FAILED`. A weak tag never
   * matches.
   */
  ifMatch?: EntityTags;
  /**
   * `ETag`s of which the entry must have none, or `*` if it must not exist. Otherwise a write fails with `PRECONDITION_FAILED`, and a
   * read returns 304.
   */
  ifNoneMatch?: EntityTags;
  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  cas?: Version;
  /** Consistency of the read. */
  consistency: Consistency;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward: boolean;
}

export type KvGetResult = { status: 200; body: StoredEntry; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface KvSetInput {
  namespace: Namespace;
  key: Key;
  /**
   * `ETag`s of which the entry must have one, or `*` if it must exist. Otherwise fails with `PRECONDITION_FAILED`. A weak tag never
   * matches.
   */
  ifMatch?: EntityTags;
  /**
   * `ETag`s of which the entry must have none, or `*` if it must not exist. Otherwise a write fails with `PRECONDITION_FAILED`, and a
   * read returns 304.
   */
  ifNoneMatch?: EntityTags;
  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  cas?: Version;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward: boolean;
  body: WithDefaults<NewEntry, "actor">;
}

export type KvSetResult = { status: 200; body: StoredEntry; headers: { etag: string } };

export interface KvDeleteInput {
  namespace: Namespace;
  key: Key;
  /** Name recorded as the author of the change. */
  actor: Actor;
  /**
   * `ETag`s of which the entry must have one, or `*` if it must exist. Otherwise fails with `PRECONDITION_FAILED`. A weak tag never
   * matches.
   */
  ifMatch?: EntityTags;
  /**
   * `ETag`s of which the entry must have none, or `*` if it must not exist. Otherwise a write fails with `PRECONDITION_FAILED`, and a
   * read returns 304.
   */
  ifNoneMatch?: EntityTags;
  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  cas?: Version;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward: boolean;
}

export type KvDeleteResult = { status: 200; body: DeleteResult };

export interface BatchApplyInput {
  /** Always fails with `PRECONDITION_FAILED`, because a batch has no `ETag`. Use the `cas` of its operations instead. */
  ifMatch?: EntityTags;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward: boolean;
  body: WithDefaults<NewBatch, "actor">;
}

export type BatchApplyResult = { status: 200; body: BatchResult };

export interface NamespacesListInput {
  /** Return only this namespace and those below it, at any depth. Omit it for the whole store. */
  namespace?: Namespace;
  /** Maximum number of namespaces to return. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Consistency of the read. */
  consistency: Consistency;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward: boolean;
}

export type NamespacesListResult = { status: 200; body: NamespacePage };

export interface ChangesListInput {
  /** Return only changes in this namespace and the namespaces below it. */
  namespace: Namespace;
  /** Return only changes with higher revisions. Fails with `COMPACTED` if they are no longer available. */
  since: Revision;
  /** Cluster that `since` comes from. If this node belongs to another cluster, the request fails with `COMPACTED`. */
  clusterId?: ClusterId;
  /** Maximum number of changes to return. Exceeded if necessary to keep the changes of a batch together. */
  limit: number;
  /** Maximum time to wait for a change, in milliseconds. If it expires, the response contains no changes. */
  waitMs: number;
}

export type ChangesListResult = { status: 200; body: StoredChangePage };

export interface ClusterStatusInput {
  /** Consistency of the read. */
  consistency: Consistency;
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward: boolean;
}

export type ClusterStatusResult = { status: 200; body: ClusterStatus };

export interface ClusterJoinInput {
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward: boolean;
  body: WithDefaults<NewMember, "learner">;
}

export type ClusterJoinResult = { status: 200; body: ClusterStatus };

export interface ClusterRemoveInput {
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward: boolean;
  body: FormerMember;
}

export type ClusterRemoveResult = { status: 200; body: ClusterStatus };

export interface ClusterTransferInput {
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  forward: boolean;
  body: Successor;
}

export type ClusterTransferResult = { status: 200; body: ClusterStatus };

export type SnapshotReadInput = Record<string, never>;

export type SnapshotReadResult = { status: 200; contentType: "application/vnd.sqlite3"; body: ByteStream };

export type OperationsHealthInput = Record<string, never>;

export type OperationsHealthResult = { status: 200; body: Health };

export type OperationsReadyInput = Record<string, never>;

export type OperationsReadyResult = { status: 200; body: Readiness } | { status: 503; body: Readiness };

export type OperationsMetricsInput = Record<string, never>;

export type OperationsMetricsResult = { status: 200; contentType: "text/plain"; body: ByteStream };

export type OperationsOpenapiInput = Record<string, never>;

export type OperationsOpenapiResult = { status: 200; body: Record<string, unknown> };

export type OperationsOpenrpcInput = Record<string, never>;

export type OperationsOpenrpcResult = { status: 200; body: Record<string, unknown> };

export interface KvOperations<Call> {
  /** Lists the entries of a namespace. Entries of the namespaces below it are not included. */
  readonly list: (input: KvListInput, call: Call) => Promise<KvListResult>;

  /** Returns an entry. Fails with `NOT_FOUND` if it does not exist. */
  readonly get: (input: KvGetInput, call: Call) => Promise<KvGetResult>;

  /** Creates or replaces an entry. `cas` can be a query parameter or a field of the body. */
  readonly set: (input: KvSetInput, call: Call) => Promise<KvSetResult>;

  /** Deletes an entry. Succeeds if the entry does not exist. */
  readonly delete: (input: KvDeleteInput, call: Call) => Promise<KvDeleteResult>;
}

export interface BatchOperations<Call> {
  /** Executes several operations atomically. If one fails, none takes effect. */
  readonly apply: (input: BatchApplyInput, call: Call) => Promise<BatchApplyResult>;
}

export interface NamespacesOperations<Call> {
  /** Lists the namespaces that have entries. */
  readonly list: (input: NamespacesListInput, call: Call) => Promise<NamespacesListResult>;
}

export interface ChangesOperations<Call> {
  /** Lists the changes after a revision, each exactly once. With `waitMs`, waits for a change if there is none yet. */
  readonly list: (input: ChangesListInput, call: Call) => Promise<ChangesListResult>;
}

export interface ClusterOperations<Call> {
  /** Returns the status of the node and its cluster. With `consistency=linearizable`, the leader responds. */
  readonly status: (input: ClusterStatusInput, call: Call) => Promise<ClusterStatusResult>;

  /** Adds a node to the cluster. The response is sent once the change is committed. The node may become a voter later. */
  readonly join: (input: ClusterJoinInput, call: Call) => Promise<ClusterJoinResult>;

  /** Removes a node from the cluster. The response is sent once the change is committed. */
  readonly remove: (input: ClusterRemoveInput, call: Call) => Promise<ClusterRemoveResult>;

  /** Transfers leadership to another node. The response is sent once that node is the leader. */
  readonly transfer: (input: ClusterTransferInput, call: Call) => Promise<ClusterTransferResult>;
}

export interface SnapshotOperations<Call> {
  /**
   * Downloads a backup. It is a consistent SQLite file with the whole state of the node. Requires a key with write access,
   * because it contains all entries. `concordance restore` starts a new cluster from it.
   *
   * It has every write that was acknowledged before the request, so it fails with `NO_LEADER` unless a leader confirms the state.
   * For a cluster that has permanently lost its majority, use `concordance recover`.
   */
  readonly read: (input: SnapshotReadInput, call: Call) => Promise<SnapshotReadResult>;
}

export interface OperationsOperations<Call> {
  /** Liveness probe. Does not check other nodes or the disk. */
  readonly health: (input: OperationsHealthInput, call: Call) => Promise<OperationsHealthResult>;

  /**
   * Readiness probe. The HTTP status is 503 if the node knows no leader, was removed from the cluster, or cannot write to its
   * disk.
   */
  readonly ready: (input: OperationsReadyInput, call: Call) => Promise<OperationsReadyResult>;

  /** Returns metrics in the Prometheus text format. */
  readonly metrics: (input: OperationsMetricsInput, call: Call) => Promise<OperationsMetricsResult>;

  /** Returns the OpenAPI document of this API. */
  readonly openapi: (input: OperationsOpenapiInput, call: Call) => Promise<OperationsOpenapiResult>;

  /** Returns the OpenRPC document of `/stream`. */
  readonly openrpc: (input: OperationsOpenrpcInput, call: Call) => Promise<OperationsOpenrpcResult>;
}

/** Handlers for all endpoints, implemented by the server. `Call` is the context of a request. */
export interface Operations<Call> {
  readonly kv: KvOperations<Call>;
  readonly batch: BatchOperations<Call>;
  readonly namespaces: NamespacesOperations<Call>;
  readonly changes: ChangesOperations<Call>;
  readonly cluster: ClusterOperations<Call>;
  readonly snapshot: SnapshotOperations<Call>;
  readonly operations: OperationsOperations<Call>;
}
