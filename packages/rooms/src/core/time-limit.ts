import { withTimeout } from "../../../async/timeout.ts";

/** Continues with a value at once, or when it is there. */
export function andThen<T, Next>(value: T | Promise<T>, next: (value: T) => Next | Promise<Next>): Next | Promise<Next> {
  return value instanceof Promise ? value.then(next) : next(value);
}

/** Waits for a promise. @throws Error if it is not settled in time */
export async function withTimeLimit<T>(value: T | Promise<T>, ms: number): Promise<T> {
  if (!(value instanceof Promise)) return value;
  return withTimeout(value, ms, () => new Error(`No result after ${ms} ms.`));
}
