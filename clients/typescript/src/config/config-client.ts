import type { ParamsOf, ResultOf, StreamMethod } from "../generated/method-calls.ts";
import { SOCKETS } from "../generated/sockets.ts";
import type {
  ConfigDeleteParams,
  ConfigGetParams,
  ConfigItem,
  ConfigListParams,
  ConfigOperation,
  ConfigSetParams,
  ConfigSubscribed,
  ConfigSubscribeParams,
  ConfigUpdate,
  ConfigValue,
  ConfigWritten,
} from "../generated/types.ts";
import { type ConnectingOptions, resolveConnectionOptions } from "../shared/connection-options.ts";
import { ClosedError } from "../shared/errors.ts";
import { type ClientState, Link, type StateChange } from "../shared/link.ts";
import { type Listener, Listeners } from "../shared/listeners.ts";
import { backoff } from "../shared/reconnect.ts";
import { TokenRenewal } from "../shared/token.ts";
import { ConfigCalls } from "./config-calls.ts";
import { ConfigConnection, PROBE_ID, type Probe } from "./config-connection.ts";
import { ConfigError } from "./config-errors.ts";
import { ConfigFeed, type ConfigTarget, targetKey, targetOf } from "./config-feed.ts";
import { type ConfigSubscription, type OnUpdate, SubscriptionHandle } from "./config-subscription.ts";
import type { RpcMessage } from "./rpc-message.ts";

/** Options of a ConfigClient. */
export type ConfigClientOptions = ConnectingOptions;

/** Events emitted by a client. */
export interface ConfigClientEventMap {
  state: StateChange;
}

/** The scope to list, and the entries to include. */
export type ListParams = Omit<ConfigListParams, "limit" | "cursor">;

/** All entries of a scope. */
export interface ConfigListing {
  items: ConfigItem[];
  /** Pass it as `since` to `subscribe` to receive all changes made after this list. */
  revision: number;
}

export interface SubscribeOptions {
  /** Called with each change, as an alternative to a loop. The next call waits until a returned promise settles. */
  readonly onUpdate?: OnUpdate;
}

/**
 * A client of the configuration: reads, writes and watches entries of the caller's scopes. It connects on the first call, and
 * reconnects whenever the connection is lost.
 *
 * If the response to a call is lost, the client repeats the call when it has no side effects, or when its `cas` of 1 or more ensures
 * that it takes effect only once. All other writes then fail with a ConfigOutcomeUnknownError.
 */
export class ConfigClient {
  readonly #link: Link<RpcMessage, ConfigConnection>;
  readonly #calls: ConfigCalls;
  readonly #feeds = new Map<string, ConfigFeed>();
  /** Number of probes sent, and the feed that the last one checked. */
  #probes = 0;
  #probed = "";
  readonly #listeners = new Listeners<ConfigClientEventMap>();
  readonly #renewal: TokenRenewal;
  readonly #retryDelay: (attempt: number) => number;
  #connection: ConfigConnection | null = null;
  /** The reason why the client is closed; null if it is not. */
  #closed: ClosedError | null = null;

  /**
   * Creates a client without connecting it. The first call connects it, or `connect`.
   *
   * @throws TypeError if `url` is invalid or no WebSocket implementation is available
   */
  constructor(options: ConfigClientOptions) {
    const settings = resolveConnectionOptions(options, SOCKETS.acp);
    const { token: source, backoff: delays } = settings;
    const probe = () => this.#probe();
    const isAwaited = () => this.#calls.isAwaited;
    this.#retryDelay = (attempt) => backoff(attempt, delays, Math.random());
    this.#calls = new ConfigCalls(settings.requestTimeoutMs, settings.maxQueuedCalls);
    this.#renewal = new TokenRenewal(source, async (token) => this.#connection?.authenticate(token));
    this.#link = new Link(
      {
        ...settings,
        connect: (token, owner) => new ConfigConnection({ ...settings, token, probe, isAwaited }, owner),
      },
      {
        changed: (change) => {
          if (change.error !== null) this.#calls.obstacle = change.error;
          this.#listeners.emit("state", change);
        },
        isObserved: () => this.#listeners.has("state"),
        connected: (connection, token) => {
          this.#connection = connection;
          this.#calls.connected(connection);
          for (const feed of this.#feeds.values()) feed.connected();
          this.#renewal.start(token);
        },
        disconnected: () => this.#disconnected(),
        received: (message) => this.#receive(message),
        closed: (reason) => this.#end(reason),
      },
    );
  }

  get state(): ClientState {
    return this.#link.state;
  }

  /**
   * Connects, and reconnects whenever the connection is lost, until `close` is called or the gateway rejects the client
   * permanently. Resolves when the client is connected. It retries while the gateway is unreachable; `state` events report the
   * attempts.
   *
   * @throws ClosedError with the reason as its `cause`
   */
  connect(): Promise<void> {
    this.#closed = null;
    return this.#link.open();
  }

  /** Closes the client. Pending calls fail, and subscriptions end. `connect` reopens it. */
  close(): void {
    this.#closed ??= new ClosedError("The client was closed.", { cause: null });
    this.#link.close(null);
  }

