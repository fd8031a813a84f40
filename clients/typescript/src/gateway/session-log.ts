import type { DurableEvent, StateSnapshot } from "../generated/types.ts";
import { SessionResetError } from "../shared/errors.ts";
import type { Cursor } from "../shared/session-cursor.ts";
import type { QueueChange } from "./known-queue.ts";

/** A notice that the session's log was replaced, for instance by a backup. Discard everything received from the previous log. */
export interface Reset {
  readonly type: "reset";
  /** Current state of the session. All events of the new log follow, from the first one. */
  readonly snapshot: StateSnapshot;
}

/** An item with a position in the log. */
export type LogItem = DurableEvent | Reset;

/** An item that a loop over a session yields. */
export type SessionItem = LogItem | QueueChange;

/** Reads consecutive events of a session from the gateway. @throws GatewayError, ClosedError if they can no longer be read */
export type ReadEvents = (afterSeq: number, limit: number) => Promise<readonly DurableEvent[]>;

/** A position between two items of a session. */
export interface Position {
  /** Number of the next item. Negative numbers are events from before the join. */
  readonly index: number;
  /** The same position as a cursor in the log. */
  readonly cursor: Cursor;
}

/** Limit of the events kept in memory for each session, in characters of JSON. */
const MAX_KEPT = 4 * 1024 * 1024;
/** Maximum number of events read by one request. */
const PAGE = 1000;

/** The events of a session since it was joined. The newest ones are in memory, older ones are read again from the gateway. */
export class SessionLog {
  readonly #window = new EventWindow<LogItem>(MAX_KEPT);
  readonly #read: ReadEvents;
  #end: Position;
  /** The last reset with its number. Events before it can no longer be read from the gateway. */
  #reset: { readonly item: Reset; readonly index: number } | null = null;

  /** @param start position at which the session was joined */
  constructor(start: Cursor, read: ReadEvents) {
    this.#end = { index: 0, cursor: start };
    this.#read = read;
  }

  /** The position after the last item received. */
  get end(): Position {
    return this.#end;
  }

  /** @param size length of the item's JSON, in characters */
  push(item: LogItem, size: number): void {
    if (item.type === "reset") this.#reset = { item, index: this.#end.index };
    this.#window.push(item, size);
    this.#end = positionAfter(this.#end, item);
  }

  /** Returns the position before an event of the current log. */
  before(seq: number): Position {
    const { index, cursor } = this.#end;
    return { index: index - (cursor.afterSeq - (seq - 1)), cursor: { ...cursor, afterSeq: seq - 1 } };
  }

  /** Returns the item after a position if it is in memory. */
  at({ index }: Position): LogItem | undefined {
    return this.#window.at(index);
  }

  /** Whether the item after a position was dropped from memory. */
  isDropped({ index }: Position): boolean {
    return index < this.#window.first;
  }

  /**
   * Reads items that were dropped from memory. If the log was replaced since, it returns only the reset.
   *
   * @throws GatewayError, ClosedError, SessionResetError if the events can no longer be read
   */
  async fetch(position: Position): Promise<{ readonly from: Position; readonly items: readonly LogItem[] }> {
    const count = Math.min(this.#window.first - position.index, PAGE);
    const items = this.#isOfOldLog(position) ? [] : await this.#read(position.cursor.afterSeq, count);
    // The log may have been replaced during the request.
    if (this.#reset !== null && this.#isOfOldLog(position)) {
      const { item, index } = this.#reset;
      return { from: { ...position, index }, items: [item] };
    }
    if (items[0]?.seq !== position.cursor.afterSeq + 1) {
      throw new SessionResetError(`Event ${position.cursor.afterSeq + 1} is no longer in the session's log.`);
    }
    return { from: position, items: items.slice(0, count) };
  }

  #isOfOldLog({ index }: Position): boolean {
    return this.#reset !== null && index <= this.#reset.index;
  }
}

/** Returns the position after an item. */
export function positionAfter({ index, cursor }: Position, item: LogItem): Position {
  const next = item.type === "reset" ? { afterSeq: 0, epoch: item.snapshot.epoch } : { ...cursor, afterSeq: item.seq };
  return { index: index + 1, cursor: next };
}

/** A reader that takes the items of a session in order, starting at any position. */
export class LogReader {
  readonly #log: SessionLog;
  #position: Position;
  /** Items read again from the gateway. */
  #fetched: readonly LogItem[] = [];
  /** Number of the first item in `#fetched`. */
  #fetchedFrom = 0;

  constructor(log: SessionLog, position: Position) {
    this.#log = log;
    this.#position = position;
  }

  /** The position after the last item taken. */
  get position(): Position {
    return this.#position;
  }

  /** Takes the next item; undefined if there is none yet or it must be fetched. */
  take(): LogItem | undefined {
    const item = this.#fetched[this.#position.index - this.#fetchedFrom] ?? this.#log.at(this.#position);
    if (item !== undefined) this.#position = positionAfter(this.#position, item);
    return item;
  }

  /** Whether the next item must be fetched. */
  get isBehind(): boolean {
    return this.#log.isDropped(this.#position);
  }

  /** Fetches the next items. @throws GatewayError, ClosedError, SessionResetError */
  async fetch(): Promise<void> {
    const { from, items } = await this.#log.fetch(this.#position);
    this.#position = from;
    this.#fetched = items;
    this.#fetchedFrom = from.index;
  }
}

/** A buffer of the newest items of a stream, numbered from 0. It drops the oldest items when the total size exceeds a limit. */
class EventWindow<Item> {
  readonly #maxSize: number;
  readonly #items: { readonly item: Item; readonly size: number }[] = [];
  #first = 0;
  #size = 0;

  /** @param maxSize limit of the total size; the newest item is kept even if it is larger */
  constructor(maxSize: number) {
    this.#maxSize = maxSize;
  }

  /** Number of the oldest item in the buffer. */
  get first(): number {
    return this.#first;
  }

  /** Number of the next item to be pushed. */
  get end(): number {
    return this.#first + this.#items.length;
  }

  push(item: Item, size: number): void {
    this.#items.push({ item, size });
    this.#size += size;
    while (this.#size > this.#maxSize && this.#items.length > 1) {
      this.#size -= this.#items.shift()?.size ?? 0;
      this.#first++;
    }
  }

  /** Returns an item by its number; undefined if it was dropped or not pushed yet. */
  at(index: number): Item | undefined {
    return this.#items[index - this.#first]?.item;
  }
}
