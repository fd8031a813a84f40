/** A task that runs for many callers at once. Each caller gets a run that began after its call; runs do not overlap. */
export class CoalescedTask {
  readonly #task: () => Promise<void>;
  #running: Promise<void> | null = null;
  #next: Promise<void> | null = null;
  #startedAt = 0;

  constructor(task: () => Promise<void>) {
    this.#task = task;
  }

  /** Time for which the current run has lasted, in ms; 0 if there is none. */
  get elapsedMs(): number {
    return this.#running === null ? 0 : performance.now() - this.#startedAt;
  }

  /** Waits for the runs that were requested so far. */
  async settled(): Promise<void> {
    await (this.#next ?? this.#running);
  }

  /** Settles like a run that begins now or later. */
  run(): Promise<void> {
    if (this.#next !== null) return this.#next;
    if (this.#running === null) return this.#begin();
    const begin = () => {
      this.#next = null;
      return this.#begin();
    };
    this.#next = this.#running.then(begin, begin);
    return this.#next;
  }

  #begin(): Promise<void> {
    this.#startedAt = performance.now();
    this.#running = this.#task().finally(() => {
      this.#running = null;
    });
    return this.#running;
  }
}
