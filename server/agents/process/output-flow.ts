import { finished, type Readable } from "node:stream";
import { setTimeout as delay, setImmediate as nextIteration } from "node:timers/promises";
import { LIMITS } from "../../../generated/gateway/limits.ts";

/** Maximum time to wait for the end of the output after a process has exited, in ms. */
const DRAIN_MS = 2_000;
/** Bytes that are read without backpressure after a process has exited. More than its pipes hold. */
const MAX_DRAIN_BYTES = 4 * 1024 * 1024;

/** Number of bytes a process may write at once before it is throttled. */
const THROTTLE_BURST_BYTES = 4 * 1024 * 1024;

/**
 * Reads a stream to its end, like `for await`, but without a promise for each chunk. Rejects if the stream or `take` fails.
 *
 * @param take returns a promise if the next chunk has to wait
 */
export function readChunks(stream: Readable, take: (chunk: Buffer) => Promise<void> | undefined): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  let waiting: Promise<void> | undefined;
  const fail = (error: unknown) => {
    reject(error);
    stream.off("data", onData).destroy();
  };
  const onData = (chunk: Buffer) => {
    try {
      // Node.js resumes the pipes of a process that exits, so a chunk can arrive during a pause.
      const taken = waiting === undefined ? take(chunk) : waiting.then(() => take(chunk));
      if (taken === undefined) return;
      waiting = taken;
      stream.pause();
      taken.then(() => {
        if (waiting !== taken) return;
        waiting = undefined;
        stream.resume();
      }, fail);
    } catch (error) {
      fail(error);
    }
  };
  finished(stream, { writable: false }, (error) => Promise.resolve(waiting).then(() => (error ? fail(error) : resolve()), fail));
  stream.on("data", onData).resume();
  return promise;
}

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

/** Limits the rate at which the output of a process is read to `agentOutputRate`. A faster process blocks on its full pipe. */
export class OutputThrottle {
  /** Bytes read in excess of the rate, as of `#at`. */
  #ahead = 0;
  #at = performance.now();

  /** Records that `bytes` were read. Returns a promise if the next read has to wait. */
  read(bytes: number): Promise<void> | undefined {
    const now = performance.now();
    const refilled = ((now - this.#at) / 1000) * LIMITS.agentOutputRate;
    this.#ahead = Math.max(0, this.#ahead - refilled) + bytes;
    this.#at = now;
    const excess = this.#ahead - THROTTLE_BURST_BYTES;
    return excess > 0 ? delay((excess / LIMITS.agentOutputRate) * 1000) : undefined;
  }
}
