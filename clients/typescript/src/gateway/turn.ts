import type { Ack, DurableEvent, TurnComplete, TurnError, TurnStopped } from "../generated/types.ts";
import { SessionEndedError, SessionResetError } from "../shared/errors.ts";
import type { Position, SessionItem } from "./session-log.ts";
import { type LoopSource, SessionLoop } from "./session-loop.ts";

/** An event that may belong to a turn. */
export type TurnEvent = HavingTurn<DurableEvent>;

/** The events with a field `turnId`, which may be optional. */
type HavingTurn<Event> = Event extends unknown ? ("turnId" extends keyof Event ? Event : never) : never;

/** The last event of a turn. */
export type TurnEnd = TurnComplete | TurnStopped | TurnError;

/**
 * An accepted turn. Iterating over it yields its events from `turn_started` to the last one, each exactly once, even if the
 * iteration starts late or the connection is lost.
 */
export interface Turn extends AsyncIterable<TurnEvent> {
  readonly id: string;
  /** The client's ID of the turn. Running a turn with the same ID again returns this one. */
  readonly clientTurnId: string;
  /** The gateway's reply. It indicates whether the turn is queued or was already known. */
  readonly ack: Ack;
  /**
   * Resolves with the turn's last event, whether it completed, was stopped or failed.
   *
   * Rejects if the end can no longer be determined: with SessionEndedError, SessionResetError, or the error that ended the session.
   */
  readonly ended: Promise<TurnEnd>;
}

/** A turn whose events are read from its session. */
export class FollowedTurn implements Turn {
  readonly clientTurnId: string;
  readonly #source: LoopSource;
  readonly #ended = Promise.withResolvers<TurnEnd>();
  #ack: Ack | null = null;
  #id: string | null = null;
  #isOver = false;
  #error: Error | null = null;
  /** The position before its first event; a promise while it is being determined, null if the turn has not started. */
  #start: Position | Promise<Position> | null = null;
  /** Its events are being read to find its end. */
  #isAwaited = false;

  constructor(clientTurnId: string, source: LoopSource) {
    this.clientTurnId = clientTurnId;
    this.#source = source;
    // Callers need not await the end of a turn.
    this.#ended.promise.catch(() => undefined);
  }

  get id(): string {
    return this.#id ?? "";
  }

  get ack(): Ack {
    if (this.#ack === null) throw new Error("The turn has not been accepted yet.");
    return this.#ack;
  }

  get ended(): Promise<TurnEnd> {
    // A turn from before the join may have ended already. Its events show how.
    if (this.#start instanceof Promise && !this.#isOver && !this.#isAwaited) void this.#readToEnd();
    return this.#ended.promise;
  }

  get isAccepted(): boolean {
    return this.#ack !== null;
  }

  /** Whether its first event was seen. */
  get hasStarted(): boolean {
    return this.#start !== null;
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  accepted(ack: Ack): void {
    this.#ack = ack;
    this.#id = ack.turnId ?? null;
  }

  /** Takes an event of the session before it is delivered. Events of other turns are ignored. */
  take(event: TurnEvent): void {
    if (event.type === "turn_started" && event.clientTurnId === this.clientTurnId) this.#id = event.turnId;
    if (this.#isOver || event.turnId === undefined || event.turnId !== this.#id) return;
    this.#start ??= this.#source.log.end;
    if (isEnd(event)) this.#finish(event);
  }

  /** Sets the start of a turn that may have started before the join. @param start position before its first event */
  beganAt(start: Promise<Position>): void {
    this.#start = start;
    start.catch((error: Error) => this.fail(error));
  }

  fail(error: Error): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#error = error;
    this.#ended.reject(error);
  }

  [Symbol.asyncIterator](): AsyncIterableIterator<TurnEvent> {
    return new SessionLoop<TurnEvent>(this.#source, this.#start ?? this.#source.log.end, {
      includes: (item): item is TurnEvent => this.#includes(item),
      taken: (event) => {
        if (isEnd(event)) this.#finish(event);
        return isEnd(event);
      },
      failure: (error) => this.#error ?? error ?? new SessionEndedError("The session was left or deleted."),
    });
  }

  #includes(item: SessionItem): boolean {
    if (item.type === "reset") throw this.#error ?? new SessionResetError("The session's log was replaced.");
    return "turnId" in item && item.turnId === this.#id;
  }

  async #readToEnd(): Promise<void> {
    this.#isAwaited = true;
    try {
      for await (const _ of this);
    } catch (error) {
      this.fail(error as Error);
    }
  }

  #finish(end: TurnEnd): void {
    this.#isOver = true;
    this.#ended.resolve(end);
  }
}

/** Whether an event is the last one of its turn. */
export function isEnd(event: { readonly type: string }): event is TurnEnd {
  return event.type === "turn_complete" || event.type === "turn_stopped" || event.type === "turn_error";
}
