/** Runs functions with the same key one after the other. */
export interface Queue {
  /** Runs a function once all earlier ones with the same key have ended. */
  run<T>(key: string, task: () => Promise<T>): Promise<T>;
}

/** A queue within this process. */
export class SerialQueue implements Queue {
  readonly #last = new Map<string, Promise<unknown>>();

  run<T>(key: string, task: () => Promise<T>): Promise<T> {
    const result = (this.#last.get(key) ?? Promise.resolve()).then(task);
    const ended = result.catch(() => undefined);
    this.#last.set(key, ended);
    void ended.then(() => {
      if (this.#last.get(key) === ended) this.#last.delete(key);
    });
    return result;
  }
}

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

/** Like `Promise.all`, but rejects only when all have settled, so that no work outlives the call. */
export async function finishAll<const Work extends readonly unknown[]>(
  work: Work,
): Promise<{ [Index in keyof Work]: Awaited<Work[Index]> }> {
  await Promise.allSettled(work);
  return Promise.all(work);
}
