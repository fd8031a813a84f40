import { existsSync } from "node:fs";
import type { RoomCounts } from "../observability/metrics.ts";
import type { TenantGate } from "../platform/tenant-gate.ts";
import { GatewayError } from "../request/gateway-error.ts";
import type { TenantRooms, TenantRoomsOptions } from "./tenant-rooms.ts";

export interface RoomDirectoryOptions extends TenantRoomsOptions {
  readonly gate: Pick<TenantGate, "check" | "isActive">;
}

/** Called when the rooms of a tenant are loaded. Its result is called when they are unloaded. */
export type OpenListener = (tenant: TenantRooms) => (() => void) | undefined;

interface Loaded {
  readonly opening: Promise<TenantRooms>;
  /** Null while it is loading. */
  tenant: TenantRooms | null;
  readonly onUnload: (() => void)[];
  /** Unix milliseconds. */
  usedAt: number;
}

/** Time without clients and requests after which the rooms of a tenant are unloaded, and interval of the check, in ms. */
const IDLE_MS = 10 * 60_000;
const CHECK_MS = 60_000;

/** The rooms of all tenants. Loads those of a tenant, and the code that serves them, on first use. */
export class RoomDirectory {
  readonly #options: RoomDirectoryOptions;
  readonly #loaded = new Map<string, Loaded>();
  readonly #listeners: OpenListener[] = [];
  #checks: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(options: RoomDirectoryOptions) {
    this.#options = options;
  }

  /**
   * Returns the rooms of a tenant. Keep the result only for a request, or while a client is connected.
   *
   * @throws GatewayError CONFIG_UNAVAILABLE, SHUTTING_DOWN, TENANT_SUSPENDED, TENANT_ARCHIVED
   */
  async of(tenantId: string): Promise<TenantRooms> {
    if (this.#isClosed) throw new GatewayError("SHUTTING_DOWN", "The gateway is shutting down.");
    this.#options.gate.check(tenantId);
    const loaded = this.#loaded.get(tenantId) ?? this.#load(tenantId);
    loaded.usedAt = this.#options.now();
    return loaded.tenant ?? loaded.opening;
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
    const { storage, gate, warn } = this.#options;
    for (const tenantId of tenantIds) {
      if (this.#isClosed || !gate.isActive(tenantId) || !existsSync(storage.layout.rooms(tenantId))) continue;
      try {
        await (await this.of(tenantId)).sweep();
      } catch (error) {
        if (!this.#isClosed) warn(tenantId, "", "sweeping the logs of rooms failed", error);
      }
    }
  }

  /** Unloads the rooms of a tenant, and closes their database. */
  async stop(tenantId: string): Promise<void> {
    await this.#unload(tenantId);
    await this.#options.storage.closeRooms(tenantId);
  }

  /** Unloads all rooms. Does not wait for those that are still loading, which have no events. */
  async close(): Promise<void> {
    this.#isClosed = true;
    clearInterval(this.#checks);
    await Promise.all(this.#tenants().map(({ tenantId }) => this.#unloadInBackground(tenantId)));
  }

  /** Returns the tenants whose rooms are loaded. */
  #tenants(): TenantRooms[] {
    return [...this.#loaded.values()].flatMap(({ tenant }) => tenant ?? []);
  }

  #load(tenantId: string): Loaded {
    const open = async () => {
      const { TenantRooms } = await import("./tenant-rooms.ts");
      const tenant = await TenantRooms.open(tenantId, this.#options);
      if (this.#isClosed) {
        await tenant.close();
        throw new GatewayError("SHUTTING_DOWN", "The gateway is shutting down.");
      }
      loaded.onUnload.push(...this.#listeners.flatMap((listener) => listener(tenant) ?? []));
      loaded.tenant = tenant;
      return tenant;
    };
    const loaded: Loaded = { opening: open(), tenant: null, onUnload: [], usedAt: 0 };
    this.#loaded.set(tenantId, loaded);
    loaded.opening.catch(() => {
      if (this.#loaded.get(tenantId) === loaded) this.#loaded.delete(tenantId);
    });
    this.#checks ??= setInterval(() => this.#unloadIdle(), CHECK_MS).unref();
    return loaded;
  }

  async #unload(tenantId: string): Promise<void> {
    const loaded = this.#loaded.get(tenantId);
    if (loaded === undefined) return;
    this.#loaded.delete(tenantId);
    // The request that has loaded it reports a failure.
    const tenant = await loaded.opening.catch(() => null);
    for (const run of loaded.onUnload) run();
    await tenant?.close();
  }

  #unloadInBackground(tenantId: string): Promise<void> {
    return this.#unload(tenantId).catch((error: unknown) => this.#options.warn(tenantId, "", "unloading rooms failed", error));
  }

  #unloadIdle(): void {
    const now = this.#options.now();
    for (const [tenantId, loaded] of this.#loaded) {
      if (loaded.tenant === null || !Iterator.from(loaded.tenant.rooms.clients()).next().done) loaded.usedAt = now;
      else if (now - loaded.usedAt >= IDLE_MS) void this.#unloadInBackground(tenantId);
    }
  }
}
