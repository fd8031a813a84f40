import type { TenantState } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../request/gateway-error.ts";

/** State of a tenant in which nothing runs. */
export type ClosedState = Exclude<TenantState, "active">;

/** Decides which tenants can be used. Has the states in memory, so that a check reads no file. */
export class TenantGate {
  readonly #closed = new Map<string, ClosedState>();
  /** Work that has passed the gate and is not complete, with its tenant. */
  readonly #running = new Map<Promise<unknown>, string>();

  /** Whether a tenant can be used. True for one that does not exist yet. */
  isActive(tenantId: string): boolean {
    return !this.#closed.has(tenantId);
  }

  /** Whether the purge of a tenant has begun. */
  isPurged(tenantId: string): boolean {
    const state = this.#closed.get(tenantId);
    return state === "purging" || state === "purged";
  }

  /** Returns the state of a tenant that cannot be used; undefined for others. */
  closedState(tenantId: string): ClosedState | undefined {
    return this.#closed.get(tenantId);
  }

  /**
   * Checks that a tenant can be used.
   *
   * @throws GatewayError TENANT_SUSPENDED, TENANT_ARCHIVED
   */
  check(tenantId: string): void {
    const state = this.#closed.get(tenantId);
    if (state !== undefined) throw closedTenant(state);
  }

  /** Notes work that writes files of a tenant, so that stopping the tenant waits for it. Returns the same promise. */
  track<T>(tenantId: string, work: Promise<T>): Promise<T> {
    const forget = () => this.#running.delete(work);
    this.#running.set(work, tenantId);
    work.then(forget, forget);
    return work;
  }

  /** Resolves when the tracked work of a tenant has ended. */
  async whenIdle(tenantId: string): Promise<void> {
    await Promise.allSettled([...this.#running].flatMap(([work, owner]) => (owner === tenantId ? [work] : [])));
  }

  /** Sets the state of a tenant. Store it first. */
  set(tenantId: string, state: TenantState): void {
    if (state === "active") this.#closed.delete(tenantId);
    else this.#closed.set(tenantId, state);
  }
}

/** Returns the error for a caller of a tenant that cannot be used. */
export function closedTenant(state: ClosedState): GatewayError {
  if (state === "suspended") return new GatewayError("TENANT_SUSPENDED", "The tenant is suspended. Contact the operator of the gateway.");
  return new GatewayError(
    "TENANT_ARCHIVED",
    `The tenant was ${state === "archived" ? "archived" : "purged"}. Contact the operator of the gateway.`,
  );
}
