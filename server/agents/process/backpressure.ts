import { setTimeout as delay, setImmediate as nextIteration } from "node:timers/promises";

/** Maximum time to wait for the end of the output after a process has exited, in ms. */
const DRAIN_MS = 2_000;
/** Bytes that are read without backpressure after a process has exited. More than its pipes hold. */
const MAX_DRAIN_BYTES = 4 * 1024 * 1024;

/** Pauses the reading of a process's output until the process exits. Pausing longer would leave output in the pipes when they are closed. */
export class Backpressure {
  /** Functions that resume the paused readers. */
  readonly #paused = new Set<() => void>();
  /** Bytes read since the exit; null before it. */
  #drained: number | null = null;

  /** Waits after a chunk of `bytes` until `ready` resolves or the process exits. */
  async pause(bytes: number, ready: Promise<void>): Promise<void> {
    if (this.#drained !== null) this.#drained += bytes;
    // Only a stray process can exceed the limit.
    if (this.#drained !== null && this.#drained <= MAX_DRAIN_BYTES) {
      ready.catch(() => undefined);
      return;
    }
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.#paused.add(resolve);
    ready.then(resolve, reject);
    await promise.finally(() => this.#paused.delete(resolve));
  }

  /**
   * Resumes the readers after the process has exited, and waits for them. A process that has left the group may keep the pipes open, so
   * the wait is limited.
   *
   * @param read resolves when the output has ended
   */
  async drain(read: Promise<unknown>): Promise<void> {
    this.#drained ??= 0;
    for (const resume of this.#paused) resume();
    // After a blocked event loop, timers run before the pipes are read.
    await Promise.race([read, delay(DRAIN_MS, undefined, { ref: false }).then(() => nextIteration())]);
  }
}
