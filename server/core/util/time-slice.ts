import { isAscii } from "node:buffer";
import { StringDecoder } from "node:string_decoder";
import { setTimeout as delay, setImmediate as nextIteration } from "node:timers/promises";

/** Time that long loops get together in one iteration of the event loop, in ms. A turn needs several iterations. */
const SLICE_MS = 3;

/** Size from which a step that copies or scans a value is long, in bytes or characters. */
const LARGE_LENGTH = 2 * 1024 * 1024;
/** Time in which a turn can finish, in ms. */
const PAUSE_MS = 15;

const DECODED_PIECE_BYTES = 256 * 1024;

let slice: { readonly endsAt: number; readonly next: Promise<void> } | null = null;

/** Lets other work run if long loops have used up their time. Await it at each step of a loop whose length users decide. */
export function yieldIfBusy(): Promise<void> | undefined {
  const now = performance.now();
  slice ??= { endsAt: now + SLICE_MS, next: nextIteration().then(endSlice) };
  return now < slice.endsAt ? undefined : slice.next;
}

/** Separates long steps that cannot be divided. With only one iteration between them, another tenant's turn would wait for each. */
export function pause(): Promise<void> {
  return delay(PAUSE_MS);
}

/** Like `yieldIfBusy`, for a loop whose single steps can take longer than a slice. */
export function pauseIfBusy(): Promise<void> | undefined {
  return yieldIfBusy()?.then(pause);
}

/** Pauses between two steps on a value if it is large. */
export function pauseIfLarge({ length }: { readonly length: number }): Promise<void> | undefined {
  return length < LARGE_LENGTH ? undefined : pause();
}

function endSlice(): void {
  slice = null;
}

/** Decodes UTF-8 as `toString` does, and lets other work run meanwhile. */
export async function decodeInSlices(bytes: Buffer): Promise<string> {
  await pauseIfLarge(bytes);
  if (isAscii(bytes)) return bytes.toString("latin1");
  const decoder = new StringDecoder();
  const pieces: string[] = [];
  for (let at = 0; at < bytes.length; at += DECODED_PIECE_BYTES) {
    await yieldIfBusy();
    pieces.push(decoder.write(bytes.subarray(at, at + DECODED_PIECE_BYTES)));
  }
  return [...pieces, decoder.end()].join("");
}
