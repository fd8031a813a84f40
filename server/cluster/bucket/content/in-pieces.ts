import { waitAtMost } from "../../../../packages/async/timeout.ts";

/** Time for which bytes are held, in ms. It doubles with each piece, so that a slow client causes few. */
const HOLD_MS = { first: 250, max: 8000 };

/** Joins the chunks of a stream to pieces of about a size, or smaller ones if it is slow. Yields what has arrived before it fails. */
export async function* inPieces(source: AsyncIterable<Uint8Array>, pieceBytes: number): AsyncGenerator<Buffer> {
  const chunks = source[Symbol.asyncIterator]();
  const read = () => chunks.next().catch((error: unknown) => ({ done: true, error }) as const);
  const held: Uint8Array[] = [];
  let [size, dueAt, holdMs, reading] = [0, 0, HOLD_MS.first, read()];
  for (;;) {
    const next = size === 0 ? await reading : await waitAtMost(reading, dueAt - performance.now());
    if (next !== undefined && !next.done) {
      if (size === 0) dueAt = performance.now() + holdMs;
      held.push(next.value);
      size += next.value.length;
      reading = read();
      if (size < pieceBytes) continue;
    }
    if (size > 0) yield Buffer.concat(held.splice(0));
    if (next !== undefined && "error" in next) throw next.error;
    if (next?.done) return;
    [size, holdMs] = [0, Math.min(2 * holdMs, HOLD_MS.max)];
  }
}
