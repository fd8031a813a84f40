// Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.

import type { Validator } from "../runtime/validation.ts";
import type * as handler from "./method-handlers.ts";
import * as validators from "./method-validators.js";
import * as serializers from "./serializers.ts";

/** The name of a method. */
export type MethodName =
  | "kv/get"
  | "kv/list"
  | "kv/namespaces"
  | "kv/mget"
  | "kv/set"
  | "kv/delete"
  | "kv/batch"
  | "watch/subscribe"
  | "watch/unsubscribe"
  | "cluster/status"
  | "cluster/join"
  | "cluster/remove"
  | "cluster/transfer";

/** Description of a method for the request pipeline. */
export interface MethodRow {
  readonly method: MethodName;
  /** Access level that the caller's key requires. */
  readonly access: "none" | "read" | "write";
  /** Accepts `forward`: the call may have to be answered by another node. */
  readonly forwardable: boolean;
  /** Validates the parameters and fills in their defaults. */
  readonly validate: Validator;
  /** Serializes the result as JSON. */
  readonly serialize: (result: never) => string;
  readonly handle: <Call>(methods: handler.StreamMethods<Call>, params: object, call: Call) => Promise<object>;
}

/** All methods by name. */
export const METHODS: Readonly<Record<MethodName, MethodRow>> = {
  /** Returns an entry. Fails with `NOT_FOUND` if it does not exist. */
  "kv/get": {
    method: "kv/get",
    access: "read",
    forwardable: true,
    validate: validators.KvGetParams,
    serialize: serializers.serializeEntry,
    handle: (methods, params, call) => methods.kv.get(params as handler.KvGetReceived, call),
  },

  /** Lists the entries of a namespace. Entries of the namespaces below it are not included. */
  "kv/list": {
    method: "kv/list",
    access: "read",
    forwardable: true,
    validate: validators.KvListParams,
    serialize: serializers.serializeEntryPage,
    handle: (methods, params, call) => methods.kv.list(params as handler.KvListReceived, call),
  },

  /** Lists the namespaces that have entries. */
  "kv/namespaces": {
    method: "kv/namespaces",
    access: "read",
    forwardable: true,
    validate: validators.KvNamespacesParams,
    serialize: serializers.serializeNamespacePage,
    handle: (methods, params, call) => methods.kv.namespaces(params as handler.KvNamespacesReceived, call),
  },

  /** Returns several entries, all read from the same state. Missing entries are null. */
  "kv/mget": {
    method: "kv/mget",
    access: "read",
    forwardable: true,
    validate: validators.KvMgetParams,
    serialize: serializers.serializeEntryList,
    handle: (methods, params, call) => methods.kv.mget(params as handler.KvMgetReceived, call),
  },

  /**
   * Creates or replaces an entry.
   *
   * With a `cas` of 1 or more, the call is safe to retry: it takes effect at most once, because it increases the version. With
   * `cas: 0`, a retry can take effect again if the new entry has been deleted or has expired in the meantime.
   */
  "kv/set": {
    method: "kv/set",
    access: "write",
    forwardable: true,
    validate: validators.KvSetParams,
    serialize: serializers.serializeEntry,
    handle: (methods, params, call) => methods.kv.set(params as handler.KvSetReceived, call),
  },

  /** Deletes an entry. Succeeds if the entry does not exist. With `cas`, the call is safe to retry: it takes effect at most once. */
  "kv/delete": {
    method: "kv/delete",
    access: "write",
    forwardable: true,
    validate: validators.KvDeleteParams,
    serialize: serializers.serializeDeleteResult,
    handle: (methods, params, call) => methods.kv.delete(params as handler.KvDeleteReceived, call),
  },

  /**
   * Executes several operations atomically. If one fails, none takes effect.
   *
   * The call is safe to retry if it contains a `set` or `delete` with a `cas` of 1 or more: it then takes effect at most once. A
   * `check` is not sufficient, because the batch may leave the checked entry unchanged.
   */
  "kv/batch": {
    method: "kv/batch",
    access: "write",
    forwardable: true,
    validate: validators.KvBatchParams,
    serialize: serializers.serializeBatchResult,
    handle: (methods, params, call) => methods.kv.batch(params as handler.KvBatchReceived, call),
  },

  /**
   * Subscribes to the changes in a namespace and the namespaces below it. After the response, each change is sent exactly once,
   * in order, as `watch/change`: with `sinceRevision`, first those after that revision, then new ones.
   *
   * A connection has one subscription per namespace; subscribing again restarts it. A change covered by several subscriptions is
   * sent once for each. Subscriptions end with their connection.
   */
  "watch/subscribe": {
    method: "watch/subscribe",
    access: "read",
    forwardable: false,
    validate: validators.WatchSubscribeParams,
    serialize: serializers.serializeSubscribed,
    handle: (methods, params, call) => methods.watch.subscribe(params as handler.WatchSubscribeReceived, call),
  },

  /** Ends the subscription to a namespace. Changes may still arrive before the response, but not after it. */
  "watch/unsubscribe": {
    method: "watch/unsubscribe",
    access: "read",
    forwardable: false,
    validate: validators.WatchUnsubscribeParams,
    serialize: serializers.serializeUnsubscribed,
    handle: (methods, params, call) => methods.watch.unsubscribe(params as handler.WatchUnsubscribeReceived, call),
  },

  /** Returns the status of the node and its cluster. With `consistency: "linearizable"`, the leader responds. */
  "cluster/status": {
    method: "cluster/status",
    access: "read",
    forwardable: true,
    validate: validators.ClusterStatusParams,
    serialize: serializers.serializeClusterStatus,
    handle: (methods, params, call) => methods.cluster.status(params as handler.ClusterStatusReceived, call),
  },

  /** Adds a node to the cluster. The response is sent once the change is committed. The node may become a voter later. */
  "cluster/join": {
    method: "cluster/join",
    access: "write",
    forwardable: true,
    validate: validators.ClusterJoinParams,
    serialize: serializers.serializeClusterStatus,
    handle: (methods, params, call) => methods.cluster.join(params as handler.ClusterJoinReceived, call),
  },

  /** Removes a node from the cluster. The response is sent once the change is committed. */
  "cluster/remove": {
    method: "cluster/remove",
    access: "write",
    forwardable: true,
    validate: validators.ClusterRemoveParams,
    serialize: serializers.serializeClusterStatus,
    handle: (methods, params, call) => methods.cluster.remove(params as handler.ClusterRemoveReceived, call),
  },

  /** Transfers leadership to another node. The response is sent once that node is the leader. */
  "cluster/transfer": {
    method: "cluster/transfer",
    access: "write",
    forwardable: true,
    validate: validators.ClusterTransferParams,
    serialize: serializers.serializeClusterStatus,
    handle: (methods, params, call) => methods.cluster.transfer(params as handler.ClusterTransferReceived, call),
  },
};

/** Returns the row of a method; undefined if the name is unknown. */
export function methodNamed(name: string): MethodRow | undefined {
  return Object.hasOwn(METHODS, name) ? METHODS[name as MethodName] : undefined;
}
