import { setTimeout as delay } from "node:timers/promises";
import type { LogSubscriber } from "../../../../packages/event-log/log-broadcaster.ts";
import type { EventSource } from "../../../../packages/event-log/replay.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { SessionKey } from "../../directory/owner-calls.ts";
import type { BackgroundSessions } from "./background-sessions.ts";

export interface RemoteLogOptions {
  readonly key: SessionKey;
  /** Last event that was committed when the owner was asked. */
  readonly committedSeq: number;
  readonly sessions: Pick<BackgroundSessions, "awaitEvents">;
  readonly events: EventSource;
  /** Logs a failure after which the log is read again. */
  readonly logger: Logger;
}

/** Time for which events gather between two reads, in ms. */
const GATHER_MS = 100;
/** Delay after a failure, in ms. */
const RETRY_MS = 1000;
const PAGE = { maxBytes: 256 * 1024, maxCount: 5000 };

/** The log of a session that another gateway owns, for one subscriber. Asks the owner about new events, and reads them from storage. */
export class RemoteLog {
  readonly id: string;
  /** Last event that the subscriber has got. */
  committedSeq: number;
  readonly #options: RemoteLogOptions;
  readonly #left = new AbortController();

  constructor(options: RemoteLogOptions) {
    this.#options = options;
    this.id = options.key.sessionId;
    this.committedSeq = options.committedSeq;
  }

  /** Like that of a broadcaster. */
  joinLog(_logId: string, subscriber: LogSubscriber): void {
    void this.#follow(subscriber);
  }

  leaveLog(): void {
    this.#left.abort();
  }

  async #follow(subscriber: LogSubscriber): Promise<void> {
    const { signal } = this.#left;
    while (!signal.aborted) {
      let pauseMs = GATHER_MS;
      try {
        await this.#deliverNext(subscriber);
      } catch (error) {
        if (signal.aborted) return;
        if (error instanceof GatewayError && error.code === "SESSION_NOT_FOUND") return subscriber.leave(this.id);
        this.#options.logger.warn({ error }, "reading the log of a session failed");
        pauseMs = RETRY_MS;
      }
      // An abort ends the delay and the loop.
      await delay(pauseMs, undefined, { signal }).catch(() => undefined);
    }
  }

  async #deliverNext(subscriber: LogSubscriber): Promise<void> {
    const { key, sessions, events } = this.#options;
    const { id: logId } = this;
    const { signal } = this.#left;
    const untilSeq = await sessions.awaitEvents({ ...key, afterSeq: this.committedSeq }, signal);
    if (untilSeq <= this.committedSeq) return;
    await events.applyWal({ logId });
    while (this.committedSeq < untilSeq && !signal.aborted) {
      const afterSeq = this.committedSeq;
      const { frames, lastSeq } = await events.events({ logId, afterSeq, untilSeq, ...PAGE });
      if (lastSeq <= afterSeq) throw new Error(`The log ${logId} ends at ${afterSeq}, before ${untilSeq}.`);
      this.committedSeq = lastSeq;
      subscriber.deliverEvents({ logId, firstSeq: afterSeq + 1, lastSeq, frames: Buffer.from(frames) });
      subscriber.flush();
    }
  }
}
