import { waitAtMost } from "../../../packages/async/timeout.ts";

/** Time for which a request waits for a refresh, in ms. */
const WAIT_MS = 500;
/** A complete refresh is followed by a pause of a multiple of its duration. */
const PAUSE = { factor: 10, minMs: 10_000, maxMs: 600_000 };

/** Refreshes sizes in the background, so that the work does not grow with the number of requests. */
export class PacedRefresh {
  readonly #now: () => number;
  #running: Promise<true> | null = null;
  #dueAt = 0;

  constructor(now: () => number) {
    this.#now = now;
  }

  /**
   * Starts a refresh unless one runs, and waits briefly. Returns whether it has ended.
   *
   * @param refresh must not reject. Unless `isDue`, it measures only what has no size yet
   */
  async request(refresh: (isDue: boolean) => Promise<void>): Promise<boolean> {
    this.#running ??= this.#run(refresh);
    return (await waitAtMost(this.#running, WAIT_MS)) ?? false;
  }

  async #run(refresh: (isDue: boolean) => Promise<void>): Promise<true> {
    const startedAt = this.#now();
    const isDue = startedAt >= this.#dueAt;
    await refresh(isDue);
    const endedAt = this.#now();
    if (isDue) this.#dueAt = endedAt + Math.min(PAUSE.maxMs, Math.max(PAUSE.minMs, (endedAt - startedAt) * PAUSE.factor));
    this.#running = null;
    return true;
  }
}
