import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Config } from "../../core/config/environment.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { shuttingDown } from "../../core/request/gateway-error.ts";
import { ALONE, type Gateways } from "../../core/util/gateways.ts";
import { isMissing } from "../../files/workspace/direct-call.ts";
import { CallGate } from "./call-gate.ts";
import type { OwnConcordance } from "./concordance-store/own-concordance.ts";
import { inTime, unavailable } from "./config-errors.ts";
import { tenantNamespace } from "./namespaces.ts";
import type { OpenStore } from "./open-store.ts";
import type { ChangeRecorder, ConnectStore } from "./store-connection.ts";
import type { TenantConfiguration } from "./tenant-configuration.ts";

export interface ConfigStoreOptions extends Pick<ModuleContext, "logger" | "now"> {
  readonly config: Pick<Config, "concordance" | "dataDir">;
  /** `ALONE` by default. */
  readonly gateways?: Gateways;
  /** Loads the store that a cluster has in place of the embedded Concordance; null without a cluster. */
  readonly clusterStore?: (() => Promise<ConnectStore>) | null;
  /** Records every change. */
  readonly recorder: ChangeRecorder;
}

/** Folder of the embedded Concordance within the gateway's data folder. */
export const OWN_FOLDER = "concordance";
/** Maximum time that a request waits for the embedded Concordance to start, in ms. It can take seconds on a busy machine. */
const OWN_START_MS = 30_000;

/**
 * Access to the configuration store. The client is loaded, and the embedded Concordance started, on first use: most development
 * gateways never need them.
 */
export class ConfigStore {
  readonly #options: ConfigStoreOptions;
  #opening: Promise<OpenStore> | null = null;
  #open: OpenStore | null = null;
  #own: OwnConcordance | null = null;
  readonly #gate = new CallGate();
  readonly #opens = Promise.withResolvers<void>();
  #isClosed = false;

  constructor(options: ConfigStoreOptions) {
    this.#options = options;
  }

  /** Resolves when the first use has opened the store. */
  get whenOpen(): Promise<void> {
    return this.#opens.promise;
  }

  /** Returns the configuration of a tenant. @throws GatewayError CONFIG_UNAVAILABLE, SHUTTING_DOWN */
  async tenant(tenantId: string): Promise<TenantConfiguration> {
    if (this.#isClosed) throw shuttingDown();
    if (this.#gate.pause !== null) await this.#gate.pause;
    const open = this.#open ?? (await inTime(this.#opened(), this.#startLimit));
    return open.tenant(tenantId);
  }

  /** Like `tenant`, but returns null instead of creating the store, so that reading starts no process. */
  async existing(tenantId: string): Promise<TenantConfiguration | null> {
    return (await this.mayHaveEntries()) ? this.tenant(tenantId) : null;
  }

  /** See `StoreConnection.namespaces`. @throws GatewayError CONFIG_UNAVAILABLE */
  async namespaces(root: string): Promise<readonly string[]> {
    return (await inTime(this.#opened(), this.#startLimit)).namespaces(root);
  }

  /** Returns false if the store has not been created yet, and therefore has no entries. */
  async mayHaveEntries(): Promise<boolean> {
    if (this.#opening !== null || !this.#isEmbedded) return true;
    return !(await isMissing(true, this.#ownFolder)) || this.#opening !== null;
  }

  /**
   * Removes the configuration of a tenant. The embedded Concordance also erases its history, while requests of other tenants wait. Calls must not
   * overlap.
   */
  async purge(tenantId: string): Promise<void> {
    if (!(await this.mayHaveEntries())) return;
    const open = await inTime(this.#opened(), this.#startLimit);
    open.release(tenantId);
    const own = this.#own;
    if (own === null) return open.deleteAll(tenantId);
    let erasing = Promise.resolve();
    await this.#gate.whilePaused(() => {
      erasing = own.erase(tenantNamespace(tenantId));
      const serving = erasing.then(() => open.check());
      // After a failure, or after the time limit, requests report themselves that the store is unavailable.
      return inTime(serving, OWN_START_MS).catch(() => undefined);
    });
    await erasing;
  }

  /** Checks the store for `/ready`. Succeeds if the embedded Concordance was not needed yet. @throws GatewayError CONFIG_UNAVAILABLE */
  async check(): Promise<void> {
    if (this.#opening === null && this.#isEmbedded) return;
    const open = await inTime(this.#opened());
    await open.check();
  }

  /** Disconnects, and stops the embedded Concordance. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#open?.close();
    await this.#own?.close();
  }

  get #isEmbedded(): boolean {
    return this.#options.config.concordance === null && !this.#options.clusterStore;
  }

  get #ownFolder(): string {
    return join(this.#options.config.dataDir, OWN_FOLDER);
  }

  /** Time to wait for the embedded Concordance, in ms. Only its first start gets the full time: after a crash it may never serve. */
  get #startLimit(): number {
    // In a cluster, opening only loads code.
    const isSlow = this.#isEmbedded ? !this.#own?.hasFailed : this.#options.gateways?.isCluster;
    return isSlow ? OWN_START_MS : LIMITS.configTimeout;
  }

  #opened(): Promise<OpenStore> {
    this.#opening ??= this.#begin().catch((error: unknown) => {
      this.#opening = null;
      if (!this.#isClosed) this.#options.logger.error({ error }, "failed to open the configuration store");
      throw unavailable();
    });
    return this.#opening;
  }

  async #begin(): Promise<OpenStore> {
    const { gateways = ALONE, now, logger, recorder } = this.#options;
    const { OpenStore } = await import("./open-store.ts");
    const connect = await this.#connector();
    if (this.#isClosed) throw unavailable();
    this.#open = new OpenStore({ connect, gateways, now, logger, recorder });
    this.#opens.resolve();
    return this.#open;
  }

  async #connector(): Promise<ConnectStore> {
    const { config, clusterStore } = this.#options;
    if (config.concordance === null && clusterStore) return clusterStore();
    const { concordanceAt } = await import("./concordance-store/concordance-connection.ts");
    return config.concordance === null ? this.#gate.guard(concordanceAt(await this.#startOwn())) : concordanceAt(config.concordance);
  }

  async #startOwn(): Promise<{ addresses: readonly string[]; apiKey: string }> {
    if (this.#own === null) {
      const { OwnConcordance } = await import("./concordance-store/own-concordance.ts");
      const { ownKeys } = await import("./concordance-store/own-keys.ts");
      const keys = await ownKeys(`${this.#ownFolder}-keys.json`);
      if (this.#isClosed) throw unavailable();
      this.#own = new OwnConcordance({ folder: this.#ownFolder, keys, logger: this.#options.logger });
    }
    return { addresses: [await this.#own.address], apiKey: this.#own.apiKey };
  }
}
