// Generated from scripts/generate/client-runtime/drop-gate.ts by `npm run generate`. Do not edit.

/** Size of the unacknowledged events from which further ones are dropped, in characters. */
const MAX_UNACKNOWLEDGED = 8192;

/** Decides which droppable events a client sends. They never wait, and only a few can be ahead of another request. */
export class DropGate {
  readonly #intervalMs: number;
  readonly #burstMs: number;
  /** Time from which the next event may be sent, on the clock of `performance.now()`. */
  #nextAt = Number.NEGATIVE_INFINITY;
  #unacknowledged = 0;

  /** Spreads the server's limit of `count` events in `windowMs` evenly, so that a cursor does not freeze for the rest of a window. */
  constructor(count: number, windowMs: number) {
    this.#intervalMs = (1.1 * windowMs) / count;
    this.#burstMs = windowMs / 20;
  }

  /** Sends an event, or resolves with null if it is dropped. @param size length of its JSON */
  async pass<Reply>(size: number, send: () => Promise<Reply>): Promise<Reply | null> {
    const now = performance.now();
    if (now < this.#nextAt || this.#unacknowledged >= MAX_UNACKNOWLEDGED) return null;
    this.#nextAt = Math.max(this.#nextAt, now - this.#burstMs) + this.#intervalMs;
    this.#unacknowledged += size;
    try {
      return await send();
    } finally {
      this.#unacknowledged -= size;
    }
  }
}

/** Whether an event is droppable, according to the field `droppable` of the reply to a join. */
export function isMarkedDroppable(event: string, droppable: Readonly<Record<string, boolean>> = {}): boolean {
  return droppable[Object.hasOwn(droppable, event) ? event : "*"] === true;
}
