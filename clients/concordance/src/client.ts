import { makeCall } from "./calls.ts";
import { readAddress } from "./cluster/address.ts";
import { ConcordanceError } from "./cluster/errors.ts";
import { type ClientState, Router } from "./cluster/router.ts";
import { type Authorities, readTrust } from "./cluster/tls.ts";
import type { ParamsOf, ResultOf, StreamMethod } from "./generated/calls.ts";
import { parseLossless } from "./generated/large-integers.ts";
import type {
  BatchResult,
  ClusterId,
  ClusterJoinParams,
  ClusterStatus,
  Consistency,
  DeleteResult,
  Entry,
  EntryAddress,
  EntryList,
  EntryPage,
  NamespacePage,
  Operation,
  Revision,
  UnixMillis,
  Version,
} from "./generated/types.ts";
import { OwnWrites } from "./own-writes.ts";
import { type OnChange, type Watch, WatchHandle } from "./watch/watch.ts";
import { WatchConnections } from "./watch/watch-connections.ts";

export interface ClientOptions {
  /**
   * Addresses of cluster nodes, each as `host:port`. One is enough, more improve availability; the client learns the others from
   * the cluster. Watches and local reads go to the first node that responds.
   * With `https://` before one, all connections use TLS.
   */
  readonly addresses: readonly string[];
  /** The cluster's API key, or its read-only key. */
  readonly apiKey: string;
  /**
   * Authorities to trust instead of those of Node.js. Turns on TLS. A function is called for each new connection, so that they can be
   * renewed.
   */
  readonly ca?: Authorities | undefined;
  /** Time limit for a call including all attempts, in ms. 10,000 by default. */
  readonly timeoutMs?: number | undefined;
  /** Name recorded as the author of changes. `api` by default. */
  readonly actor?: string | undefined;
  /** Parses the JSON that is received. By default, an integer that a number would change becomes a `BigInt` object. */
  readonly parseJson?: ((text: string) => unknown) | undefined;
  /** Called when a connection opens or closes, and when the leader changes. */
  readonly onState?: ((state: ClientState) => void) | undefined;
}

export interface ReadOptions {
  /**
   * `local` reads the data of the contacted node, which may be outdated. `linearizable` includes every acknowledged write, and needs a
   * leader. The default is `local` until the client first writes, and then `linearizable`, so that it reads its own writes.
   */
  readonly consistency?: Consistency | undefined;
}

export interface EntriesOptions extends ReadOptions {
  /** Only entries whose keys start with this. */
  readonly prefix?: string | undefined;
  /** Maximum number of entries per page, up to 1,000 (default). */
  readonly limit?: number | undefined;
}

export interface ListOptions extends EntriesOptions {
  /** `nextCursor` of the previous page. */
  readonly cursor?: string | undefined;
}

export interface WriteOptions {
  /** Name recorded as the author of the change. That of the client by default. */
  readonly actor?: string | undefined;
  /**
   * Whether to repeat the write if its response is lost, although it may then take effect twice or revert a change made in between.
   * By default such a write fails with OutcomeUnknownError, unless a `cas` of 1 or more ensures that it takes effect only once.
   */
  readonly repeatUnknown?: boolean | undefined;
}

export interface DeleteOptions extends WriteOptions {
  /** The write succeeds only if the entry has this version; 0 if it must not exist. */
  readonly cas?: Version | undefined;
}

export interface SetOptions extends DeleteOptions {
  /** Expiry time of the entry, in Unix ms. */
  readonly expiresAt?: UnixMillis | undefined;
  /** Time until the entry expires, in ms, counted from when the leader receives the write. */
  readonly ttlMs?: number | undefined;
}

