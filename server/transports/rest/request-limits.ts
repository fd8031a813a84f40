import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { RouteRow } from "../../../generated/gateway/routes.ts";
import type { RateLimitConfig } from "../../core/config/environment.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { isVisitor } from "../../core/request/visitor.ts";
import type { Gateways, WindowCount } from "../../core/util/gateways.ts";
import type { ConfigStore } from "../../features/settings/config-store.ts";
import { RATE_LIMITS, readSetting } from "../../features/settings/values/known-settings.ts";

/** Time after which the settings of a tenant are read again, in ms. */
const TENANT_REFRESH_MS = 10_000;
const NO_LIMITS: Limits = { read: null, write: null, expensive: null };
/** Limits in production for each class whose variable is not set. They stop a client that runs in a loop, and lie far above real use. */
export const DEFAULT_LIMITS: Limits = { read: 30_000, write: 12_000, expensive: 1_200 };

type RequestClass = RouteRow["requestClass"];

/** Length of the window in which requests are counted, in ms. */
const WINDOW_MS = 60_000;
const UNLIMITED = Number.POSITIVE_INFINITY;

/** Result of a counted request. */
export interface RequestCount {
  /** `RateLimit` and `RateLimit-Policy`. */
  readonly headers: Readonly<Record<string, string>>;
  /** Error for a request beyond the limit; null if it is within. */
  readonly rejection: GatewayError | null;
}

/** Maximum numbers of requests in a window by class; null for no limit. */
export type Limits = Readonly<Record<RequestClass, number | null>>;

/**
 * Limits the REST requests of each caller by class. API keys count for themselves. In a cluster, the requests to all gateways count, except
 * against a default limit, which is not worth a round trip to PostgreSQL for each request.
 */
export class RequestLimits {
  readonly #limits: Limits;
  readonly #defaults: Limits | null;
  readonly #tenants: { of(tenantId: string): Limits };
  readonly #now: () => number;
  readonly #gateways: Gateways;
  /** Requests to this gateway by class and caller. All callers have the same windows. */
  #counts = new Map<string, number>();
  #windowEnd = 0;

  /**
   * @param tenants limits that tenants set for their callers. The lower one applies
   * @param now returns Unix milliseconds
   */
  constructor(
    { readLimit, writeLimit, expensiveLimit }: RateLimitConfig,
    tenants: { of(tenantId: string): Limits },
    now: () => number,
    gateways: Gateways,
    defaults: Limits | null = null,
  ) {
    this.#defaults = defaults;
    this.#gateways = gateways;
    this.#tenants = tenants;
    this.#limits = { read: readLimit, write: writeLimit, expensive: expensiveLimit };
    this.#now = now;
  }

  /** Counts a request. Returns null if its class has no limit, and a promise only in a cluster. */
  count(requestClass: RequestClass, { tenantId, actor }: Membership): RequestCount | Promise<RequestCount> | null {
    if (isVisitor(actor)) return this.#count("visitor", `${tenantId} ${actor}`, LIMITS.visitorRequestsPerMinute);
    const limit = Math.min(this.#limits[requestClass] ?? UNLIMITED, this.#tenants.of(tenantId)[requestClass] ?? UNLIMITED);
    const byDefault = this.#limits[requestClass] ?? this.#defaults?.[requestClass] ?? UNLIMITED;
    if (byDefault < limit) return this.#count(requestClass, `${tenantId} ${actor}`, byDefault, false);
    return limit === UNLIMITED ? null : this.#count(requestClass, `${tenantId} ${actor}`, limit);
  }

  /** Counts a request with a SCIM token. The limits for REST do not apply, because a first synchronization would exceed them. */
  countScim(tokenHash: string): RequestCount | Promise<RequestCount> {
    return this.#count("scim", tokenHash, LIMITS.scimRequestsPerMinute);
  }

  #count(requestClass: string, caller: string, limit: number, isShared = this.#gateways.isCluster): RequestCount | Promise<RequestCount> {
    const now = this.#now();
    if (now >= this.#windowEnd || now < this.#windowEnd - WINDOW_MS) {
      this.#counts = new Map();
      this.#windowEnd = now + WINDOW_MS;
    }
    const key = `${requestClass} ${caller}`;
    const count = (this.#counts.get(key) ?? 0) + 1;
    this.#counts.set(key, count);
    const own = { count, leftMs: this.#windowEnd - now };
    if (!isShared) return toRequestCount(requestClass, limit, own);
    const shared = this.#gateways.count({ key: `requests ${key}`, windowMs: WINDOW_MS });
    return shared.then((counted) => toRequestCount(requestClass, limit, counted ?? own));
  }
}

function toRequestCount(requestClass: string, limit: number, { count, leftMs: retryAfterMs }: WindowCount): RequestCount {
  const headers = {
    "ratelimit-policy": `"${requestClass}";q=${limit};w=${WINDOW_MS / 1000}`,
    ratelimit: `"${requestClass}";r=${Math.max(limit - count, 0)};t=${Math.ceil(retryAfterMs / 1000)}`,
  };
  if (count <= limit) return { headers, rejection: null };
  const message = `Too many requests of the class "${requestClass}". The limit is ${limit} in a minute.`;
  return { headers, rejection: new GatewayError("RATE_LIMITED", message, { retryAfterMs }) };
}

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
