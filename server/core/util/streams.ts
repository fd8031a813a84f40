import type { Duplex } from "node:stream";
import { untilAborted, withTimeout } from "../../../packages/async/timeout.ts";

/** Passes the bytes of two connections to each other. When one ends or fails, the other closes after it has written the rest. */
export function joinStreams(one: Duplex, other: Duplex): void {
  for (const [from, to] of [
    [one, other],
    [other, one],
  ] as const) {
    const close = () => to.end(() => to.destroy());
    from.on("error", () => to.destroy()).pipe(to, { end: false });
    if (from.destroyed || from.readableEnded) close();
    else from.once("end", close).once("close", close);
  }
}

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