export interface WatchOptions {
  /** Deliver the changes after this revision. By default, those made from now on. */
  readonly since?: Revision | undefined;
  /** Cluster that `since` comes from: `clusterId` of the earlier watch. The watch fails with a `CompactedError` if it is another one. */
  readonly clusterId?: ClusterId | undefined;
  /** Consistency with which a watch without `since` determines "now". The default is the same as for reads. */
  readonly consistency?: Consistency | undefined;
  /** Called with each change, as an alternative to a loop. `ended` reports the end of the watch. */
  readonly onChange?: OnChange | undefined;
}

/** Allows undefined for all optional parameters. */
type Undefinable<Params> = { [Name in keyof Params]: object extends Pick<Params, Name> ? Params[Name] | undefined : Params[Name] };

/** Parameters of a method, without those for routing. */
export type CallParams<Method extends CallableMethod> = Undefinable<Omit<ParamsOf<Method>, "forward">>;

/** Methods available through `call`. For subscriptions use `watch`. */
export type CallableMethod = Exclude<StreamMethod, "watch/subscribe" | "watch/unsubscribe">;

const TIMEOUT_MS = 10_000;

/**
 * A client of a Concordance cluster. It follows the leader, retries calls where that is safe, and resumes watches at their last
 * position.
 *
 * All calls may reject with:
 *
 * - ConcordanceError: the cluster rejected the call, which had no effect. `code` is the reason.
 * - OutcomeUnknownError: the call is a write, and whether it took effect is unknown.
 * - ConnectionError: no node was reachable in time, or the client is closed. The call had no effect.
 */
export class ConcordanceClient {
  readonly #router: Router;
  readonly #watches: WatchConnections;
  readonly #ownWrites = new OwnWrites();
  readonly #scheme: "http" | "https";
  readonly #actor: string | undefined;

  /** Creates a client without connecting it; the first call connects. @throws TypeError if an address is invalid or missing */
  constructor({
    addresses,
    apiKey,
    ca,
    timeoutMs = TIMEOUT_MS,
    actor,
    parseJson = parseLossless,
    onState = () => undefined,
  }: ClientOptions) {
    if (addresses.length === 0) throw new TypeError("addresses must contain at least one node.");
    if (!(timeoutMs > 0)) throw new TypeError("timeoutMs must be a positive number.");
    const trust = readTrust(addresses, ca);
    this.#scheme = trust === null ? "http" : "https";
    this.#router = new Router({ addresses: addresses.map(readAddress), apiKey, trust, timeoutMs, parseJson, onState });
    this.#watches = new WatchConnections(this.#router);
    this.#actor = actor;
  }

  /** Returns the URL of a node for requests to its REST API, with the scheme that this client uses. @throws TypeError */
  urlOf(address: string): string {
    return `${this.#scheme}://${readAddress(address)}`;
  }

  /** Reads an entry; null if it does not exist. */
  async get(namespace: string, key: string, { consistency }: ReadOptions = {}): Promise<Entry | null> {
    try {
      return await this.#call("kv/get", { namespace, key, consistency });
    } catch (error) {
      if (error instanceof ConcordanceError && error.code === "NOT_FOUND") return null;
      throw error;
    }
  }

  /** Reads several entries from the same state. The result has the order of `keys`, with null for missing entries. */
  mget(keys: readonly EntryAddress[], { consistency }: ReadOptions = {}): Promise<EntryList> {
    return this.#call("kv/mget", { keys, consistency });
  }

  /** Reads a page of a namespace's entries, sorted by key. Entries of nested namespaces are not included. */
  list(namespace: string, { prefix, limit, cursor, consistency }: ListOptions = {}): Promise<EntryPage> {
    return this.#call("kv/list", { namespace, prefix, limit, cursor, consistency });
  }

  /**
   * Iterates over all entries of a namespace, sorted by key. Each page is read separately, so the pages may reflect different
   * states.
   */
  async *entries(namespace: string, options: EntriesOptions = {}): AsyncGenerator<Entry, void, undefined> {
    let cursor: string | undefined;
    do {
      const page: EntryPage = await this.list(namespace, { ...options, cursor });
      yield* page.items;
      cursor = page.nextCursor ?? undefined;
    } while (cursor !== undefined);
  }

