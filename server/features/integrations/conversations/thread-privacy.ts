import { Backoff } from "../../../../packages/async/backoff.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import { RejectedError } from "./channel.ts";

/** Longest time that a lookup waits for the rate of a service, in ms. */
export const LOOKUP_MS = 10_000;
/** Few attempts, because a message waits meanwhile. */
const ATTEMPTS = 3;
const BACKOFF = { firstMs: 200, maxMs: 1000 };

/**
 * Asks a service whether a thread is public. A thread about which it gives no answer is not.
 *
 * @throws the reason of the signal once it is aborted, so that a shutdown makes no session private
 */
export async function isKnownPublic(lookUp: () => Promise<boolean>, logger: Logger, signal?: AbortSignal): Promise<boolean> {
  const backoff = new Backoff(BACKOFF);
  for (let attempt = 1; ; attempt++) {
    try {
      return await lookUp();
    } catch (error) {
      signal?.throwIfAborted();
      if (error instanceof RejectedError || attempt === ATTEMPTS) {
        logger.warn({ error }, "looking up who can read a thread failed");
        return false;
      }
    }
    await backoff.wait(signal && { signal });
  }
}
