// Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.

import type { WithDefaults } from "../runtime/handler-types.ts";

import type {
  StoredEntry,
  StoredEntryList,
  StoredEntryPage,
} from "./stored-types.ts";

import type {
  BatchResult,
  ClusterJoinParams,
  ClusterRemoveParams,
  ClusterStatus,
  ClusterStatusParams,
  ClusterTransferParams,
  DeleteResult,
  KvBatchParams,
  KvDeleteParams,
  KvGetParams,
  KvListParams,
  KvMgetParams,
  KvNamespacesParams,
  KvSetParams,
  NamespacePage,
  Subscribed,
  Unsubscribed,
  WatchSubscribeParams,
  WatchUnsubscribeParams,
} from "./types.ts";

/** The parameters of `kv/get` after validation, with defaults filled in. */
export type KvGetReceived = WithDefaults<KvGetParams, "consistency" | "forward">;

/** The parameters of `kv/list` after validation, with defaults filled in. */
export type KvListReceived = WithDefaults<KvListParams, "prefix" | "limit" | "consistency" | "forward">;

/** The parameters of `kv/namespaces` after validation, with defaults filled in. */
export type KvNamespacesReceived = WithDefaults<KvNamespacesParams, "limit" | "consistency" | "forward">;

/** The parameters of `kv/mget` after validation, with defaults filled in. */
export type KvMgetReceived = WithDefaults<KvMgetParams, "consistency" | "forward">;

/** The parameters of `kv/set` after validation, with defaults filled in. */
export type KvSetReceived = WithDefaults<KvSetParams, "actor" | "forward">;

/** The parameters of `kv/delete` after validation, with defaults filled in. */
export type KvDeleteReceived = WithDefaults<KvDeleteParams, "actor" | "forward">;

/** The parameters of `kv/batch` after validation, with defaults filled in. */
export type KvBatchReceived = WithDefaults<KvBatchParams, "actor" | "forward">;

/** The parameters of `watch/subscribe` after validation, with defaults filled in. */
export type WatchSubscribeReceived = WatchSubscribeParams;

/** The parameters of `watch/unsubscribe` after validation, with defaults filled in. */
export type WatchUnsubscribeReceived = WatchUnsubscribeParams;

/** The parameters of `cluster/status` after validation, with defaults filled in. */
export type ClusterStatusReceived = WithDefaults<ClusterStatusParams, "consistency" | "forward">;

/** The parameters of `cluster/join` after validation, with defaults filled in. */
export type ClusterJoinReceived = WithDefaults<ClusterJoinParams, "learner" | "forward">;

/** The parameters of `cluster/remove` after validation, with defaults filled in. */
export type ClusterRemoveReceived = WithDefaults<ClusterRemoveParams, "forward">;

/** The parameters of `cluster/transfer` after validation, with defaults filled in. */
export type ClusterTransferReceived = WithDefaults<ClusterTransferParams, "forward">;

export interface KvMethods<Call> {
  /** Returns an entry. Fails with `NOT_FOUND` if it does not exist. */
  readonly get: (params: KvGetReceived, call: Call) => Promise<StoredEntry>;

  /** Lists the entries of a namespace. Entries of the namespaces below it are not included. */
  readonly list: (params: KvListReceived, call: Call) => Promise<StoredEntryPage>;

  /** Lists the namespaces that have entries. */
  readonly namespaces: (params: KvNamespacesReceived, call: Call) => Promise<NamespacePage>;

  /** Returns several entries, all read from the same state. Missing entries are null. */
  readonly mget: (params: KvMgetReceived, call: Call) => Promise<StoredEntryList>;

  /**
   * Creates or replaces an entry.
   *
   * With a `cas` of 1 or more, the call is safe to retry: it takes effect at most once, because it increases the version. With
   * `cas: 0`, a retry can take effect again if the new entry has been deleted or has expired in the meantime.
   */
  readonly set: (params: KvSetReceived, call: Call) => Promise<StoredEntry>;

  /** Deletes an entry. Succeeds if the entry does not exist. With `cas`, the call is safe to retry: it takes effect at most once. */
  readonly delete: (params: KvDeleteReceived, call: Call) => Promise<DeleteResult>;

  /**
   * Executes several operations atomically. If one fails, none takes effect.
   *
   * The call is safe to retry if it contains a `set` or `delete` with a `cas` of 1 or more: it then takes effect at most once. A
   * `check` is not sufficient, because the batch may leave the checked entry unchanged.
   */
  readonly batch: (params: KvBatchReceived, call: Call) => Promise<BatchResult>;
}

export interface WatchMethods<Call> {
  /**
   * Subscribes to the changes in a namespace and the namespaces below it. After the response, each change is sent exactly once,
   * in order, as `watch/change`: with `sinceRevision`, first those after that revision, then new ones.
   *
   * A connection has one subscription per namespace; subscribing again restarts it. A change covered by several subscriptions is
   * sent once for each. Subscriptions end with their connection.
   */
  readonly subscribe: (params: WatchSubscribeReceived, call: Call) => Promise<Subscribed>;

  /** Ends the subscription to a namespace. Changes may still arrive before the response, but not after it. */
  readonly unsubscribe: (params: WatchUnsubscribeReceived, call: Call) => Promise<Unsubscribed>;
}

export interface ClusterMethods<Call> {
  /** Returns the status of the node and its cluster. With `consistency: "linearizable"`, the leader responds. */
  readonly status: (params: ClusterStatusReceived, call: Call) => Promise<ClusterStatus>;

  /** Adds a node to the cluster. The response is sent once the change is committed. The node may become a voter later. */
  readonly join: (params: ClusterJoinReceived, call: Call) => Promise<ClusterStatus>;

  /** Removes a node from the cluster. The response is sent once the change is committed. */
  readonly remove: (params: ClusterRemoveReceived, call: Call) => Promise<ClusterStatus>;

  /** Transfers leadership to another node. The response is sent once that node is the leader. */
  readonly transfer: (params: ClusterTransferReceived, call: Call) => Promise<ClusterStatus>;
}

/** Handlers for all methods, implemented by the server. `Call` is the context of a request. */
export interface StreamMethods<Call> {
  readonly kv: KvMethods<Call>;
  readonly watch: WatchMethods<Call>;
  readonly cluster: ClusterMethods<Call>;
}
