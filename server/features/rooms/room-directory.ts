import { existsSync } from "node:fs";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError, shuttingDown } from "../../core/request/gateway-error.ts";
import { OwnedElsewhereError, Unreachable } from "../../core/util/gateways.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { roomsNamespace } from "../settings/namespaces.ts";
import type { RoomLogs, RoomLogsOptions } from "./room-logs.ts";
import type { TenantRooms, TenantRoomsOptions } from "./tenant-rooms.ts";

/** The logs of rooms in the database of a cluster. */
export interface SharedRooms {
  /** Returns the logs of a tenant whose rooms this gateway has just claimed. */
  logsOf(tenantId: string, options: RoomLogsOptions): Promise<RoomLogs>;
  hasLogs(tenantId: string): Promise<boolean>;
  /** Removes all logs of a tenant. */
  purge(tenantId: string): Promise<void>;
}

/** Use of rooms at one moment. */
interface RoomCounts {
  /** Rooms with people in them. */
  occupied: number;
  participants: number;
  clients: number;
}

export interface RoomDirectoryOptions extends TenantRoomsOptions, Pick<ModuleContext, "gate" | "gateways"> {
  /** Null if the gateway is alone. */
  readonly shared: SharedRooms | null;
}

/** Called when the rooms of a tenant are loaded. Its result is called when they are unloaded. */
export type OpenListener = (tenant: TenantRooms) => (() => void) | undefined;

interface Loaded {
  readonly opening: Promise<TenantRooms>;
  /** Null while it is loading. */
  tenant: TenantRooms | null;
  readonly onUnload: (() => void)[];
  /** Requests that must end before another gateway becomes the owner. */
  readonly running: Set<Promise<unknown>>;
  /** Number of times that it was asked for. */
  uses: number;
  /** Unix milliseconds. */
  usedAt: number;
}

/** Time without clients and requests after which the rooms of a tenant are unloaded, and interval of the check, in ms. */
const IDLE_MS = 10 * 60_000;
const CHECK_MS = 60_000;
/** Kind of the claims of rooms. */
const CLAIM = "rooms";
/** Calls that ask another gateway to load the rooms of a tenant, and to sweep them. */
const LOAD = "rooms.load";
const SWEEP = "rooms.sweep";
/** Time for which a gateway that gives up rooms waits for another one to load them, in ms. */
const LOAD_MS = 2000;

/**
 * The rooms of all tenants. Loads those of a tenant, and the code that serves them, on first use. In a cluster, the gateway that has loaded
 * them is their owner. A tenant is the unit, because a connection of Socket.IO has one cursor for all its rooms.
 */
export class RoomDirectory {
  readonly #options: RoomDirectoryOptions;
  readonly #loaded = new Map<string, Loaded>();
  /** Loads and unloads a tenant in turn, so that a late release cannot drop a new claim. */
  readonly #moves = new SerialQueue();
  readonly #listeners: OpenListener[] = [];
  #checks: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(options: RoomDirectoryOptions) {
    this.#options = options;
    const { gateways } = options;
    // At once, so that agents answer the events that the former owner has left.
    gateways.adopt(CLAIM, async ({ key, tenantId }) =>
      options.gate.isActive(tenantId) ? (await this.of(tenantId)).sweep() : gateways.release(key),
    );
    gateways.serve<string>(LOAD, async (tenantId) => void (await this.of(tenantId)));
    gateways.serve<string>(SWEEP, (tenantId) => this.#sweep(tenantId));
  }

  /**
   * Returns the rooms of a tenant. Keep the result only while a client is connected.
   *
   * @throws GatewayError CONFIG_UNAVAILABLE, SHUTTING_DOWN, TENANT_SUSPENDED, TENANT_ARCHIVED
   * @throws OwnedElsewhereError
   */
  async of(tenantId: string): Promise<TenantRooms> {
    const loaded = this.#find(tenantId);
    return loaded.tenant ?? loaded.opening;
  }

