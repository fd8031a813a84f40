import type { GatewayMethods } from "../generated/gateway-methods.ts";
import { LIMITS } from "../generated/limits.ts";
import type { DurableEvent } from "../generated/types.ts";
import { GatewayError, QueueFullError, RequestTimeoutError } from "../shared/errors.ts";
import { Pacer } from "./pacer.ts";

/** The part of a client that reads pages. */
interface PageSource extends Pick<GatewayMethods, "getEvents"> {
  /** Returns the delay before the next attempt, in ms. */
  retryDelay(attempt: number): number;
}

/** Reads a session's log in pages, and retries until the session ends. */
export class LogPages {
  readonly #source: PageSource;
  readonly #sessionId: string;
  readonly #isEnded: () => boolean;
  /** Pages use at most half of the gateway's rate limit, so that other calls are not delayed. */
  readonly #pacer = new Pacer(LIMITS.messagesPerWindow / 2);

  /** @param isEnded whether the session has ended, after which failed requests are not retried */
  constructor(source: PageSource, sessionId: string, isEnded: () => boolean) {
    this.#source = source;
    this.#sessionId = sessionId;
    this.#isEnded = isEnded;
  }

  /** @throws GatewayError, ClosedError */
  async read(afterSeq: number, limit: number): Promise<readonly DurableEvent[]> {
    for (let wait = this.#pacer.admit(performance.now()); wait > 0; wait = this.#pacer.admit(performance.now())) await pause(wait);
    for (let attempt = 0; ; attempt++) {
      try {
        return (await this.#source.getEvents({ sessionId: this.#sessionId, afterSeq, limit })).events;
      } catch (error) {
        if (this.#isEnded() || !isTransient(error)) throw error;
        const asked = error instanceof GatewayError ? (error.retryAfterMs ?? 0) : 0;
        await pause(Math.max(asked, this.#source.retryDelay(attempt)));
      }
    }
  }
}

function isTransient(error: unknown): boolean {
  if (error instanceof GatewayError) return error.retryable;
  return error instanceof RequestTimeoutError || error instanceof QueueFullError;
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
