import type { ConfigStore } from "../../features/settings/config-store.ts";
import { RATE_LIMITS, readSetting } from "../../features/settings/values/known-settings.ts";
import type { Limits } from "./request-limits.ts";

/** Time after which the settings of a tenant are read again, in ms. */
const TENANT_REFRESH_MS = 10_000;
const NO_LIMITS: Limits = { read: null, write: null, expensive: null };

/** Limits that tenants set for their own callers. They are read in the background, so that no request waits for the configuration store. */
export class TenantLimits {
  readonly #store: Pick<ConfigStore, "tenant" | "mayHaveEntries">;
  readonly #now: () => number;
  /** By tenant, with the time from which they are read again. */
  readonly #known = new Map<string, { limits: Limits; until: number }>();

  /** @param now returns Unix milliseconds */
  constructor(store: Pick<ConfigStore, "tenant" | "mayHaveEntries">, now: () => number) {
    this.#store = store;
    this.#now = now;
  }

  /** Returns the limits that were read last; none before the first time. */
  of(tenantId: string): Limits {
    const now = this.#now();
    const known = this.#known.get(tenantId) ?? { limits: NO_LIMITS, until: now };
    if (now >= known.until) {
      known.until = now + TENANT_REFRESH_MS;
      this.#known.set(tenantId, known);
      this.#read(tenantId).then(
        (limits) => {
          known.limits = limits;
        },
        // The earlier limits stay. The store itself logs that it is unavailable.
        () => undefined,
      );
    }
    return known.limits;
  }

  async #read(tenantId: string): Promise<Limits> {
    if (!(await this.#store.mayHaveEntries())) return NO_LIMITS;
    const tenant = await this.#store.tenant(tenantId);
    const [read, write, expensive] = await Promise.all([
      readSetting(tenant, tenantId, RATE_LIMITS.read),
      readSetting(tenant, tenantId, RATE_LIMITS.write),
      readSetting(tenant, tenantId, RATE_LIMITS.expensive),
    ]);
    return { read, write, expensive };
  }
}
