import type {
  BatchResult,
  Change,
  CheckOperation,
  DeleteOptions,
  DeleteResult,
  Entry,
  EntryAddress,
  EntryPage,
  ListOptions,
  Operation,
  SetOptions,
} from "#concordance-client";
import { LIMITS } from "../../../generated/concordance/limits.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { ChangeActors } from "./change-actors.ts";
import { inTime } from "./config-errors.ts";
import type { CachedKey, EntryCache, KnownEntry } from "./entry-cache.ts";
import { type NamespaceEntries, readNamespace, readRevision } from "./namespace-reading.ts";
import { tenantNamespace } from "./namespaces.ts";
import type { StoreClient, StoreHistory } from "./store-connection.ts";
import { toGatewayError } from "./store-errors.ts";
import { TenantSubscriptions } from "./subscriptions/tenant-subscriptions.ts";
import { TenantWatch } from "./subscriptions/tenant-watch.ts";
import { checkSetting } from "./values/known-settings.ts";

export interface TenantConfigurationOptions extends Pick<ModuleContext, "logger" | "now"> {
  readonly client: StoreClient;
  /** Shared with other tenants. */
  readonly reader: StoreHistory;
  readonly tenantId: string;
  /** Shared with other tenants. */
  readonly cache: EntryCache;
  /** Shared with other tenants. */
  readonly actors: ChangeActors;
  /** Called after changes, and when the watch begins. */
  readonly onChanged: () => void;
  /** Called after each write of this gateway. */
  readonly onWritten: () => void;
  /** Whether reads must include the writes of other gateways. The cache then serves only while the store is unreachable. */
  readonly isShared: boolean;
  /** Returns whether the store is reachable. */
  readonly isReachable: () => boolean;
}

/** Result of a read. */
export interface ReadResult {
  /** Null if there is no entry. */
  readonly entry: KnownEntry | null;
  /** Whether the entry may be outdated because the store is unreachable. */
  readonly isStale: boolean;
}

/** Part of the gateway that follows a namespace. */
interface Observer {
  readonly namespace: string;
  readonly onChange: (change: Change | null) => void;
}

/** Lookup in progress. */
interface Lookup {
  readonly result: Promise<CachedKey>;
  /** Latest state that the watch has reported meanwhile. */
  reported: CachedKey | null;
}

/** Epoch of states that must be looked up again because their expiry time is unknown. */
const UNSURE = -1;
/** Number of attempts to delete entries that are written concurrently. */
const ATTEMPTS = 10;

/**
 * Configuration of a tenant. A single watch keeps the cache up to date and feeds all subscriptions. Reads include the writes of this
 * gateway, even if the watch has not reported them yet.
 */
export class TenantConfiguration {
  readonly subscriptions: TenantSubscriptions;
  /** Time of the last use, in Unix milliseconds. */
  usedAt: number;
  readonly #options: TenantConfigurationOptions;
  readonly #watch: TenantWatch;
  readonly #observers = new Set<Observer>();
  readonly #lookups = new Map<string, Lookup>();
  /** Number of lost connections to the store; see `Known.epoch`. */
  #epoch = 0;

