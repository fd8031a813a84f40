import { finished, type Readable } from "node:stream";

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
