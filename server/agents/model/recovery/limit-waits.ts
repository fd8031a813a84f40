import { setTimeout as delay } from "node:timers/promises";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { Backoff, type BackoffLimits } from "../../../../packages/async/backoff.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import type { TurnOutput } from "../../runtime/agent-runtime.ts";
import { ModelError } from "../requests/model-client.ts";

const BACKOFF: BackoffLimits = { firstMs: 500, maxMs: 30_000 };
/** Shorter delays that an endpoint asks for are extended by the backoff, so that it cannot cause a flood of requests and events. */
const MIN_REQUESTED_MS = 1_000;
const MINUTE_MS = 60_000;

/** Waits between the attempts of one request while the endpoint is overloaded or limits the rate, for up to `modelRetryTime`. */
export class LimitWaits {
  readonly #output: Pick<TurnOutput, "emit">;
  readonly #signal: AbortSignal;
  readonly #now: () => number;
  readonly #backoff = new Backoff(BACKOFF);
  #deadline: number | undefined;

  /** @param now returns the time of a monotonic clock in ms */
  constructor(output: Pick<TurnOutput, "emit">, signal: AbortSignal, now = () => performance.now()) {
    this.#output = output;
    this.#signal = signal;
    this.#now = now;
  }

  /**
   * Calls `attempt` until it succeeds.
   *
   * @param beforeWait called after each failure that is followed by a wait
   * @throws the error of `attempt` if waiting does not help or would take too long, and an `AbortError`
   */
  async run<Result>(attempt: () => Promise<Result>, beforeWait?: () => void): Promise<Result> {
    for (;;) {
      try {
        return await attempt();
      } catch (error) {
        if (!(error instanceof ModelError) || error.limit === undefined || this.#signal.aborted) throw error;
        const { reason, message, delayMs: requestedMs } = error.limit;
        if (reason === "exhausted") throw error;
        const delayMs = this.#nextDelay(error, requestedMs ?? 0);
        beforeWait?.();
        this.#output.emit({ type: "agent.retrying", reason, retryAt: Date.now() + delayMs, ...omitUndefined({ message }) });
        await delay(delayMs, undefined, { signal: this.#signal });
      }
    }
  }

  /** @throws ModelError if the time is over, or would be before the endpoint accepts the request */
  #nextDelay(error: ModelError, requestedMs: number): number {
    const now = Math.floor(this.#now());
    this.#deadline ??= now + LIMITS.modelRetryTime;
    const leftMs = this.#deadline - now;
    const limit = `${LIMITS.modelRetryTime / MINUTE_MS} minutes`;
    if (leftMs <= 0) throw withNote(error, `The agent has retried for ${limit}. Try again later.`);
    if (requestedMs > leftMs) {
      throw withNote(error, `The agent waits at most ${limit} in total. Try again in ${Math.ceil(requestedMs / MINUTE_MS)} min.`);
    }
    return requestedMs >= MIN_REQUESTED_MS ? requestedMs : Math.min(leftMs, Math.max(requestedMs, this.#backoff.next()));
  }
}

/** Adds a note before the endpoint's own words, which may be truncated. */
function withNote({ failure, summary = "", limit }: ModelError, note: string): ModelError {
  const message = safeMessage(`${summary} ${note}${failure.message.slice(summary.length)}`);
  return new ModelError({ ...failure, message, isTooLong: false, isRejected: false, ...omitUndefined({ limit }) });
}
