/** Time for which positions are remembered, in ms: that of resuming a connection, and of noticing that it is lost. */
const POSITION_RETENTION_MS = 240_000;
/** Number of runs below which none is forgotten. */
const MIN_REMEMBERED_RUNS = 64;

/** Counts what all rooms publish, in the order in which clients receive it. */
export interface PublicationClock {
  position: number;
}

/**
 * Positions of a room's events among those of all rooms. Clients that keep one cursor for all rooms continue each of them from the event
 * that they have received last in any.
 */
export class PositionIndex {
  /** Last event before the first run. */
  #base: number;
  readonly #positions: number[] = [];
  readonly #lastSeqs: number[] = [];
  readonly #times: number[] = [];

  /** @param lastSeq last event that is published */
  constructor(lastSeq: number) {
    this.#base = lastSeq;
  }

  /** Adds consecutive events that were published together. */
  add(position: number, lastSeq: number): void {
    const now = performance.now();
    this.#positions.push(position);
    this.#lastSeqs.push(lastSeq);
    this.#times.push(now);
    const half = this.#times.length >> 1;
    if (half < MIN_REMEMBERED_RUNS || (this.#times[half] ?? now) > now - POSITION_RETENTION_MS) return;
    this.#base = this.#lastSeqs[half - 1] ?? this.#base;
    for (const values of [this.#positions, this.#lastSeqs, this.#times]) values.splice(0, half);
  }

  /** Returns the last event that was published up to a position. */
  seqAt(position: number): number {
    return this.#lastSeqs[firstAbove(this.#positions, position) - 1] ?? this.#base;
  }

  /** Returns the position of an event; 0 if it is forgotten. */
  positionOf(seq: number): number {
    return seq <= this.#base ? 0 : (this.#positions[firstAbove(this.#lastSeqs, seq - 1)] ?? 0);
  }
}

/** Returns the index of the first value above a limit, in ascending values. */
function firstAbove(values: readonly number[], limit: number): number {
  let low = 0;
  let high = values.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((values[middle] ?? 0) > limit) high = middle;
    else low = middle + 1;
  }
  return low;
}
