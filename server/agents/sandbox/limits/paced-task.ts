/** Multiple of its duration that a task waits before it runs again. 20 limits tasks to about 5 % of the time. */
const PAUSE_FACTOR = 20;

/** Time that several tasks share. The more of it they use, the longer each of them pauses. */
export class TimeBudget {
  readonly #maxPauseMs: number;
  #paidAt = 0;

  constructor(maxPauseMs: number) {
    this.#maxPauseMs = maxPauseMs;
  }

  /** Charges the duration of a task, and returns the time at which that task may run again. Pure. */
  charge(durationMs: number, now: number): number {
    this.#paidAt = Math.min(Math.max(this.#paidAt, now) + durationMs * PAUSE_FACTOR, now + this.#maxPauseMs);
    return this.#paidAt;
  }
}

/** A measurement whose cost a sandbox controls. It never overlaps itself, and pauses as its budget requires. */
export class PacedTask {
  readonly #budget: TimeBudget;
  #readyAt = 0;

  constructor(budget: TimeBudget) {
    this.#budget = budget;
  }

  get isReady(): boolean {
    return performance.now() >= this.#readyAt;
  }

  async run<T>(measure: () => Promise<T>): Promise<T> {
    const began = performance.now();
    this.#readyAt = Number.POSITIVE_INFINITY;
    try {
      return await measure();
    } finally {
      const now = performance.now();
      this.#readyAt = this.#budget.charge(now - began, now);
    }
  }
}