  /**
   * Iterates over the namespaces that have entries, sorted by name: all of them, or one and those nested in it. Each page is read
   * separately.
   */
  async *namespaces(
    namespace?: string,
    { limit, consistency }: Omit<EntriesOptions, "prefix"> = {},
  ): AsyncGenerator<string, void, undefined> {
    let cursor: string | undefined;
    do {
      const page: NamespacePage = await this.#call("kv/namespaces", { namespace, limit, cursor, consistency });
      yield* page.items;
      cursor = page.nextCursor ?? undefined;
    } while (cursor !== undefined);
  }

  /** Writes an entry. The value is any JSON of up to 1 MiB. Fails with `CAS_CONFLICT` if the entry's version is not `cas`. */
  set(namespace: string, key: string, value: unknown, options: SetOptions = {}): Promise<Entry> {
    const { cas, expiresAt, ttlMs, actor = this.#actor, repeatUnknown } = options;
    return this.#call("kv/set", { namespace, key, value, actor, cas, expiresAt, ttlMs }, repeatUnknown);
  }

  /** Deletes an entry. Succeeds if it does not exist. */
  delete(namespace: string, key: string, { cas, actor = this.#actor, repeatUnknown }: DeleteOptions = {}): Promise<DeleteResult> {
    return this.#call("kv/delete", { namespace, key, actor, cas }, repeatUnknown);
  }

  /** Executes several operations atomically. */
  batch(operations: readonly Operation[], { actor = this.#actor, repeatUnknown }: WriteOptions = {}): Promise<BatchResult> {
    return this.#call("kv/batch", { operations, actor }, repeatUnknown);
  }

  /**
   * Watches a namespace and those nested in it: delivers every change exactly once and in order. Reconnects automatically until it
   * is closed or its loop is left.
   */
  watch(namespace: string, { since, clusterId, consistency, onChange }: WatchOptions = {}): Watch {
    const isLinearizable = (consistency ?? this.#ownWrites.consistencyOf("watch/subscribe")) === "linearizable";
    return new WatchHandle(this.#watches, namespace, { since: since ?? null, clusterId: clusterId ?? null, isLinearizable }, onChange);
  }

  /**
   * Returns the cluster's status as known by any node; with `linearizable`, as known by the leader, which has the most details. That is
   * the default once this client has called `join`, `remove` or `transfer`.
   */
  status({ consistency }: ReadOptions = {}): Promise<ClusterStatus> {
    return this.#call("cluster/status", { consistency });
  }

  /** Adds a node to the cluster, or changes its address. */
  join({ nodeId, address, learner }: Omit<ClusterJoinParams, "forward">): Promise<ClusterStatus> {
    return this.#call("cluster/join", { nodeId, address, learner });
  }

  /** Removes a node from the cluster. */
  remove(nodeId: string): Promise<ClusterStatus> {
    return this.#call("cluster/remove", { nodeId });
  }

  /** Transfers leadership. @param nodeId the new leader; by default, the most up-to-date node */
  transfer(nodeId?: string): Promise<ClusterStatus> {
    return this.#call("cluster/transfer", { nodeId });
  }

  /** Calls a method by name. Routing and retries are the same as for all other calls. */
  call<Method extends CallableMethod>(
    method: Method,
    params: CallParams<Method>,
    { repeatUnknown = false }: Pick<WriteOptions, "repeatUnknown"> = {},
  ): Promise<ResultOf<Method>> {
    return this.#call(method, params, repeatUnknown);
  }

  /** Closes the client. Pending calls fail, and watches end. */
  close(): void {
    this.#watches.close();
    this.#router.close();
  }

  #call<Method extends CallableMethod>(method: Method, params: CallParams<Method>, repeatUnknown = false): Promise<ResultOf<Method>> {
    return makeCall(this.#router, method, this.#ownWrites.prepare(method, params), repeatUnknown) as Promise<ResultOf<Method>>;
  }
}
