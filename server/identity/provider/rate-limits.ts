import { AsyncLocalStorage } from "node:async_hooks";
import type { CounterIncrement, WindowCount } from "../../core/util/gateways.ts";

/** See `Gateways.count`. Never rejects. */
export type CountShared = (counting: CounterIncrement) => Promise<WindowCount | null>;

/** Requests that an address may send to an endpoint. */
interface Rule {
  /** Length of the window, in seconds. */
  readonly window: number;
  readonly max: number;
}

interface Count {
  readonly requests: number;
  /** Unix milliseconds. */
  readonly end: number;
}

/** Limit of requests that check who somebody is, by a password, a code or a passkey. */
const CHECKS: Rule = { window: 60, max: 10 };
/** Limit of all other requests, unless the library has a lower one. */
export const OTHERS: Rule = { window: 60, max: 100 };
/** Rules that differ from those of the library. The first one that matches applies. */
export const RULES: Readonly<Record<string, Rule>> = {
  "/sign-in/email": CHECKS,
  // Single sign-ons begin here, of many people behind one address.
  "/sign-in/*": OTHERS,
  "/sign-up/*": CHECKS,
  "/change-password": CHECKS,
  "/reset-password": CHECKS,
  "/two-factor/*": CHECKS,
  "/passkey/verify-authentication": CHECKS,
};
/** Interval at which counts of past windows are removed, in ms. */
const SWEEP_MS = 60_000;

/** The count of a request that is being handled. */
interface Counted {
  key: string;
  rule: Rule;
  /** Number of requests that are left. */
  left: number;
  /** Seconds until the window ends. */
  seconds: number;
}

/**
 * Counts the requests of each address by endpoint, and reports the limits in the headers of the gateway. Somebody who proves who they are
 * does not count, because many people may share an address. In a cluster, the requests to all gateways count.
 */
export class RateLimits {
  readonly #counts = new Map<string, Count>();
  readonly #current = new AsyncLocalStorage<{ counted: Counted | null }>();
  readonly #now: () => number;
  readonly #countShared: CountShared | undefined;
  #swept = 0;

  /** @param now returns Unix milliseconds */
  constructor(now: () => number, countShared?: CountShared) {
    this.#countShared = countShared;
    this.#now = now;
  }

  /** Handles a request, and adds `RateLimit` and `RateLimit-Policy` to its response. */
  async reported(handle: () => Promise<Response>): Promise<Response> {
    const current: { counted: Counted | null } = { counted: null };
    const response = await this.#current.run(current, handle);
    const { counted } = current;
    if (counted === null) return response;
    const { key, rule, left, seconds } = counted;
    const isProof = response.ok && rule.max === CHECKS.max;
    if (isProof) await this.#giveBack(key, rule);
    const name = rule.max === OTHERS.max ? "read" : "auth";
    response.headers.set("ratelimit-policy", `"${name}";q=${rule.max};w=${rule.window}`);
    response.headers.set("ratelimit", `"${name}";r=${isProof ? left + 1 : left};t=${seconds}`);
    return response;
  }

  /** Counts a request; called by the library. @param key names address and endpoint */
  async consume(key: string, rule: Rule): Promise<{ allowed: boolean; retryAfter: number | null }> {
    const now = this.#now();
    if (now - this.#swept >= SWEEP_MS) this.#sweep(now);
    const known = this.#counts.get(key);
    const own = known !== undefined && known.end > now ? known : { requests: 0, end: now + rule.window * 1000 };
    this.#counts.set(key, { ...own, requests: own.requests + 1 });
    const { count, leftMs } = (await this.#addShared(key, rule, 1)) ?? { count: own.requests + 1, leftMs: own.end - now };
    const seconds = Math.ceil(leftMs / 1000);
    const isAllowed = count <= rule.max;
    if (!isAllowed) await this.#giveBack(key, rule);
    const current = this.#current.getStore();
    if (current !== undefined) current.counted = { key, rule, left: Math.max(rule.max - count, 0), seconds };
    return isAllowed ? { allowed: true, retryAfter: null } : { allowed: false, retryAfter: seconds };
  }

  #addShared(key: string, { window }: Rule, amount: number): ReturnType<CountShared> | undefined {
    return this.#countShared?.({ key: `identity ${key}`, windowMs: window * 1000, amount });
  }

  async #giveBack(key: string, rule: Rule): Promise<void> {
    const known = this.#counts.get(key);
    if (known !== undefined && known.requests > 0) this.#counts.set(key, { ...known, requests: known.requests - 1 });
    await this.#addShared(key, rule, -1);
  }

  #sweep(now: number): void {
    this.#swept = now;
    for (const [key, { end }] of this.#counts) if (end <= now) this.#counts.delete(key);
  }
}
