import type { DurableEvent, TurnComplete, TurnError, TurnStopped } from "../../../generated/gateway/types.ts";
import type { Committed } from "../../../packages/event-log/event-log.ts";
import { payloads } from "../../../packages/event-log/text-frame.ts";
import type { Storage } from "../../core/storage/storage.ts";
import type { Broadcaster, Subscriber } from "../../sessions/log/broadcaster.ts";
import type { SessionRuntime } from "../../sessions/session-runtime.ts";
import { SEPARATORS } from "../../sessions/state/turn-text.ts";

/** Last event of a turn. */
export type TurnEnd = TurnComplete | TurnStopped | TurnError;

const OF_INTEREST = /^\{"type":"(?:turn_complete|turn_stopped|turn_error|usage\.updated)"/;
const SEPARATOR = new RegExp(`^\\{"type":"(?:${SEPARATORS.join("|")})"`);
// @reads events: the turn may have ended before a restart.
const READ_END = `SELECT json FROM events
  WHERE type IN ('turn_complete', 'turn_stopped', 'turn_error') AND json ->> '$.turnId' = ? ORDER BY seq DESC LIMIT 1`;

export interface TurnFollowerOptions {
  readonly session: SessionRuntime;
  readonly broadcaster: Pick<Broadcaster, "joinLog" | "leaveLog">;
  readonly storage: Pick<Storage, "applyWal" | "query">;
  /** Receives the credits that a turn has cost so far, whether or not they are charged. */
  readonly onSpent: (turnId: string, credits: string) => void;
}

/** Waits for the end of a session's turns. Create it before the turn begins, and call `close` at the end. */
export class TurnFollower implements Subscriber {
  readonly #options: TurnFollowerOptions;
  readonly #ends = new Map<string, TurnEnd>();
  #change = Promise.withResolvers<void>();
  #isDeleted = false;
  #hasSeparators = false;

  constructor(options: TurnFollowerOptions) {
    this.#options = options;
    options.broadcaster.joinLog(options.session.record.id, this);
  }

  /** Whether a turn has had a tool call or request since the follower was created. */
  get hasSeparators(): boolean {
    return this.#hasSeparators;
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
      else this.#hasSeparators ||= SEPARATOR.test(json);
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
      if (credits !== undefined) this.#options.onSpent(event.turnId, credits);
    } else if (event.type === "turn_complete" || event.type === "turn_stopped" || event.type === "turn_error") {
      this.#ends.set(event.turnId, event);
      this.#wake();
    }
  }

  async #read(turnId: string): Promise<TurnEnd | null> {
    const { session, storage } = this.#options;
    const { id: sessionId } = session.record;
    await storage.applyWal({ sessionId });
    const [row] = await storage.query<{ json: string }>({ kind: "session", sessionId }, READ_END, [turnId]);
    return row === undefined ? null : (JSON.parse(row.json) as TurnEnd);
  }

  #wake(): void {
    this.#change.resolve();
    this.#change = Promise.withResolvers();
  }
}
