import type { Position, SessionItem, SessionLog } from "./session-log.ts";
import { LogReader } from "./session-log.ts";

/** The source of a loop's items. */
export interface LoopSource {
  readonly log: SessionLog;
  /** The end of the session; null while it is open. */
  readonly end: { readonly error: Error | null } | null;
  /** Resolves when a new item or the end may be available. */
  changed(): Promise<void>;
  /** Resolves all pending promises of `changed`. */
  wake(): void;
}

/** The rules by which a loop selects items and ends. */
export interface Selection<Item extends SessionItem> {
  /** Whether the loop yields an item. An exception ends the loop. */
  readonly includes: (item: SessionItem) => item is Item;
  /** Returns an item that is not in the log, and is due at a position. */
  readonly between?: (position: Position) => Item | undefined;
  /** Called with each yielded item. Returns whether it is the last one. */
  readonly taken: (item: Item) => boolean;
  /** Returns the error to throw when the session ends; null to end without one. */
  readonly failure: (error: Error | null) => Error | null;
}

export const EVERYTHING: Selection<SessionItem> = {
  includes: (_item): _item is SessionItem => true,
  taken: () => false,
  failure: (error) => error,
};

/** A `for await` loop over the items of a session, starting at any position. */
export class SessionLoop<Item extends SessionItem> implements AsyncIterableIterator<Item> {
  readonly #source: LoopSource;
  readonly #selection: Selection<Item>;
  readonly #onLeave: () => void;
  #reader: LogReader;
  #isOver = false;
  /** Settles with the last `next`, so that concurrent calls are answered in order. */
  #last: Promise<unknown> = Promise.resolve();

  /**
   * @param start a promise if the position is still being determined
   * @param onLeave called once when the loop ends
   */
  constructor(source: LoopSource, start: Position | Promise<Position>, selection: Selection<Item>, onLeave: () => void = () => undefined) {
    this.#source = source;
    this.#selection = selection;
    this.#onLeave = onLeave;
    this.#reader = new LogReader(source.log, start instanceof Promise ? source.log.end : start);
    if (!(start instanceof Promise)) return;
    this.#last = start.then((position) => {
      this.#reader = new LogReader(source.log, position);
    });
    // `next` reports the rejection.
    this.#last.catch(() => undefined);
  }

  /** The position after the last item taken. */
  get position(): Position {
    return this.#reader.position;
  }

  next(): Promise<IteratorResult<Item>> {
    const next = this.#last.then(() => this.#next());
    this.#last = next.catch(() => undefined);
    return next;
  }

  return(): Promise<IteratorResult<Item>> {
    this.#leave();
    this.#source.wake();
    return Promise.resolve({ done: true, value: undefined });
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  /** @throws the error that ended the session */
  async #next(): Promise<IteratorResult<Item>> {
    while (!this.#isOver) {
      const value = this.#selection.between?.(this.#reader.position) ?? this.#reader.take();
      if (value === undefined) {
        await this.#wait();
      } else if (this.#includes(value)) {
        if (this.#selection.taken(value)) this.#leave();
        return { done: false, value };
      }
    }
    return { done: true, value: undefined };
  }

  #includes(item: SessionItem): item is Item {
    try {
      return this.#selection.includes(item);
    } catch (error) {
      this.#leave();
      throw error;
    }
  }

  async #wait(): Promise<void> {
    const { end } = this.#source;
    if (!this.#reader.isBehind) {
      if (end === null) await this.#source.changed();
      else this.#finish(end.error);
      return;
    }
    try {
      await this.#reader.fetch();
    } catch (error) {
      this.#finish(this.#source.end === null ? (error as Error) : this.#source.end.error);
    }
  }

  #finish(error: Error | null): void {
    this.#leave();
    const failure = this.#selection.failure(error);
    if (failure !== null) throw failure;
  }

  #leave(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#onLeave();
  }
}
