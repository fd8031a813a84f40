import { vi } from "vitest";

/** Time in ms after which a condition that has not come true ends a test. */
const POLL_TIMEOUT_MS = 100_000;

/** Repeats a function until it does not throw, and returns its result. Unlike `vi.waitFor`, it waits as long as `expect.poll`. */
export function eventually<T>(attempt: () => T | Promise<T>): Promise<T> {
  return vi.waitFor(attempt, { timeout: POLL_TIMEOUT_MS });
}
