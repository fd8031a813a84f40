import { ConcordanceClient } from "#concordance-client";
import { LIMITS } from "../../generated/gateway/limits.ts";
import type { Logger } from "../observability/logger.ts";
import { ChangeOrigins } from "./change-origins.ts";
import { ChangeReader } from "./change-reader.ts";
import type { ChangeRecorder, ChangeSource } from "./change-recorder.ts";
import { EntryCache } from "./entry-cache.ts";
import { tenantNamespace } from "./namespaces.ts";
import { toGatewayError } from "./store-errors.ts";
import { TenantConfiguration } from "./tenant-configuration.ts";

export interface OpenStoreOptions {
  /** Nodes of the cluster as `host:port`. */
  readonly addresses: readonly string[];
  readonly apiKey: string;
  /** Unix milliseconds. */
  readonly now: () => number;
  readonly log: Logger;
  readonly recorder: ChangeRecorder;
}

/** Size of the entry cache that all tenants share. */
const CACHED_ENTRIES = 10_000;
const CACHED_BYTES = 32 * 1024 * 1024;
/** Idle time after which a tenant is released, and interval of the check, in ms. */
const IDLE_MS = 5 * 60_000;
const LOOK_MS = 60_000;

/** Connected configuration store: one client that all tenants share. */
export class OpenStore {
  readonly #options: OpenStoreOptions;
  readonly #client: ConcordanceClient;
  readonly #reader: ChangeReader;
  readonly #origins = new ChangeOrigins();
  readonly #cache = new EntryCache(CACHED_ENTRIES, CACHED_BYTES);
  readonly #tenants = new Map<string, TenantConfiguration>();
  readonly #looks: NodeJS.Timeout;
  #connected: readonly string[] = [];
  #isReachable = false;

  /** Does not connect before the first call. */
  constructor(options: OpenStoreOptions) {
    const { addresses, apiKey, log } = options;
    this.#options = options;
    this.#reader = new ChangeReader({ addresses, apiKey });
    this.#client = new ConcordanceClient({
      addresses,
      apiKey,
      timeoutMs: LIMITS.configTimeout,
      onState: ({ connected, leader, problem }) => {
        if (problem !== null) log.warn({ problem: problem.message }, "lost connection to the configuration store");
        const hasLost = this.#connected.some((address) => !connected.includes(address));
        this.#connected = connected;
        this.#isReachable = connected.length > 0 && leader !== null;
        if (hasLost || !this.#isReachable) for (const tenant of this.#tenants.values()) tenant.lostTouch();
      },
    });
    this.#looks = setInterval(() => this.letGo(options.now() - IDLE_MS), LOOK_MS).unref();
  }

  /** Returns the configuration of a tenant. It is watched from the first call until it has been idle for some minutes. */
  tenant(tenantId: string): TenantConfiguration {
    const { now, log, recorder } = this.#options;
    let tenant = this.#tenants.get(tenantId);
    if (tenant === undefined) {
      const source: ChangeSource = {
        tenantId,
        namespace: tenantNamespace(tenantId),
        position: () => this.#client.status({ consistency: "linearizable" }),
        read: (since) => this.#reader.read(tenantNamespace(tenantId), since),
        originOf: (change) => this.#origins.of(change),
      };
      tenant = new TenantConfiguration({
        client: this.#client,
        reader: this.#reader,
        tenantId,
        cache: this.#cache,
        origins: this.#origins,
        onChanged: () => recorder.record(source),
        isReachable: () => this.#isReachable,
        now,
        log,
      });
      this.#tenants.set(tenantId, tenant);
    }
    tenant.usedAt = now();
    return tenant;
  }

  /** Releases tenants without subscriptions that were last used before a time. @param since Unix milliseconds */
  letGo(since: number): void {
    for (const [tenantId, tenant] of this.#tenants) {
      if (tenant.usedAt <= since && !tenant.isFollowed) this.release(tenantId);
    }
  }

  /** Ends the watch of a tenant, and drops its cached entries. */
  release(tenantId: string): void {
    this.#tenants.get(tenantId)?.close();
    this.#tenants.delete(tenantId);
  }

  /** Deletes all entries of a tenant. @param temporary path for a temporary file */
  async deleteAll(tenantId: string, temporary: string): Promise<void> {
    const { deleteTree } = await import("./delete-tree.ts");
    await deleteTree({ ...this.#options, client: this.#client, temporary }, tenantNamespace(tenantId));
  }

  /** @throws GatewayError CONFIG_UNAVAILABLE */
  async check(): Promise<void> {
    try {
      await this.#client.status({ consistency: "linearizable" });
    } catch (error) {
      throw toGatewayError(error);
    }
  }

  /** Closes all watches and connections. */
  close(): void {
    clearInterval(this.#looks);
    for (const tenant of this.#tenants.values()) tenant.close();
    this.#tenants.clear();
    this.#reader.close();
    this.#client.close();
  }
}
