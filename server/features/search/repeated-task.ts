/** A task that never runs twice at a time. Requests during a run are served together by the next one. */
export class RepeatedTask {
  readonly #task: () => Promise<void>;
  #current: Promise<void> | null = null;
  #next: Promise<void> | null = null;
  #startedAt = 0;

  /** @param task must not fail */
  constructor(task: () => Promise<void>) {
    this.#task = task;
  }

  /** Time for which the current run has lasted, in ms; 0 if there is none. */
  get elapsedMs(): number {
    return this.#current === null ? 0 : performance.now() - this.#startedAt;
  }

  /** Resolves after a run that begins now or later. */
  run(): Promise<void> {
    if (this.#current !== null) {
      this.#next ??= this.#current.then(() => {
        this.#next = null;
        return this.run();
      });
      return this.#next;
    }
    this.#startedAt = performance.now();
    this.#current = this.#task().finally(() => {
      this.#current = null;
    });
    return this.#current;
  }

  /** Waits for the runs that were requested so far. */
  async settled(): Promise<void> {
    await (this.#next ?? this.#current);
  }
}
