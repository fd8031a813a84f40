import { setImmediate as nextIteration } from "node:timers/promises";

/** Time that long loops get together in one iteration of the event loop, in ms. A turn needs several iterations. */
const SLICE_MS = 3;

let slice: { readonly endsAt: number; readonly next: Promise<void> } | null = null;

/** Lets other work run if long loops have used up their time. Await it at each step of a loop whose length users decide. */
export function yieldIfBusy(): Promise<void> | undefined {
  const now = performance.now();
  slice ??= { endsAt: now + SLICE_MS, next: nextIteration().then(endSlice) };
  return now < slice.endsAt ? undefined : slice.next;
}

function endSlice(): void {
  slice = null;
}
