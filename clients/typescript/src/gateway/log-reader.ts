import { type LogItem, type Position, positionAfter, type SessionLog } from "./session-log.ts";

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