  /** Adds a listener for changes of the client's state. Returns a function that removes it. */
  on<Type extends keyof ConfigClientEventMap>(type: Type, listener: Listener<ConfigClientEventMap[Type]>): () => void {
    return this.#listeners.on(type, listener);
  }

  /** Reads an entry. Returns null if the entry or its project does not exist. @throws ConfigError */
  async get(params: ConfigGetParams): Promise<ConfigValue | null> {
    try {
      return await this.#call("config/get", params);
    } catch (error) {
      if (error instanceof ConfigError && error.code === "NOT_FOUND") return null;
      throw error;
    }
  }

  /**
   * Writes an entry. With `cas`, only if the entry has that version, or does not exist if `cas` is 0.
   *
   * @throws ConfigError, for example VERSION_CONFLICT; ConfigOutcomeUnknownError
   */
  set(params: ConfigSetParams): Promise<ConfigWritten> {
    return this.#call("config/set", params);
  }

  /** Deletes an entry. Returns whether it existed. @throws ConfigError, ConfigOutcomeUnknownError */
  async delete(params: ConfigDeleteParams): Promise<boolean> {
    return (await this.#call("config/delete", params)).deleted;
  }

  /** Lists all entries of a scope, sorted by key. @throws ConfigError */
  async list(params: ListParams): Promise<ConfigListing> {
    const { items, revision, nextCursor } = await this.#call("config/list", params);
    for (let cursor = nextCursor; cursor !== undefined;) {
      const page = await this.#call("config/list", { ...params, cursor });
      items.push(...page.items);
      cursor = page.nextCursor;
    }
    return { items, revision };
  }

  /**
   * Executes several operations atomically, also across scopes. Returns the new version for each operation.
   *
   * @throws ConfigError, for example VERSION_CONFLICT with the index of the failed `operation`; ConfigOutcomeUnknownError
   */
  async batch(operations: ConfigOperation[]): Promise<number[]> {
    return (await this.#call("config/batch", { operations })).versions;
  }

  /**
   * Subscribes to the changes of a scope. With `since`, the `revision` of a list, it delivers all changes made after that list;
   * without, all changes made after `opened` has resolved. A scope may have any number of subscriptions.
   */
  subscribe(params: ConfigSubscribeParams, { onUpdate }: SubscribeOptions = {}): ConfigSubscription {
    const feed = this.#feedOf(targetOf(params));
    const handle = new SubscriptionHandle(params.since ?? null, onUpdate, (ended) => feed.remove(ended));
    feed.add(handle);
    if (this.#closed !== null) handle.end(this.#closed);
    else void this.#link.open();
    return handle;
  }

  #call<Method extends StreamMethod>(method: Method, params: ParamsOf<Method>): Promise<ResultOf<Method>> {
    if (this.#closed !== null) return Promise.reject(this.#closed);
    void this.#link.open();
    return this.#calls.add(method, params);
  }

  #feedOf(target: ConfigTarget): ConfigFeed {
    const key = targetKey(target);
    const known = this.#feeds.get(key);
    if (known !== undefined) return known;
    const feed = new ConfigFeed(target, {
      subscribe: (to, since) => this.#calls.add("config/subscribe", { ...to, ...(since === null ? {} : { since }) }, true),
      unsubscribe: (from) => this.#calls.add("config/unsubscribe", from, true),
      retryDelay: this.#retryDelay,
      unused: () => void this.#feeds.delete(key),
    });
    this.#feeds.set(key, feed);
    if (this.#connection !== null) feed.connected();
    return feed;
  }

  /**
   * Returns a call that checks the connection: subscribing again has no effect, and the response reports the scope's revision. Each
   * probe uses another scope.
   */
  #probe(): Probe | null {
    const live = [...this.#feeds.entries()].filter(([, { isLive }]) => isLive);
    const [key, feed] = live[this.#probes++ % live.length] ?? [];
    if (key === undefined || feed === undefined) return null;
    this.#probed = key;
    return { method: "config/subscribe" satisfies StreamMethod, params: feed.target };
  }

  #receive(message: RpcMessage): void {
    if (message.id === PROBE_ID) this.#feeds.get(this.#probed)?.reached((message.result as ConfigSubscribed | undefined)?.revision ?? 0);
    else if (message.method === undefined) this.#calls.receive(message);
    else if (message.method === "config/update") this.#update(message.params as ConfigUpdate);
  }

  #update(update: ConfigUpdate): void {
    this.#feeds.get(targetKey(update))?.receive(update);
  }

  #disconnected(): void {
    this.#renewal.stop();
    this.#connection = null;
    this.#calls.disconnected();
    for (const feed of this.#feeds.values()) feed.disconnected();
  }

  #end(reason: ClosedError): void {
    this.#closed = reason;
    this.#calls.fail(reason);
    this.#disconnected();
    for (const feed of [...this.#feeds.values()]) feed.end(reason.cause === null ? null : reason);
  }
}
