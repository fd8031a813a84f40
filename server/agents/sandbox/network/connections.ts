import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { pipeStream } from "../../../../packages/network/pipe-stream.ts";

/** Time without data after which a connection is closed, in ms. A model can take many minutes before its first byte. */
export const CONNECTION_IDLE_MS = 60 * 60_000;

/** Returns a signal that is aborted when a connection closes. */
export function closeSignal(connection: Duplex): AbortSignal {
  const closed = new AbortController();
  if (connection.destroyed) closed.abort();
  connection.once("close", () => closed.abort());
  return closed.signal;
}

/** Copies data in both directions, with backpressure. Each direction ends by itself; an error in one closes both connections. */
export function splice(inner: Duplex, outer: Socket): void {
  // Two pipelines add more listeners than Node.js expects.
  for (const connection of [inner, outer]) connection.setMaxListeners(2 * connection.getMaxListeners());
  outer.setTimeout(CONNECTION_IDLE_MS, () => outer.destroy());
  pipeStream(inner, outer);
  pipeStream(outer, inner);
}

/** The connections of a sandbox's programs to one service. */
export class OpenConnections {
  readonly #open = new Set<Duplex>();

  /** Keeps a connection until it closes, and ignores its errors. */
  add(connection: Duplex): Duplex {
    this.#open.add(connection);
    return connection.on("error", () => undefined).once("close", () => this.#open.delete(connection));
  }

  close(): void {
    for (const connection of this.#open) connection.destroy();
  }
}
