import { Backoff } from "../../../packages/async/backoff.ts";
import { followOwner, isMoving } from "../../core/request/follow-owner.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { type Gateways, type Peer, Unreachable } from "../../core/util/gateways.ts";

/** Minimum time that a request waits for an owner that responds, in ms. It applies with the default `TAKEOVER_TIME`. */
export const MIN_TIMEOUT_MS = 10_000;
/** Time after a takeover in which the next owner responds, in ms. */
const ADOPTION_MS = 4000;
/** Below the 30 s after which the SDKs give up, so that their users learn that nothing was changed. */
const MAX_TIMEOUT_MS = 25_000;
/** Delays between attempts, except that the second follows at once. They end early when the owner is gone. */
const BACKOFF = { firstMs: 20, maxMs: 1000 };

/** Returns the error for a request that no owner has taken. */
export function ownerUnavailable(): GatewayError {
  return new GatewayError("OWNER_UNAVAILABLE", "The responsible gateway does not answer. Nothing was changed. Retry later.");
}

/** Takes requests to the gateway that owns their subject, and waits for the next owner if that one does not respond. */
export class OwnerSearch {
  /** Listeners by the ID of the gateway whose end they wait for. */
  readonly #listeners = new Map<string, Set<() => void>>();
  /** Maximum time that a request waits for an owner that responds, in ms. */
  readonly timeoutMs: number;

  constructor(gateways: Pick<Gateways, "onGone">, takeoverMs: number) {
    this.timeoutMs = Math.min(Math.max(takeoverMs + ADOPTION_MS, MIN_TIMEOUT_MS), MAX_TIMEOUT_MS);
    gateways.onGone((id) => {
      for (const listener of [...(this.#listeners.get(id) ?? [])]) listener();
    });
  }

  /**
   * Runs a request here, or at its owner. See `followOwner`.
   *
   * @param here throws `OwnedElsewhereError` if another gateway is the owner
   * @param there throws `OwnedElsewhereError` or `Unreachable` only if the request may be repeated. `timeoutMs` limits the first response
   * @throws GatewayError OWNER_UNAVAILABLE, and the other errors of `here` and `there`
   */
  follow<Result>(here: () => Promise<Result>, there: (owner: Peer, timeoutMs: number) => Promise<Result>): Promise<Result> {
    let deadline: number | undefined;
    const backoff = new Backoff(BACKOFF);
    let pauseMs = 0;
    const timeLeft = () => {
      deadline ??= performance.now() + this.timeoutMs;
      return deadline - performance.now();
    };
    const inTime = (owner: Peer) => {
      const left = timeLeft();
      return left > 0 ? there(owner, left) : Promise.reject(ownerUnavailable());
    };
    return followOwner(here, inTime, {
      mayRepeat: isMoving,
      pause: async (owner) => {
        await this.#pause(owner, Math.min(pauseMs, timeLeft()));
        pauseMs = backoff.next();
      },
    });
  }

  /** Calls a listener when a gateway is gone. Returns a function that cancels this. */
  whenGone(gatewayId: string, listener: () => void): () => void {
    const listeners = this.#listeners.get(gatewayId) ?? new Set();
    this.#listeners.set(gatewayId, listeners.add(listener));
    return () => {
      if (listeners.delete(listener) && listeners.size === 0) this.#listeners.delete(gatewayId);
    };
  }

  /** Runs a call with a signal that is aborted when a gateway is gone or the time is up. @throws Unreachable in these cases */
  async whileAlive<Result>(peer: Peer, timeoutMs: number, call: (signal: AbortSignal) => Promise<Result>): Promise<Result> {
    const ended = new AbortController();
    const end = () => ended.abort(new Unreachable(`The gateway ${peer.id} does not answer.`));
    const timer = setTimeout(end, Math.max(timeoutMs, 0));
    const cancel = this.whenGone(peer.id, end);
    try {
      return await call(ended.signal);
    } catch (error) {
      throw ended.signal.aborted ? ended.signal.reason : error;
    } finally {
      clearTimeout(timer);
      cancel();
    }
  }

  #pause(owner: Peer, ms: number): Promise<unknown> {
    return this.whileAlive(owner, ms, (signal) => new Promise((resolve) => signal.addEventListener("abort", resolve)));
  }
}

/** The means by which a gateway reaches the others. */
export interface PeerAccess {
  readonly gateways: Gateways;
  readonly search: OwnerSearch;
  /** Headers that authenticate a request to the peer port. */
  readonly headers: Readonly<Record<string, string>>;
}
