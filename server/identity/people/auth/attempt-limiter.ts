import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { BoundedMap } from "../../../core/util/bounded-map.ts";
import { ALONE, type Gateways } from "../../../core/util/gateways.ts";

/** Maximum number of tracked addresses. The least recently active one is dropped first. */
const REMEMBERED_ADDRESSES = 10_000;
/** Maximum number of failures in a second that other gateways are notified of, so that strangers cannot flood the database. */
const SHARED_PER_SECOND = 50;

/** News of a failed attempt. */
interface SharedFailure {
  readonly address: string;
  /** Unix milliseconds. */
  readonly begunAt: number;
}

/** Attempts of an address. */
interface Address {
  /** Start times of failed attempts. */
  failures: number[];
  /** Number of running attempts. */
  pending: number;
  /** Attempts that wait for a running one to end. */
  waiting: (() => void)[];
}

/**
 * Limits failed attempts to authenticate per address in a sliding window. At most as many attempts run concurrently as may fail; the
 * others wait, so that many users behind one address are not mistaken for an attacker. In a cluster, the failures on all gateways count.
 */
export class AttemptLimiter {
  readonly #now: () => number;
  readonly #addresses = new BoundedMap<string, Address>(REMEMBERED_ADDRESSES);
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
      const known = this.#recall(address);
      // The window ends at the same time on all gateways, so that `retryAfterMs` holds for each.
      known.failures = [...known.failures, now() - Math.max(Date.now() - begunAt, 0)].slice(-LIMITS.authenticationAttempts);
    });
  }

  /**
   * Runs an attempt as soon as the limit allows.
   *
   * @param isFault returns whether an error is caused by the caller and counts as a failed attempt
   * @throws GatewayError AUTH_RATE_LIMITED if too many attempts of the address have failed
   */
  async hear<T>(address: string, attempt: () => Promise<T>, isFault: (error: unknown) => boolean): Promise<T> {
    const known = this.#recall(address);
    while (!this.#hasRoom(known)) await new Promise<void>((resolve) => known.waiting.push(resolve));
    const begun = this.#now();
    known.pending++;
    try {
      return await attempt();
    } catch (error) {
      if (isFault(error)) {
        await this.#share(address, begun);
        known.failures.push(begun);
      }
      throw error;
    } finally {
      known.pending--;
      for (const wake of known.waiting.splice(0)) wake();
      if (known.pending === 0 && known.failures.length === 0 && known.waiting.length === 0) this.#addresses.delete(address);
    }
  }

  async #share(address: string, begun: number): Promise<void> {
    const second = Math.floor(this.#now() / 1000);
    if (second !== this.#shared.second) this.#shared = { second, count: 0 };
    if (++this.#shared.count > SHARED_PER_SECOND) return;
    const failure: SharedFailure = { address, begunAt: Math.floor(Date.now() - (this.#now() - begun)) };
    await this.#gateways.publish(this.#topic, failure);
  }

  /** Whether another attempt may run now. */
  #hasRoom(known: Address): boolean {
    const now = this.#now();
    known.failures = known.failures.filter((time) => now - time < LIMITS.authenticationWindow);
    if (known.failures.length >= LIMITS.authenticationAttempts) {
      const retryAfterMs = Math.ceil(Math.min(...known.failures) + LIMITS.authenticationWindow - now);
      throw new GatewayError("AUTH_RATE_LIMITED", "Too many failed authentication attempts from this address.", { retryAfterMs });
    }
    return known.failures.length + known.pending < LIMITS.authenticationAttempts;
  }

  #recall(address: string): Address {
    const known = this.#addresses.get(address) ?? { failures: [], pending: 0, waiting: [] };
    this.#addresses.set(address, known);
    return known;
  }
}
