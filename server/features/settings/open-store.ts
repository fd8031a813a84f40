import type { ModuleContext } from "../../core/modules/module.ts";
import { actorFinder, ChangeActors } from "./change-actors.ts";
import { EntryCache } from "./entry-cache.ts";
import { tenantNamespace } from "./namespaces.ts";
import type { ChangeRecorder, ChangeSource, ConnectStore, StoreConnection } from "./store-connection.ts";
import { toGatewayError } from "./store-errors.ts";
import { TenantConfiguration } from "./tenant-configuration.ts";

export interface OpenStoreOptions extends Pick<ModuleContext, "gateways" | "logger" | "now"> {
  readonly connect: ConnectStore;
  readonly recorder: ChangeRecorder;
}

/** Size of the entry cache that all tenants share. */
const CACHED_ENTRIES = 10_000;
const CACHED_BYTES = 32 * 1024 * 1024;
/** Idle time after which a tenant is released, and interval of the check, in ms. */
const IDLE_MS = 5 * 60_000;
const LOOK_MS = 60_000;
/** Time that the gateway that has made a change has to record it, before the other gateways try to, in ms. */
const RECORD_MS = 1000;
/** Notification that a tenant is being purged. */
const PURGED = "configuration/purged";

/** Connected configuration store: one client that all tenants share. */
export class OpenStore {
  readonly #options: OpenStoreOptions;
  readonly #connection: StoreConnection;
  readonly #actorOf: ChangeSource["actorOf"];
  readonly #actors = new ChangeActors();
  readonly #cache = new EntryCache(CACHED_ENTRIES, CACHED_BYTES);
  readonly #tenants = new Map<string, TenantConfiguration>();
  readonly #looks: NodeJS.Timeout;
  /** Timers of delayed recordings, by tenant. */
  readonly #recordings = new Map<string, NodeJS.Timeout>();
  #isReachable = false;

  constructor(options: OpenStoreOptions) {
    const { connect, gateways, logger } = options;
    this.#options = options;
    this.#actorOf = actorFinder(this.#actors, gateways);
    this.#connection = connect(({ isReachable, hasLost, problem }) => {
      if (problem !== null) logger.warn({ problem }, "lost connection to the configuration store");
      this.#isReachable = isReachable;
      if (hasLost || !isReachable) for (const tenant of this.#tenants.values()) tenant.lostTouch();
    });
    gateways.subscribe<string>(PURGED, (tenantId) => this.release(tenantId));
    this.#looks = setInterval(() => this.closeIdle(options.now() - IDLE_MS), LOOK_MS).unref();
  }

  /** Returns the configuration of a tenant. It is watched from the first call until it has been idle for some minutes. */
  tenant(tenantId: string): TenantConfiguration {
    const { gateways, now, logger, recorder } = this.#options;
    const { client, history } = this.#connection;
    let tenant = this.#tenants.get(tenantId);
    if (tenant === undefined) {
      const source: ChangeSource = {
        tenantId,
        namespace: tenantNamespace(tenantId),
        position: () => this.#connection.position(),
        read: (since) => history.read(tenantNamespace(tenantId), since),
        actorOf: this.#actorOf,
      };
      tenant = new TenantConfiguration({
        client,
        reader: history,
        tenantId,
        cache: this.#cache,
        actors: this.#actors,
        onChanged: gateways.isCluster ? () => this.#recordLater(source) : () => recorder.record(source),
        onWritten: gateways.isCluster ? () => recorder.record(source) : () => undefined,
        isShared: gateways.isCluster,
        isReachable: () => this.#isReachable,
        now,
        logger,
      });
      this.#tenants.set(tenantId, tenant);
    }
    tenant.usedAt = now();
    return tenant;
  }

  /** Releases tenants without subscriptions that were last used before a time. @param since Unix milliseconds */
  closeIdle(since: number): void {
    for (const [tenantId, tenant] of this.#tenants) {
      if (tenant.usedAt <= since && !tenant.isFollowed) this.release(tenantId);
    }
  }

  /** Ends the watch of a tenant, and drops its cached entries. */
  release(tenantId: string): void {
    this.#tenants.get(tenantId)?.close();
    this.#tenants.delete(tenantId);
    clearTimeout(this.#recordings.get(tenantId));
    this.#recordings.delete(tenantId);
  }

  /** Deletes all entries of a tenant. */
  async deleteAll(tenantId: string): Promise<void> {
    await this.#options.gateways.publish(PURGED, tenantId);
    await this.#connection.deleteTree(tenantNamespace(tenantId)).catch((error: unknown) => Promise.reject(toGatewayError(error)));
  }

  /** See `StoreConnection.namespaces`. @throws GatewayError CONFIG_UNAVAILABLE */
  namespaces(root: string): Promise<readonly string[]> {
    return this.#connection.namespaces(root).catch((error: unknown) => Promise.reject(toGatewayError(error)));
  }

  /** @throws GatewayError CONFIG_UNAVAILABLE */
  async check(): Promise<void> {
    try {
      await this.#connection.position();
    } catch (error) {
      throw toGatewayError(error);
    }
  }

  /** Closes all watches and connections. */
  close(): void {
    clearInterval(this.#looks);
    for (const tenantId of [...this.#tenants.keys()]) this.release(tenantId);
    this.#connection.close();
  }

  /** Records what is left after a delay: expiries, and the changes of a gateway that has ended meanwhile. */
  #recordLater(source: ChangeSource): void {
    const { tenantId } = source;
    if (this.#recordings.has(tenantId)) return;
    const record = () => {
      this.#recordings.delete(tenantId);
      this.#options.recorder.record(source);
    };
    this.#recordings.set(tenantId, setTimeout(record, RECORD_MS).unref());
  }
}
