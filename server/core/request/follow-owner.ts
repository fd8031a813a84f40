import { setTimeout as delay } from "node:timers/promises";
import { OwnedElsewhereError, type Peer, Unreachable } from "../util/gateways.ts";
import { GatewayError } from "./gateway-error.ts";

/** Decides whether and when an operation is repeated after its owner has failed to run it. */
export interface RetryPolicy {
  /** Returns whether the operation may be repeated after this error of the owner. */
  mayRepeat(error: unknown): boolean;
  /** Waits before the next attempt. Rejects if there is none. */
  pause(owner: Peer): Promise<unknown>;
}

/** Delay between the attempts of work in the background in ms, and their number. They outlast a takeover. */
const RETRY_MS = 250;
const ATTEMPTS = 120;

/**
 * Runs an operation here, or at its owner. Each attempt starts here, so gateways that disagree about the owner cannot pass the operation
 * in a circle.
 *
 * @param here throws `OwnedElsewhereError` if another gateway is the owner
 */
export async function followOwner<Result>(
  here: () => Promise<Result>,
  there: (owner: Peer) => Promise<Result>,
  policy: RetryPolicy,
): Promise<Result> {
  for (;;) {
    let owner: Peer;
    try {
      return await here();
    } catch (error) {
      if (!(error instanceof OwnedElsewhereError)) throw error;
      owner = error.owner;
    }
    try {
      return await there(owner);
    } catch (error) {
      if (!policy.mayRepeat(error)) throw error;
    }
    await policy.pause(owner);
  }
}

/**
 * Returns the policy for one operation in the background, which is repeated as long as its owner changes.
 *
 * @param exhausted returns the error after the last attempt
 * @param signal ends the attempts with its reason
 */
export function backgroundRetries(exhausted: () => Error, signal?: AbortSignal): RetryPolicy {
  let attempts = 0;
  return {
    mayRepeat(error) {
      signal?.throwIfAborted();
      return isMoving(error) || (error instanceof GatewayError && error.code === "SHUTTING_DOWN");
    },
    async pause() {
      await delay(RETRY_MS, undefined, { signal }).catch(() => signal?.throwIfAborted());
      if (++attempts === ATTEMPTS) throw exhausted();
    },
  };
}

/** Whether an error of the owner means that another gateway is the owner, or will be soon. */
export function isMoving(error: unknown): boolean {
  return error instanceof OwnedElsewhereError || error instanceof Unreachable;
}
