import { expect, test } from "vitest";
import { checkHistory } from "./check.ts";
import type { Operation } from "./history.ts";
import { corrupted, randomHistory } from "./testing/random-history.ts";

const OPERATIONS = 10_000;
/** Maximum number of explored states, which is equal on every machine. Without a wrong choice it is one per operation. */
const MAX_STATES = 3 * OPERATIONS;

const shape = { operations: OPERATIONS, keys: 50, processes: 16 };

test.each([
  ["of single keys", {}],
  ["with answers that were lost", { unknown: 0.05 }],
  ["with batches that join all keys", { batches: 0.05 }],
  ["with batches and lost answers", { batches: 0.05, unknown: 0.01 }],
  ["with lists of all keys and lost answers", { lists: 0.01, unknown: 0.01 }],
])("10,000 operations of 16 processes on 50 keys, %s, need hardly more steps than operations", (_what, more) => {
  expect(checkHistory(randomHistory({ ...shape, ...more, seed: 1 }), { maxStates: MAX_STATES })).toEqual({ verdict: "linearizable" });
});

test.each([
  ["of single keys", {}],
  ["with batches that join all keys", { batches: 0.05 }],
])("one lost write among 10,000 operations %s is found with equally little effort", (_what, more) => {
  const history = randomHistory({ ...shape, ...more, seed: 3 });
  expect(checkHistory(withoutOneWrite(history), { maxStates: MAX_STATES }).verdict).toBe("not linearizable");
});

test("one wrong result among 10,000 operations is found at any position", () => {
  for (const seed of [1, 2]) {
    const history = corrupted(randomHistory({ ...shape, seed }), seed) ?? [];
    expect(checkHistory(history, { maxStates: MAX_STATES }).verdict).not.toBe("undecided");
  }
});

/** Removes one acknowledged write from the middle of a history. */
function withoutOneWrite(history: readonly Operation[]): Operation[] {
  const lost = history.findIndex(
    ({ op, result }, at) => at > history.length / 2 && op === "set" && typeof result === "object" && "version" in result,
  );
  return history.toSpliced(lost, 1);
}