  /** Runs a request with the rooms of a tenant, which do not move to another gateway meanwhile. Throws like `of`. */
  async use<Result>(tenantId: string, run: (tenant: TenantRooms) => Promise<Result>): Promise<Result> {
    const { tenant, opening, running } = this.#find(tenantId);
    const result = tenant === null ? opening.then(run) : run(tenant);
    if (this.#options.shared === null) return result;
    running.add(result);
    return result.finally(() => running.delete(result));
  }

  /** Returns false if a tenant certainly has no rooms. Neither loads nor claims them. */
  async mayHaveRooms(tenantId: string): Promise<boolean> {
    const { gate, predefined, store } = this.#options;
    gate.check(tenantId);
    if (this.#loaded.has(tenantId) || Object.values(predefined).some(({ tenants }) => tenants?.includes(tenantId) ?? true)) return true;
    if (!(await store.mayHaveEntries())) return false;
    const first = store.tenant(tenantId).then((configuration) => configuration.list(roomsNamespace(tenantId), { limit: 1 }));
    // The owner of the rooms can answer without the store.
    return first.then(({ items }) => items.length > 0).catch(() => true);
  }

  /** Returns the ID of the log of each room; null for a room that does not exist. Throws like `of`. */
  async logIdsOf(tenantId: string, roomIds: readonly string[]): Promise<(string | null)[]> {
    const tenant = (await this.mayHaveRooms(tenantId)) ? await this.of(tenantId) : null;
    return roomIds.map((roomId) => tenant?.rooms.get(roomId)?.channel.logId ?? null);
  }

  /** Whether other gateways can own rooms. */
  get isShared(): boolean {
    return this.#options.shared !== null;
  }

  /** Adds a listener. Add all while the services are created. */
  onOpen(listener: OpenListener): void {
    this.#listeners.push(listener);
  }

  /** Counts what is in use, for metrics. */
  count(): RoomCounts {
    const all = this.#tenants().map(({ rooms }) => rooms);
    const sizes = all.flatMap((rooms) => rooms.list().map(({ size }) => size)).filter((size) => size > 0);
    const clients = all.reduce((sum, rooms) => sum + [...rooms.clients()].length, 0);
    return { occupied: sizes.length, participants: sizes.reduce((sum, size) => sum + size, 0), clients };
  }

  /** Removes old events, and logs without a room. A failure affects only its tenant. */
  async sweep(tenantIds: readonly string[]): Promise<void> {
    const { storage, gate, gateways, shared, logger } = this.#options;
    for (const tenantId of tenantIds) {
      if (this.#isClosed || !gate.isActive(tenantId)) continue;
      try {
        const hasLogs = shared === null ? existsSync(storage.layout.rooms(tenantId)) : await shared.hasLogs(tenantId);
        if (!hasLogs) continue;
        await this.#sweep(tenantId).catch((error: unknown) => {
          if (!(error instanceof OwnedElsewhereError)) throw error;
          return gateways.call(error.owner, SWEEP, tenantId);
        });
      } catch (error) {
        if (!this.#isClosed) logger.warn({ tenantId, error }, "sweeping the logs of rooms failed");
      }
    }
  }

  /** Unloads the rooms of a tenant, and closes their database. */
  async stop(tenantId: string): Promise<void> {
    await this.#unload(tenantId);
    await this.#options.storage.closeRooms(tenantId);
  }

  /** Removes the events of a stopped tenant that are outside of its folder. */
  async purge(tenantId: string): Promise<void> {
    await this.#options.shared?.purge(tenantId);
  }

  /** Releases the rooms of all tenants. Their clients lose their connections, and resume at the next owner. */
  async handOver(): Promise<void> {
    await Promise.all([...this.#loaded.keys()].map((tenantId) => this.#unloadInBackground(tenantId, { isOffered: true })));
  }

  /** Unloads all rooms. Does not wait for those that are still loading, which have no events. */
  async close(): Promise<void> {
    this.#isClosed = true;
    clearInterval(this.#checks);
    await Promise.all(this.#tenants().map(({ tenantId }) => this.#unloadInBackground(tenantId, { isOffered: true })));
  }

  /** Returns the tenants whose rooms are loaded. */
  #tenants(): TenantRooms[] {
    return [...this.#loaded.values()].flatMap(({ tenant }) => tenant ?? []);
  }

  #find(tenantId: string): Loaded {
    if (this.#isClosed) throw shuttingDown();
    this.#options.gate.check(tenantId);
    const loaded = this.#loaded.get(tenantId) ?? this.#load(tenantId);
    loaded.usedAt = this.#options.now();
    loaded.uses++;
    return loaded;
  }

  async #sweep(tenantId: string): Promise<void> {
    const tenant = await this.of(tenantId);
    await tenant.sweep();
    // Otherwise the gateway that starts first would own the rooms of all tenants.
    if (this.isShared && this.#loaded.get(tenantId)?.uses === 1 && !tenant.hasAgents) await this.#unload(tenantId);
  }

  #load(tenantId: string): Loaded {
    const open = async () => {
      await this.#options.gateways.claim({ key: claimKey(tenantId), tenantId });
      const tenant = await this.#open(tenantId).catch(async (error: unknown) => {
        await this.#options.gateways.release(claimKey(tenantId));
        throw error;
      });
      loaded.onUnload.push(...this.#listeners.flatMap((listener) => listener(tenant) ?? []));
      loaded.tenant = tenant;
      return tenant;
    };
    const loaded: Loaded = { opening: this.#moves.run(tenantId, open), tenant: null, onUnload: [], running: new Set(), uses: 0, usedAt: 0 };
    this.#loaded.set(tenantId, loaded);
    loaded.opening.catch(() => {
      if (this.#loaded.get(tenantId) === loaded) this.#loaded.delete(tenantId);
    });
    this.#checks ??= setInterval(() => this.#unloadIdle(), CHECK_MS).unref();
    return loaded;
  }

  async #open(tenantId: string): Promise<TenantRooms> {
    const { TenantRooms } = await import("./tenant-rooms.ts");
    const tenant = await TenantRooms.open(tenantId, this.#options, await this.#options.shared?.logsOf(tenantId, this.#options));
    if (!this.#isClosed) return tenant;
    await tenant.close();
    throw shuttingDown();
  }

  #unload(tenantId: string): Promise<void> {
    const loaded = this.#loaded.get(tenantId);
    this.#loaded.delete(tenantId);
    return this.#moves.run(tenantId, async () => {
      // The request that has loaded it reports a failure.
      const tenant = await loaded?.opening.catch(() => undefined);
      if (loaded === undefined || tenant === undefined) return;
      await Promise.allSettled(loaded.running);
      for (const run of loaded.onUnload) run();
      await (this.isShared ? tenant.giveUp() : tenant.close());
      await this.#options.gateways.release(claimKey(tenantId));
    });
  }

  /** @param options `isOffered` to other gateways if agents have to continue there */
  async #unloadInBackground(tenantId: string, { isOffered = false } = {}): Promise<void> {
    const hasAgents = this.#loaded.get(tenantId)?.tenant?.hasAgents ?? false;
    try {
      await this.#unload(tenantId);
      if (isOffered && hasAgents) await this.#offer(tenantId);
    } catch (error) {
      this.#options.logger.warn({ tenantId, error }, "unloading rooms failed");
    }
  }

  /** Asks another gateway to load the rooms of a tenant. If none can, their next use does. */
  async #offer(tenantId: string): Promise<void> {
    const { gateways } = this.#options;
    const signal = AbortSignal.timeout(LOAD_MS);
    for (const peer of gateways.others) {
      try {
        return await gateways.call(peer, LOAD, tenantId, signal);
      } catch (error) {
        if (signal.aborted) return;
        if (!(error instanceof Unreachable || error instanceof OwnedElsewhereError || error instanceof GatewayError)) throw error;
      }
    }
  }

  #unloadIdle(): void {
    const now = this.#options.now();
    for (const [tenantId, loaded] of this.#loaded) {
      if (loaded.tenant === null || !Iterator.from(loaded.tenant.rooms.clients()).next().done) loaded.usedAt = now;
      else if (now - loaded.usedAt >= IDLE_MS) void this.#unloadInBackground(tenantId);
    }
  }
}

function claimKey(tenantId: string): string {
  return `${CLAIM}/${tenantId}`;
}
