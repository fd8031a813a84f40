import type { TenantState, TenantTotals } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { platformEntry } from "../../core/platform/platform-entry.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Actor } from "../../core/storage/journal-entry.ts";
import { onAllGateways, Unreachable } from "../../core/util/gateways.ts";
import { type Queue, SerialQueue } from "../../core/util/queues.ts";
import { copyClosedTenants } from "./closed-tenants.ts";
import { type StoredTenant, type TenantStore, tenantSubject, writeTenant } from "./tenant-store.ts";

/** A part of the gateway that keeps connections or work of tenants. Every gateway of a cluster calls both functions, possibly twice in a row. */
export interface TenantPart {
  /** Identifies the part in the log and in errors. */
  readonly name: string;
  /** Ends the connections and the work of a tenant, and closes its files. The gate rejects the tenant already. */
  readonly stop?: ((tenantId: string) => Promise<void>) | undefined;
  /** Continues the work of a tenant. The gate admits the tenant already. */
  readonly resume?: ((tenantId: string) => Promise<void>) | undefined;
}

export interface TenantLifecycleOptions extends Pick<ModuleContext, "storage" | "platform" | "gate" | "gateways" | "logger" | "now"> {
  readonly store: TenantStore;
  /** Returns the parts of the gateway in the order in which they stop. They resume in the opposite order. */
  readonly parts: () => readonly TenantPart[];
}

/** Type of the entry in the operators' journal for each state that an operator can request. */
const ENTRY_TYPES = {
  active: "tenant.resumed",
  suspended: "tenant.suspended",
  archived: "tenant.archived",
  purging: "tenant.purge_started",
} as const satisfies Partial<Record<TenantState, string>>;

/** An order to the parts of a gateway. */
export interface PartsOrder {
  readonly tenantId: string;
  readonly action: "stop" | "resume";
}

/** Changes the states of tenants. A state is stored before it takes effect, so that it holds after a kill. */
export class TenantLifecycle {
  readonly #options: TenantLifecycleOptions;
  readonly #changes: Queue;
  /** Orders to the parts of this gateway, by tenant. */
  readonly #orders = new SerialQueue();
  readonly #notifyAllGateways: (order: PartsOrder) => Promise<void>;

  constructor(options: TenantLifecycleOptions) {
    this.#options = options;
    this.#changes = options.gateways.queue("tenants");
    this.#notifyAllGateways = onAllGateways(options.gateways, "tenants.follow", (order: PartsOrder) => this.follow(order));
  }

  /** Runs a change of a tenant after the earlier ones. @param change gets null if there is no such tenant */
  inTurn<Result>(tenantId: string, change: (tenant: StoredTenant | null) => Promise<Result>): Promise<Result> {
    return this.#changes.run(tenantId.toLowerCase(), async () => change(await this.#options.store.read(tenantId)));
  }

  /**
   * Suspends, archives or resumes a tenant. Call it in turn. Resolves when all parts of all gateways have followed; if the tenant has the state
   * already, they do so again.
   *
   * @throws GatewayError INTERNAL if a part has failed. The tenant has the new state all the same.
   */
  async move(tenant: StoredTenant, state: "active" | "suspended" | "archived", actor: Actor): Promise<StoredTenant> {
    const moved = tenant.state === state ? tenant : await this.#store(tenant, state, actor);
    await this.#notifyParts(tenant.id, state === "active" ? "resume" : "stop");
    return moved;
  }

  /** Closes a tenant permanently, and forgets its name and note. Call it in turn. The purge stops the parts. */
  beginPurge(tenant: StoredTenant, actor: Actor): Promise<StoredTenant> {
    return this.#store({ ...tenant, name: tenant.id, note: "" }, "purging", actor);
  }

  /** Stops all parts for a tenant that the gate rejects. @throws GatewayError INTERNAL if a part has failed */
  stop(tenantId: string): Promise<void> {
    return this.#notifyParts(tenantId, "stop");
  }

  /** Stops or resumes the parts of this gateway, after earlier orders. @throws GatewayError INTERNAL if a part has failed */
  follow(order: PartsOrder): Promise<void> {
    return this.#orders.run(order.tenantId, () => this.#notifyOwnParts(order));
  }

  /** Returns the totals of a tenant; null if its registry cannot be read. */
  async totalsOf({ id, state, totals }: StoredTenant): Promise<TenantTotals | null> {
    if (state !== "active" && state !== "suspended") return totals;
    return this.#options.store.totals(id).catch((error: unknown) => {
      this.#options.logger.warn({ tenantId: id, error }, "counting the data of a tenant failed");
      return null;
    });
  }

  async #store(tenant: StoredTenant, state: keyof typeof ENTRY_TYPES, actor: Actor): Promise<StoredTenant> {
    const { storage, platform, gate, logger, now } = this.#options;
    const totals = state === "archived" || state === "purging" ? await this.totalsOf(tenant) : null;
    const moved = { ...tenant, state, totals, stateChangedAt: now(), version: tenant.version + 1 };
    const change = { subject: tenantSubject(tenant.id), data: {}, before: { state: tenant.state }, after: { state } };
    await platform.transact([writeTenant(moved), platformEntry(actor, { type: ENTRY_TYPES[state], ...change }, moved.stateChangedAt)]);
    gate.set(tenant.id, state);
    await copyClosedTenants(storage.layout, platform, logger);
    return moved;
  }

  async #notifyParts(tenantId: string, action: PartsOrder["action"]): Promise<void> {
    await this.#notifyAllGateways({ tenantId, action }).catch((error: unknown) => {
      if (!(error instanceof Unreachable)) throw error;
      throw new GatewayError("INTERNAL", "The state of the tenant is kept, but another gateway has not confirmed it. Repeat the request.");
    });
  }

  /** Calls all parts, also after one of them has failed. */
  async #notifyOwnParts({ tenantId, action }: PartsOrder): Promise<void> {
    const { parts, logger } = this.#options;
    const failed: string[] = [];
    for (const part of action === "stop" ? parts() : parts().toReversed()) {
      try {
        await part[action]?.(tenantId);
      } catch (error) {
        failed.push(part.name);
        logger.warn({ tenantId, action, part: part.name, error }, "starting or stopping a part of a tenant failed");
      }
    }
    if (failed.length === 0) return;
    const message = `The state of the tenant is kept, but the gateway failed to ${action} these parts: ${failed.join(", ")}.`;
    throw new GatewayError("INTERNAL", `${message} Its log has the cause. Repeat the request afterwards.`);
  }
}
