// Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.

import type {
  BatchResult,
  ClusterJoinParams,
  ClusterRemoveParams,
  ClusterStatus,
  ClusterStatusParams,
  ClusterTransferParams,
  DeleteResult,
  Entry,
  EntryList,
  EntryPage,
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
  WatchChange,
  WatchProgress,
  WatchSubscribeParams,
  WatchUnsubscribeParams,
} from "./types.ts";

/** All methods with their parameters and results. */
export interface StreamCalls {
  /** Returns an entry. Fails with `NOT_FOUND` if it does not exist. */
  "kv/get": { params: KvGetParams; result: Entry };

  /** Lists the entries of a namespace. Entries of the namespaces below it are not included. */
  "kv/list": { params: KvListParams; result: EntryPage };

  /** Lists the namespaces that have entries. */
  "kv/namespaces": { params: KvNamespacesParams; result: NamespacePage };

  /** Returns several entries, all read from the same state. Missing entries are null. */
  "kv/mget": { params: KvMgetParams; result: EntryList };

  /**
   * Creates or replaces an entry.
   *
   * With a `cas` of 1 or more, the call is safe to retry: it takes effect at most once, because it increases the version. With
   * `cas: 0`, a retry can take effect again if the new entry has been deleted or has expired in the meantime.
   */
  "kv/set": { params: KvSetParams; result: Entry };

  /** Deletes an entry. Succeeds if the entry does not exist. With `cas`, the call is safe to retry: it takes effect at most once. */
  "kv/delete": { params: KvDeleteParams; result: DeleteResult };

  /**
   * Executes several operations atomically. If one fails, none takes effect.
   *
   * The call is safe to retry if it contains a `set` or `delete` with a `cas` of 1 or more: it then takes effect at most once. A
   * `check` is not sufficient, because the batch may leave the checked entry unchanged.
   */
  "kv/batch": { params: KvBatchParams; result: BatchResult };

  /**
   * Subscribes to the changes in a namespace and the namespaces below it. After the response, each change is sent exactly once,
   * in order, as `watch/change`: with `sinceRevision`, first those after that revision, then new ones.
   *
   * A connection has one subscription per namespace; subscribing again restarts it. A change covered by several subscriptions is
   * sent once for each. Subscriptions end with their connection.
   */
  "watch/subscribe": { params: WatchSubscribeParams; result: Subscribed };

  /** Ends the subscription to a namespace. Changes may still arrive before the response, but not after it. */
  "watch/unsubscribe": { params: WatchUnsubscribeParams; result: Unsubscribed };

  /** Returns the status of the node and its cluster. With `consistency: "linearizable"`, the leader responds. */
  "cluster/status": { params: ClusterStatusParams; result: ClusterStatus };

  /** Adds a node to the cluster. The response is sent once the change is committed. The node may become a voter later. */
  "cluster/join": { params: ClusterJoinParams; result: ClusterStatus };

  /** Removes a node from the cluster. The response is sent once the change is committed. */
  "cluster/remove": { params: ClusterRemoveParams; result: ClusterStatus };

  /** Transfers leadership to another node. The response is sent once that node is the leader. */
  "cluster/transfer": { params: ClusterTransferParams; result: ClusterStatus };
}

/** The name of a method. */
export type StreamMethod = keyof StreamCalls;

/** The parameters of a method. */
export type ParamsOf<Method extends StreamMethod> = StreamCalls[Method]["params"];

/** The result of a method. */
export type ResultOf<Method extends StreamMethod> = StreamCalls[Method]["result"];

/** All notifications of the server with their parameters. */
export interface StreamNotifications {
  /** Reports a change in a subscribed namespace. */
  "watch/change": WatchChange;

  /**
   * Reports the revision up to which all changes of a subscription have been sent. It is sent after `watchProgress` without a
   * change, and before old changes are discarded, so that the revision known to a client does not become too old to resume from.
   */
  "watch/progress": WatchProgress;
}

/**
 * Rules for repeating a call whose response was lost.
 *
 * - `read`: always. The method has no side effects beyond the connection.
 * - `cas`: only if the call is conditional on a version, as described for the method.
 * - `blind`: only after checking the state, because the call could be executed twice.
 */
export type Safety = "read" | "cas" | "blind";

/** Rule for repeating calls, by method. */
export const METHOD_SAFETY: Readonly<Record<StreamMethod, Safety>> = {
  "kv/get": "read",
  "kv/list": "read",
  "kv/namespaces": "read",
  "kv/mget": "read",
  "kv/set": "cas",
  "kv/delete": "cas",
  "kv/batch": "cas",
  "watch/subscribe": "read",
  "watch/unsubscribe": "read",
  "cluster/status": "read",
  "cluster/join": "blind",
  "cluster/remove": "blind",
  "cluster/transfer": "blind",
};
