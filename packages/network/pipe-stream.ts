import type { Readable, Writable } from "node:stream";
import { pipeline } from "node:stream/promises";

/**
 * Copies a stream to a connection, and destroys both after a failure. Use it in event handlers instead of `pipeline` with a callback,
 * which throws if the peer has already closed the connection.
 *
 * @param onEnd is called after the last byte, or after a failure
 */
export function pipeStream(source: Readable, target: Writable, onEnd?: () => void): void {
  void pipeline(source, target)
    .catch(() => {
      source.destroy();
      target.destroy();
    })
    .then(onEnd);
}
