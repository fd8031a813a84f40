type Timer = ReturnType<typeof setTimeout>;

interface PendingTimer {
  /** Time on the stopped clock. */
  readonly due: number;
  readonly run: () => void;
  /** Whether it would have run by real time. */
  isOverdue: boolean;
}

/** Maximum delay of a timer that still runs by real time, in ms. Runtimes and tests use such timers to yield. */
const MAX_REAL_MS = 1;

/** Stops `performance.now()` and the timeouts of this process, on Node.js, Bun and Deno. Timers that were set before keep running. */
export class StoppedClock {
  readonly #real = { setTimeout, clearTimeout, timeout: AbortSignal.timeout };
  readonly #pending = new Map<Timer, PendingTimer>();
  #now = Math.ceil(performance.now());
  #isResumed = false;

  constructor() {
    const { setTimeout: set, clearTimeout: clear } = this.#real;
    performance.now = () => this.#now;
    globalThis.setTimeout = ((callback: (...values: unknown[]) => void, ms = 0, ...values: unknown[]) => {
      const pending = { due: this.#now + ms, run: () => callback(...values), isOverdue: false };
      if (ms <= MAX_REAL_MS) return set(pending.run, ms);
      const timer = set(() => {
        pending.isOverdue = true;
        if (this.#isResumed) pending.run();
      }, ms);
      this.#pending.set(timer, pending);
      return timer;
    }) as typeof setTimeout;
    globalThis.clearTimeout = (timer) => {
      this.#pending.delete(timer as Timer);
      clear(timer);
    };
    AbortSignal.timeout = (ms) => {
      const late = new AbortController();
      setTimeout(() => late.abort(new DOMException("The operation timed out.", "TimeoutError")), ms);
      return late.signal;
    };
  }

  /** Advances the clock at once, as a suspension of the process does, and runs the timers that are due in their order. */
  advance(ms: number): void {
    this.#now += ms;
    this.#run(({ due }) => due <= this.#now);
  }

  /** Advances the clock by 10 ms in each turn of the event loop, until work of this process is done. */
  async advanceUntil<Result>(work: Promise<Result>): Promise<Result> {
    const done = work.then(() => true);
    while (!(await Promise.race([done, new Promise((resolve) => setTimeout(resolve, MAX_REAL_MS))]))) this.advance(10);
    return work;
  }

  /** Returns to real time. */
  resume(): void {
    this.#run(({ isOverdue }) => isOverdue);
    this.#isResumed = true;
    Reflect.deleteProperty(performance, "now");
    globalThis.setTimeout = this.#real.setTimeout;
    globalThis.clearTimeout = this.#real.clearTimeout;
    AbortSignal.timeout = this.#real.timeout;
  }

  #run(isDue: (pending: PendingTimer) => boolean): void {
    for (const [timer, pending] of [...this.#pending].sort(([, one], [, other]) => one.due - other.due)) {
      if (!isDue(pending) || !this.#pending.has(timer)) continue;
      clearTimeout(timer);
      pending.run();
    }
  }
}
