/** Runs tasks one after the other, in the order of the calls. A task that finishes at once delays nobody. */
export class OrderedTasks {
  #last: Promise<unknown> | null = null;
  #waiting = 0;

  /** Number of tasks that have not finished. */
  get length(): number {
    return this.#waiting;
  }

  run<T>(task: () => T | Promise<T>): T | Promise<T> {
    const result = this.#last === null ? task() : this.#last.then(task);
    if (!(result instanceof Promise)) return result;
    this.#waiting++;
    const end = result.then(noop, noop).then(() => {
      this.#waiting--;
      if (this.#last === end) this.#last = null;
    });
    this.#last = end;
    return result;
  }
}

function noop(): void {}
