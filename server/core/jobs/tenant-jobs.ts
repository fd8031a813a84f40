import type { RunningJob } from "./running-job.ts";

/** Longest time for which a timer is set, in ms, so that a change of the clock has an effect soon. */
const MAX_TIMER_MS = 30_000;

/** The runner's knowledge of the jobs of a tenant: those that run, and the time at which the next one is due. */
export class TenantJobs {
  readonly id: string;
  readonly running = new Map<string, RunningJob>();
  /** Number of running jobs in each pool, with room that is reserved while jobs are taken. */
  readonly used = [0, 0];
  isTaking = false;
  /** Resolves when the jobs that were taken last have started. */
  taking: Promise<void> = Promise.resolve();
  readonly #now: () => number;
  readonly #onDue: () => void;
  #dueAt = Number.POSITIVE_INFINITY;
  #timer: NodeJS.Timeout | undefined;

  constructor(id: string, now: () => number, onDue: () => void) {
    this.id = id;
    this.#now = now;
    this.#onDue = onDue;
  }

  /** Announces that a job is due at a time, in Unix milliseconds. */
  expect(time: number): void {
    if (time >= this.#dueAt) return;
    this.#dueAt = time;
    this.#wait();
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#dueAt = Number.NEGATIVE_INFINITY;
  }

  #wait(): void {
    clearTimeout(this.#timer);
    const wait = this.#dueAt - this.#now();
    if (wait > 0) {
      this.#timer = setTimeout(() => this.#wait(), Math.min(wait, MAX_TIMER_MS)).unref();
      return;
    }
    // Times that are announced from now on may not be considered anymore.
    this.#dueAt = Number.POSITIVE_INFINITY;
    this.#onDue();
  }
}
