import type { PurgeProgress } from "../../../generated/gateway/types.ts";
import { Backoff } from "../../../packages/async/backoff.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import type { ModuleContext, PurgeStep } from "../../core/modules/module.ts";
import { platformEntry } from "../../core/platform/platform-entry.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { OwnedElsewhereError } from "../../core/util/gateways.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import type { TenantLifecycle } from "./tenant-lifecycle.ts";
import { type StoredTenant, type TenantStore, tenantSubject, writeTenant } from "./tenant-store.ts";

export interface PurgesOptions extends Pick<ModuleContext, "platform" | "gate" | "gateways" | "logger" | "now"> {
  readonly store: Pick<TenantStore, "read" | "states">;
  readonly lifecycle: Pick<TenantLifecycle, "stop">;
  /** Returns the steps in their order. */
  readonly steps: () => readonly PurgeStep[];
}

/** Name of the step that precedes the stored ones. */
const STOP = "stop";
/** Delays before a failed step runs again. */
const BACKOFF = { firstMs: 250, maxMs: 60_000 };
/** Time that a running step has to end when the gateway shuts down, in ms. The next start repeats one that does not. */
const SHUTDOWN_MS = 2000;

/** Kind of the claim of a purge, and topic of its progress. */
const PURGE = "purge";

/**
 * Purges tenants in the background, one after the other. A purge is not a job, because jobs are kept in the registry that it removes. One
 * gateway claims and runs it.
 */
export class Purges {
  readonly #options: PurgesOptions;
  readonly #queue = new SerialQueue();
  /** Tenants that this gateway purges, or is about to claim. */
  readonly #begun = new Set<string>();
  readonly #progress = new Map<string, PurgeProgress>();
  #isClosing = false;

  constructor(options: PurgesOptions) {
    this.#options = options;
    options.gateways.adopt(PURGE, async ({ key }) => this.begin(key.slice(`${PURGE}/`.length)));
    options.gateways.subscribe(PURGE, ([tenantId, progress]: [string, PurgeProgress]) => void this.#progress.set(tenantId, progress));
  }

  /** Continues the purges that an earlier process has begun. */
  async resumeAll(): Promise<void> {
    for (const [tenantId, state] of await this.#options.store.states()) if (state === "purging") this.begin(tenantId);
  }

  /** Purges a tenant whose state is `purging`, unless that is being done. */
  begin(tenantId: string): void {
    if (this.#begun.has(tenantId) || this.#isClosing) return;
    this.#begun.add(tenantId);
    void this.#attempt(tenantId, new Backoff(BACKOFF), false);
  }

  progressOf(tenantId: string): PurgeProgress {
    return this.#progress.get(tenantId) ?? { step: STOP };
  }

  /** Begins no further step, and waits briefly for the one that is running. */
  async close(): Promise<void> {
    this.#isClosing = true;
    await waitAtMost(
      this.#queue.run("", async () => undefined),
      SHUTDOWN_MS,
    );
  }

  /** @param wasStopped whether an earlier attempt has ended everything that runs in the tenant */
  async #attempt(tenantId: string, backoff: Backoff, wasStopped: boolean): Promise<void> {
    const { gateways, lifecycle } = this.#options;
    const key = `${PURGE}/${tenantId}`;
    let isStopped = wasStopped;
    try {
      // Without a tenant, because the purge removes the claims of its tenant.
      await gateways.claim({ key, tenantId: "" });
      // The tenant must not keep running while the purges of others come first.
      if (!isStopped) await lifecycle.stop(tenantId);
      isStopped = true;
      await this.#queue.run("", () => this.#runSteps(tenantId));
      if (this.#isClosing) return;
      await gateways.release(key);
      this.#begun.delete(tenantId);
    } catch (error) {
      if (error instanceof OwnedElsewhereError || this.#isClosing) return void this.#begun.delete(tenantId);
      const { step } = this.progressOf(tenantId);
      this.#options.logger.warn({ tenantId, step, error }, "step of a purge failed");
      this.#report(tenantId, { step, error: error instanceof GatewayError ? error.message : "The gateway's log has the cause." });
      const again = () => {
        if (!this.#isClosing) void this.#attempt(tenantId, backoff, isStopped);
      };
      setTimeout(again, backoff.next()).unref();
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
      if (this.progressOf(tenantId).step !== step.name) this.#report(tenantId, { step: step.name });
      await step.run(tenantId);
      tenant = { ...tenant, purgedSteps: [...tenant.purgedSteps, step.name] };
      await platform.transact([writeTenant(tenant)]);
    }
    await this.#finish(tenant);
  }

  #report(tenantId: string, progress: PurgeProgress): void {
    this.#progress.set(tenantId, progress);
    void this.#options.gateways.publish(PURGE, [tenantId, progress]);
  }

  async #finish(tenant: StoredTenant): Promise<void> {
    const { platform, gate, now } = this.#options;
    const { id, totals, version } = tenant;
    const time = now();
    const change = { subject: tenantSubject(id), data: totals ?? {}, before: { state: "purging" }, after: { state: "purged" } };
    await platform.transact([
      writeTenant({ ...tenant, state: "purged", purgedSteps: [], stateChangedAt: time, version: version + 1 }),
      platformEntry(BY_GATEWAY, { type: "tenant.purged", ...change }, time),
    ]);
    gate.set(id, "purged");
    this.#progress.delete(id);
  }
}
