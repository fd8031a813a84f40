import { LRUCache } from "lru-cache";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { ALONE, type Gateways } from "../../../core/util/gateways.ts";

/** Maximum number of tracked addresses. The least recently active one is dropped first. */
const REMEMBERED_ADDRESSES = 10_000;
/** Maximum number of failures in a second that other gateways are notified of, so that strangers cannot flood the database. */
const SHARED_PER_SECOND = 50;

/** Notification of a failed attempt. */
interface SharedFailure {
  readonly address: string;
  /** Unix milliseconds. */
  readonly begunAt: number;
}

/**
 * Limits failed attempts to authenticate per address in a sliding window. Every credential is checked, and a valid one passes whatever has
 * failed before: many users may share an address, and tokens cannot be guessed. In a cluster, the failures on all gateways count.
 */
export class AttemptLimiter {
  readonly #now: () => number;
  /** Start times of failed attempts, by address. */
  readonly #failures = new LRUCache<string, number[]>({ max: REMEMBERED_ADDRESSES });
  readonly #gateways: Pick<Gateways, "publish">;
  readonly #topic: string;
  /** Number of failures that were shared in the current second. */
  #shared = { second: 0, count: 0 };

  /**
   * @param now returns monotonic time in ms
   * @param name identifies the limiter on all gateways
   */
  constructor(now: () => number, gateways: Pick<Gateways, "publish" | "subscribe"> = ALONE, name = "") {
    this.#now = now;
    this.#gateways = gateways;
    this.#topic = `failed-attempt/${name}`;
    gateways.subscribe<SharedFailure>(this.#topic, ({ address, begunAt }) => {
      // The window ends at the same time on all gateways, so that `retryAfterMs` holds for each.
      const failures = [...this.#recent(address), now() - Math.max(Date.now() - begunAt, 0)];
      this.#failures.set(address, failures.slice(-LIMITS.authenticationAttempts));
    });
  }

  /**
   * Runs an attempt. It counts as failed if it throws `AUTH_FAILED`.
   *
   * @throws GatewayError AUTH_RATE_LIMITED in place of that error if too many attempts of the address have failed
   */
  async run<T>(address: string, attempt: () => Promise<T>): Promise<T> {
    const begun = this.#now();
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof GatewayError) || error.code !== "AUTH_FAILED") throw error;
      const failures = this.#recent(address);
      if (failures.length >= LIMITS.authenticationAttempts) {
        const retryAfterMs = Math.max(Math.ceil(Math.min(...failures) + LIMITS.authenticationWindow - this.#now()), 1);
        const message = `Too many failed authentication attempts from this address. ${error.message}`;
        throw new GatewayError("AUTH_RATE_LIMITED", message, { retryAfterMs });
      }
      this.#failures.set(address, [...failures, begun]);
      await this.#share(address, begun);
      throw error;
    }
  }

  async #share(address: string, begun: number): Promise<void> {
    const second = Math.floor(this.#now() / 1000);
    if (second !== this.#shared.second) this.#shared = { second, count: 0 };
    if (++this.#shared.count > SHARED_PER_SECOND) return;
    const failure: SharedFailure = { address, begunAt: Math.floor(Date.now() - (this.#now() - begun)) };
    await this.#gateways.publish(this.#topic, failure);
  }

  #recent(address: string): number[] {
    const now = this.#now();
    return (this.#failures.peek(address) ?? []).filter((time) => now - time < LIMITS.authenticationWindow);
  }
}
