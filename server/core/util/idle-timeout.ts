import { untilAborted, withTimeout } from "../../../packages/async/timeout.ts";

/**
 * Reads a source, and fails if nothing arrives for a time, because a connection can be lost without a sign. Leaving the loop does not close
 * the source, so that a request can still be answered.
 *
 * @param paused returns the error after a pause
 * @param signal ends the reading with its reason
 */
export function withIdleTimeout<T>(source: AsyncIterable<T>, pauseMs: number, paused: () => Error, signal?: AbortSignal): AsyncIterable<T> {
  const pieces = source[Symbol.asyncIterator]();
  const next = async () => {
    signal?.throwIfAborted();
    const piece = pieces.next();
    return withTimeout(signal === undefined ? piece : untilAborted(piece, signal), pauseMs, paused);
  };
  return { [Symbol.asyncIterator]: () => ({ next }) };
}