  constructor(options: TenantConfigurationOptions) {
    const { client, reader, tenantId, now, logger } = options;
    this.#options = options;
    this.usedAt = now();
    this.subscriptions = new TenantSubscriptions({ client, reader, watch: () => this.#watch, logger });
    const namespace = tenantNamespace(tenantId);
    this.#watch = new TenantWatch({
      client,
      namespace,
      onChange: (change) => this.#take(change),
      onGap: async () => {
        options.cache.dropAll(this);
        const revision = await readRevision(client, namespace);
        await this.subscriptions.catchUp(revision);
        for (const { onChange } of this.#observers) onChange(null);
        return revision;
      },
      logger,
    });
    void this.#watch.opened.then(options.onChanged);
  }

  /** Whether a client or a part of the gateway follows its changes. */
  get isFollowed(): boolean {
    return !this.subscriptions.isEmpty || this.#observers.size > 0;
  }

  /**
   * Calls a function for each later change in a namespace, and with null after changes were missed.
   *
   * @returns a function that ends it
   * @throws GatewayError CONFIG_UNAVAILABLE
   */
  async observe(namespace: string, onChange: Observer["onChange"]): Promise<() => void> {
    await this.#ask(() => inTime(this.#watch.opened));
    const observer = { namespace, onChange };
    this.#observers.add(observer);
    return () => void this.#observers.delete(observer);
  }

  /**
   * Reads an entry, from the cache if that is up to date.
   *
   * @throws GatewayError CONFIG_UNAVAILABLE if the store is unreachable and the entry is not cached
   */
  async read(namespace: string, key: string): Promise<ReadResult> {
    const { cache, isReachable, isShared } = this.#options;
    const id = cacheKey(namespace, key);
    const known = cache.use(id);
    if (known !== undefined) {
      if (!isReachable() && known.epoch !== UNSURE) return this.#found(known, true);
      if (!isShared && this.#watch.isOpen && known.epoch === this.#epoch) return this.#found(known, false);
    }
    try {
      // A lookup that began before this call may miss a write of another gateway.
      if (isShared) await this.#lookups.get(id)?.result;
      return this.#found(await this.#lookUp(id, namespace, key), false);
    } catch (error) {
      const rejection = toGatewayError(error);
      const seen = cache.peek(id);
      if (seen === undefined || seen.epoch === UNSURE || !(rejection instanceof GatewayError) || rejection.code !== "CONFIG_UNAVAILABLE")
        throw rejection;
      return this.#found(seen, true);
    }
  }

  /** Reads a consistent snapshot of entries from the store, no older than this call. @throws GatewayError CONFIG_UNAVAILABLE */
  async readNow(addresses: readonly EntryAddress[]): Promise<readonly (Entry | null)[]> {
    const { items } = await this.#ask(() => this.#options.client.mget(addresses, { consistency: "linearizable" }));
    return items;
  }

  /** Reads a page of a namespace, no older than this call. @throws GatewayError CONFIG_UNAVAILABLE, INVALID_MESSAGE */
  list(namespace: string, page: Omit<ListOptions, "consistency">): Promise<EntryPage> {
    return this.#ask(() => this.#options.client.list(namespace, { ...page, consistency: "linearizable" }));
  }

  /**
   * Reads all of a namespace, no older than this call.
   *
   * @param maxBytes maximum size of all keys and values as JSON
   * @throws GatewayError CONFIG_UNAVAILABLE; MESSAGE_TOO_LARGE beyond `maxBytes`
   */
  contents(namespace: string, maxBytes?: number): Promise<NamespaceEntries> {
    return this.#ask(() => readNamespace(this.#options.client, namespace, maxBytes));
  }

  /** Writes an entry. @throws GatewayError VERSION_CONFLICT, INVALID_MESSAGE, CONFIG_UNAVAILABLE */
  async set(namespace: string, key: string, value: unknown, options: SetOptions): Promise<Entry> {
    checkSetting(this.#options.tenantId, namespace, key, value);
    const { client, actors } = this.#options;
    const write = () => client.set(namespace, key, value, options);
    const entry = await this.#ask(() => actors.track([{ namespace, key }], write, ({ version }) => [version]));
    this.#wrote(namespace, key, entry.revision, entry.version, entry);
    return entry;
  }

  /** Deletes an entry. @throws GatewayError VERSION_CONFLICT, CONFIG_UNAVAILABLE */
  async delete(namespace: string, key: string, options: DeleteOptions): Promise<DeleteResult> {
    const { client, actors } = this.#options;
    const write = () => client.delete(namespace, key, options);
    const result = await this.#ask(() => actors.track([{ namespace, key }], write, ({ version }) => [version]));
    this.#wrote(namespace, key, result.revision, result.version, null);
    return result;
  }

  /** Applies several operations atomically. @throws GatewayError VERSION_CONFLICT, INVALID_MESSAGE, CONFIG_UNAVAILABLE */
  async batch(operations: readonly Operation[], actor: string): Promise<BatchResult> {
    for (const operation of operations) {
      if (operation.op === "set") checkSetting(this.#options.tenantId, operation.namespace, operation.key, operation.value);
    }
    const { client, actors } = this.#options;
    const write = () => client.batch(operations, { actor });
    const versionsOf = ({ results }: BatchResult) => results.map(({ version = 0 }) => version);
    const done = await this.#ask(() => actors.track(operations, write, versionsOf));
    for (const [at, operation] of operations.entries()) {
      const { version = 0 } = done.results[at] ?? {};
      const { op, namespace, key } = operation;
      if (op === "delete") this.#wrote(namespace, key, done.revision, version, null);
      else if (op === "set") {
        const { value, expiresAt = null } = operation;
        this.#wrote(namespace, key, done.revision, version, { value, version, expiresAt });
      }
    }
    return done;
  }

  /**
   * Deletes the entries of a namespace page by page, each with the version that was read.
   *
   * @param except a key that is kept
   * @param guard condition that must hold while entries are deleted
   * @throws GatewayError VERSION_CONFLICT if `guard` no longer holds (`operation` is 0), or if entries keep changing; CONFIG_UNAVAILABLE
   */
  async clear(namespace: string, actor: string, { except, guard }: { except?: string; guard?: CheckOperation } = {}): Promise<void> {
    const guards = guard === undefined ? [] : [guard];
    let cursor: string | undefined;
    let attempts = 0;
    do {
      const page = await this.#versions(namespace, cursor);
      const deletions = page.items
        .filter(({ key }) => key !== except)
        .map(({ key, cas }) => ({ op: "delete", namespace, key, cas }) as const);
      try {
        for (let from = 0; from < deletions.length; from += LIMITS.batchOperations - guards.length) {
          await this.batch([...guards, ...deletions.slice(from, from + LIMITS.batchOperations - guards.length)], actor);
        }
        cursor = page.nextCursor ?? undefined;
        attempts = 0;
      } catch (error) {
        attempts += 1;
        const isOvertaken = error instanceof GatewayError && error.code === "VERSION_CONFLICT";
        const isGuard = isOvertaken && guard !== undefined && error.data["operation"] === 0;
        if (!isOvertaken || isGuard || attempts === ATTEMPTS) throw error;
      }
    } while (cursor !== undefined || attempts > 0);
  }

  /** Marks cached states as possibly outdated after a lost connection, until the watch continues. */
  lostTouch(): void {
    this.#epoch += 1;
  }

  /** Ends the watch and clears the cache. */
  close(): void {
    this.#watch.close();
    this.#options.cache.dropAll(this);
  }

  /** Reads the keys and versions of a page. */
  async #versions(
    namespace: string,
    cursor: string | undefined,
  ): Promise<{ items: { key: string; cas: number }[]; nextCursor: string | null }> {
    const { items, nextCursor } = await this.list(namespace, cursor === undefined ? {} : { cursor });
    return { items: items.map(({ key, version }) => ({ key, cas: version })), nextCursor };
  }

  #found({ entry }: CachedKey, isStale: boolean): ReadResult {
    const isOver = entry !== null && entry.expiresAt !== null && entry.expiresAt <= this.#options.now();
    return { entry: isOver ? null : entry, isStale };
  }

  /** Reads a key from the store. Concurrent calls share one request. Rejects with errors of the store's client. */
  #lookUp(id: string, namespace: string, key: string): Promise<CachedKey> {
    const running = this.#lookups.get(id);
    if (running !== undefined) return running.result;
    const lookup: Lookup = { reported: null, result: this.#fetch(namespace, key).then((fetched) => this.#fetched(id, fetched)) };
    this.#lookups.set(id, lookup);
    lookup.result.catch(() => this.#lookups.delete(id));
    return lookup.result;
  }

  async #fetch(namespace: string, key: string): Promise<CachedKey> {
    // Only an open watch reports every change after the response.
    await inTime(this.#watch.opened);
    const epoch = this.#epoch;
    const { items, revision } = await this.#options.client.mget([{ namespace, key }], { consistency: "linearizable" });
    const entry = items[0] ?? null;
    return { entry: entry === null ? null : known(entry), version: entry?.version ?? 0, asOf: revision, epoch };
  }

  #fetched(id: string, fetched: CachedKey): CachedKey {
    const { cache } = this.#options;
    const { reported = null } = this.#lookups.get(id) ?? {};
    this.#lookups.delete(id);
    const newest = [reported, cache.peek(id)].reduce<CachedKey>((best, one) => (one != null && isNewer(one, best) ? one : best), fetched);
    cache.keep(id, newest, this);
    return newest;
  }

  /** Processes a change from the watch. */
  #take(change: Change): void {
    const { namespace, key, op, value, version, revision } = change;
    const entry = op === "set" ? { value, version, expiresAt: null } : null;
    // Changes do not include the expiry time, so the entry is looked up before it is read.
    const epoch = entry === null ? this.#epoch : UNSURE;
    // The revision may contain further changes with higher versions.
    this.#learn(cacheKey(namespace, key), { entry, version, asOf: revision - 1, epoch }, false);
    this.subscriptions.take(change);
    for (const observer of this.#observers) if (observer.namespace === namespace) observer.onChange(change);
    this.#options.onChanged();
  }

  /** Caches a write of this gateway. */
  #wrote(namespace: string, key: string, revision: number, version: number, entry: KnownEntry | null): void {
    const reported = { entry: entry === null ? null : known(entry), version, asOf: revision, epoch: this.#epoch };
    // If the watch is ahead, it may have reported a newer change already.
    this.#learn(cacheKey(namespace, key), reported, this.#watch.isOpen && this.#watch.position <= revision);
    this.#options.onWritten();
  }

  /** @param isNewest whether the state is the latest one even if the key is not cached */
  #learn(id: string, reported: CachedKey, isNewest: boolean): void {
    const lookup = this.#lookups.get(id);
    if (lookup !== undefined && (lookup.reported === null || isNewer(reported, lookup.reported))) lookup.reported = reported;
    const { cache } = this.#options;
    const before = cache.peek(id);
    if (before === undefined ? isNewest : isNewer(reported, before)) cache.keep(id, reported, this);
  }

  async #ask<Result>(ask: () => Promise<Result>): Promise<Result> {
    try {
      return await ask();
    } catch (error) {
      throw toGatewayError(error);
    }
  }
}

/** Whether a reported state is newer than the cached one. */
function isNewer(reported: CachedKey, known: CachedKey): boolean {
  if (reported.asOf !== known.asOf) return reported.asOf > known.asOf;
  return reported.version > known.version;
}

function known({ value, version, expiresAt }: KnownEntry): KnownEntry {
  return { value, version, expiresAt };
}

/** Returns the cache key. Namespaces and keys contain no control characters, so the separator is unambiguous. */
function cacheKey(namespace: string, key: string): string {
  return `${namespace}\n${key}`;
}
