import type { Duplex } from "node:stream";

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
