/* Decides when commits take which path. Times are those of `performance.now()`. */

const MIN_NOTICE_MS = 20;
const MAX_NOTICE_MS = 250;
/** Size up to which a batch is written on the event loop. The page cache takes it faster than another thread wakes. */
const DIRECT_BYTES = 64 * 1024;
/** Duration of a direct write from which the disk counts as slow, in ms. */
const SLOW_WRITE_MS = 2;
/** A slow disk blocks the event loop for at most this share of the time. */
const BLOCKED_SHARE = 0.01;
/** Time over which that share is averaged, in ms. A single slow write is usually one that the scheduler or a sync has interrupted. */
const BLOCKED_WINDOW_MS = 2000;

/** Delays notices to the writer thread: briefly after a pause, and longer while commits keep coming, so that each covers many. */
export class NoticePacing {
  #delay = 0;
  #dueAt = Number.NEGATIVE_INFINITY;

  /** Returns the delay for the first commit since the last notice, in ms. */
  nextDelay(now: number): number {
    this.#delay = now - this.#dueAt > MAX_NOTICE_MS ? MIN_NOTICE_MS : Math.min(2 * this.#delay, MAX_NOTICE_MS);
    this.#dueAt = now + this.#delay;
    return this.#delay;
  }
}

/** Permits small writes on the event loop as long as the disk is quick. */
export class DirectWrites {
  #suspendedUntil = Number.NEGATIVE_INFINITY;

  permits(bytes: number, now: number): boolean {
    return bytes <= DIRECT_BYTES && now >= this.#suspendedUntil;
  }

  /** Records the duration of a direct write. */
  record(start: number, end: number): void {
    if (end - start < SLOW_WRITE_MS) return;
    this.#suspendedUntil = Math.max(this.#suspendedUntil, start - BLOCKED_WINDOW_MS) + (end - start) / BLOCKED_SHARE;
  }
}
