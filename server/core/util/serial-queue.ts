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
