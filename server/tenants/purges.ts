import type { PurgeProgress } from "../../generated/gateway/types.ts";
import { SerialQueue } from "../foundation/serial-queue.ts";
import type { PlatformDatabase } from "../platform/platform-database.ts";
import { platformEntry } from "../platform/platform-entry.ts";
import type { TenantGate } from "../platform/tenant-gate.ts";
import { GatewayError } from "../request/gateway-error.ts";
import { BY_GATEWAY } from "../storage/journal-entry.ts";
import { type StoredTenant, subjectOf, type TenantStore, writeTenant } from "./tenant-store.ts";

/** A step of a purge. It runs again if it fails, or if the gateway is killed before its end is stored. */
export interface PurgeStep {
  readonly name: string;
  run(tenantId: string): Promise<void>;
}

export interface PurgesOptions {
  readonly platform: PlatformDatabase;
  readonly store: Pick<TenantStore, "read" | "states">;
  readonly gate: Pick<TenantGate, "set">;
  /** Ends everything that runs in a tenant. */
  readonly stop: (tenantId: string) => Promise<void>;
  /** Returns the steps in their order. */
  readonly steps: () => readonly PurgeStep[];
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
  /** Logs a failure that is not reported to a client. */
  readonly warn: (tenantId: string, sessionId: string, message: string, error: unknown) => void;
}

/** Name of the step that precedes the stored ones. */
const STOP = "stop";
/** Delay before a failed step runs again, in ms. It doubles with each failure. */
const RETRY_MS = 250;
const LONGEST_RETRY_MS = 60_000;
/** Time that a running step has to end when the gateway shuts down, in ms. The next start repeats one that does not. */
const SHUTDOWN_MS = 2000;

/** Purges tenants in the background, one after the other. A purge is no job, because jobs are kept in the registry that it removes. */
export class Purges {
  readonly #options: PurgesOptions;
  readonly #queue = new SerialQueue();
  readonly #progress = new Map<string, PurgeProgress>();
  #isClosing = false;

  constructor(options: PurgesOptions) {
    this.#options = options;
  }

  /** Continues the purges that an earlier process has begun. */
  async resumeAll(): Promise<void> {
    for (const [tenantId, state] of await this.#options.store.states()) if (state === "purging") this.begin(tenantId);
  }

  /** Purges a tenant whose state is `purging`, unless that is being done. */
  begin(tenantId: string): void {
    if (this.#progress.has(tenantId)) return;
    this.#progress.set(tenantId, { step: STOP });
    // The tenant must not keep running while the purges of others come first.
    void this.#attempt(tenantId, 0, this.#options.stop(tenantId));
  }

  progressOf(tenantId: string): PurgeProgress {
    return this.#progress.get(tenantId) ?? { step: STOP };
  }

  /** Begins no further step, and waits briefly for the one that is running. */
  async close(): Promise<void> {
    this.#isClosing = true;
    const late = Promise.withResolvers<void>();
    const timer = setTimeout(late.resolve, SHUTDOWN_MS);
    await Promise.race([this.#queue.run("", async () => undefined), late.promise]);
    clearTimeout(timer);
  }

  /** @param stopping resolves when nothing runs in the tenant */
  async #attempt(tenantId: string, failures: number, stopping: Promise<void>): Promise<void> {
    try {
      await stopping;
      await this.#queue.run("", () => this.#runSteps(tenantId));
    } catch (error) {
      if (this.#isClosing) return;
      const { step } = this.progressOf(tenantId);
      this.#options.warn(tenantId, "", `the step ${step} of a purge failed`, error);
      this.#progress.set(tenantId, { step, error: error instanceof GatewayError ? error.message : "The gateway's log has the cause." });
      const again = () => {
        if (!this.#isClosing) void this.#attempt(tenantId, failures + 1, step === STOP ? this.#options.stop(tenantId) : stopping);
      };
      setTimeout(again, Math.min(RETRY_MS * 2 ** failures, LONGEST_RETRY_MS)).unref();
    }
  }

  async #runSteps(tenantId: string): Promise<void> {
    const { platform, store, steps } = this.#options;
    if (this.#isClosing) return;
    let tenant = await store.read(tenantId);
    if (tenant?.state !== "purging") return void this.#progress.delete(tenantId);
    for (const step of steps()) {
      if (this.#isClosing) return;
      if (tenant.purgedSteps.includes(step.name)) continue;
      if (this.progressOf(tenantId).step !== step.name) this.#progress.set(tenantId, { step: step.name });
      await step.run(tenantId);
      tenant = { ...tenant, purgedSteps: [...tenant.purgedSteps, step.name] };
      await platform.transact([writeTenant(tenant)]);
    }
    await this.#finish(tenant);
  }

  async #finish(tenant: StoredTenant): Promise<void> {
    const { platform, gate, now } = this.#options;
    const { id, totals, version } = tenant;
    const time = now();
    const change = { subject: subjectOf(id), data: totals ?? {}, before: { state: "purging" }, after: { state: "purged" } };
    await platform.transact([
      writeTenant({ ...tenant, state: "purged", purgedSteps: [], stateChangedAt: time, version: version + 1 }),
      platformEntry(BY_GATEWAY, { type: "tenant.purged", ...change }, time),
    ]);
    gate.set(id, "purged");
    this.#progress.delete(id);
  }
}
