import type { DurableEvent } from "../../../../generated/gateway/types.ts";
import type { Committed } from "../../../../packages/event-log/event-log.ts";
import { payloads } from "../../../../packages/event-log/text-frame.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { readTurnEnd, type TurnEnd, upToDateQuery } from "../../history/history.ts";
import type { Broadcaster, Subscriber } from "../../log/broadcaster.ts";
import type { SessionRuntime } from "../../runtime/session-runtime.ts";

const OF_INTEREST = /^\{"type":"(?:turn_complete|turn_stopped|turn_error|usage\.updated)"/;
const CHANGE = /^\{"type":"(?:permission_requested|question_requested|approval_resolved|question_answered|queue\.updated)"/;

export interface TurnFollowerOptions {
  readonly session: SessionRuntime;
  readonly broadcaster: Pick<Broadcaster, "joinLog" | "leaveLog">;
  readonly storage: Pick<Storage, "applyWal" | "query">;
  /** Receives the credits that a turn has cost so far, whether or not they are charged. */
  readonly onSpent?: (turnId: string, credits: string) => void;
  /** Called after the agent has asked a question or for a permission, after the answer, and after a change of the queue. */
  readonly onChange?: () => void;
}

/** Waits for the end of a session's turns. Create it before the turn begins, and call `close` at the end. */
export class TurnFollower implements Subscriber {
  readonly #options: TurnFollowerOptions;
  readonly #ends = new Map<string, TurnEnd>();
  #change = Promise.withResolvers<void>();
  #isDeleted = false;

  constructor(options: TurnFollowerOptions) {
    this.#options = options;
    options.broadcaster.joinLog(options.session.record.id, this);
  }

  close(): void {
    this.#options.broadcaster.leaveLog(this.#options.session.record.id, this);
  }

  /**
   * Resolves with the last event of a turn; null if the session was deleted.
   *
   * @param mayHaveEnded whether the turn may have ended before the follower was created
   * @throws the reason of the signal once it is aborted
   */
  async end(turnId: string, mayHaveEnded: boolean, signal: AbortSignal): Promise<TurnEnd | null> {
    const stored = mayHaveEnded ? await this.#read(turnId) : null;
    if (stored !== null) return stored;
    const onAbort = () => this.#wake();
    signal.addEventListener("abort", onAbort);
    try {
      for (;;) {
        const end = this.#ends.get(turnId);
        if (end !== undefined) return end;
        if (this.#isDeleted) return null;
        signal.throwIfAborted();
        await this.#change.promise;
      }
    } finally {
      signal.removeEventListener("abort", onAbort);
    }
  }

  deliverEvents({ frames }: Committed): void {
    for (const json of payloads(frames)) {
      if (OF_INTEREST.test(json)) this.#apply(JSON.parse(json) as DurableEvent);
      // Not during the delivery, because the callback may append events.
      if (this.#options.onChange !== undefined && CHANGE.test(json)) queueMicrotask(this.#options.onChange);
    }
  }

  deliverMessage(): void {
    // Only events of the log say how a turn ends.
  }

  flush(): void {
    // Nothing is buffered.
  }

  leave(): void {
    this.#isDeleted = true;
    this.#wake();
  }

  #apply(event: DurableEvent): void {
    if (event.type === "usage.updated") {
      const credits = event.creditsSpent ?? event.unchargedCredits;
      if (credits !== undefined) this.#options.onSpent?.(event.turnId, credits);
    } else if (event.type === "turn_complete" || event.type === "turn_stopped" || event.type === "turn_error") {
      this.#ends.set(event.turnId, event);
      this.#wake();
    }
  }

  async #read(turnId: string): Promise<TurnEnd | null> {
    const { session, storage } = this.#options;
    return readTurnEnd(await upToDateQuery(storage, session.record.id), turnId);
  }

  #wake(): void {
    this.#change.resolve();
    this.#change = Promise.withResolvers();
  }
}
