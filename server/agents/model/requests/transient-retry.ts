import { setTimeout as delay } from "node:timers/promises";
import { APICallError, StreamProviderError } from "ai";
import type { PartSink } from "../requests/stream-request.ts";
import { endpointError } from "./endpoint-error.ts";
import { endpointLimit, requestedDelay } from "./endpoint-limit.ts";

/** Delays before the retries, in ms. More retries would delay the error by half a minute. */
const RETRY_DELAYS_MS = [2_000, 4_000];

/**
 * Sends a request again if it fails with a transient error before any of its answer has arrived. Overload and rate limits are left to the
 * caller: a turn waits for them visibly, and a check does not wait. The retries of `ai` cannot make this distinction.
 */
export async function retryTransient<Answer>(
  send: (sink: PartSink) => Promise<Answer>,
  sink: PartSink,
  signal: AbortSignal,
): Promise<Answer> {
  let hasOutput = false;
  const watched: PartSink = {
    add: (part) => {
      hasOutput ||= part.type === "call" || part.text !== "";
      sink.add(part);
    },
    ready: () => sink.ready(),
  };
  for (const delayMs of RETRY_DELAYS_MS) {
    try {
      return await send(watched);
    } catch (error) {
      const isRetryable = (APICallError.isInstance(error) || StreamProviderError.isInstance(error)) && error.isRetryable;
      const response = endpointError(error);
      if (hasOutput || !isRetryable || response === null || endpointLimit(response, Date.now()) !== null) throw error;
      await delay(Math.min(delayMs, requestedDelay(response, Date.now()) ?? delayMs), undefined, { signal });
    }
  }
  return send(sink);
}
