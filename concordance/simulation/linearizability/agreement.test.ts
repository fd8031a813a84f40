import * as fc from "fast-check";
import { expect, test } from "vitest";
import { useSample } from "../../../scripts/test/sample.ts";
import { checkHistory, checkWith } from "./check.ts";
import type { Operation } from "./history.ts";
import { type RegisterOperation, registerModel } from "./register-model.ts";
import { search } from "./search.ts";
import { createStoreModel } from "./store-model.ts";
import { isLinearizableByBruteForce } from "./testing/brute-force.ts";
import { corrupted, randomHistory } from "./testing/random-history.ts";

const sample = useSample();

const shape = fc.record({
  seed: fc.nat(),
  operations: fc.integer({ min: 1, max: 60 }),
  keys: fc.integer({ min: 1, max: 5 }),
  processes: fc.integer({ min: 1, max: 6 }),
  batches: fc.constantFrom(0, 0.3),
  lists: fc.constantFrom(0, 0.1),
  unknown: fc.constantFrom(0, 0.2),
});
const smallShape = shape.map((each) => ({ ...each, operations: (each.operations % 8) + 1, keys: (each.keys % 2) + 1 }));

/** Checks that an order explains a history: it respects time, includes all completed operations, and the model accepts it. */
function isWitness(history: readonly Operation[], order: readonly Operation[]): boolean {
  const model = createStoreModel(history);
  let state = model.initial(order);
  for (const [at, operation] of order.entries()) {
    const next = model.step(state, operation);
    if (next === undefined) return false;
    state = next;
    if (order.slice(0, at).some(({ start }) => operation.result !== "unknown" && operation.end !== null && operation.end < start))
      return false;
  }
  return new Set(order).size === order.length && history.every((operation) => operation.result === "unknown" || order.includes(operation));
}

test("histories of a sequential store are linearizable, however its clients overlap", async () => {
  await fc.assert(
    fc.property(shape, (each) => {
      expect(checkHistory(randomHistory(each))).toEqual({ verdict: "linearizable" });
    }),
    sample.runs(100, 500),
  );
});

test("the order found explains the history", async () => {
  await fc.assert(
    fc.property(shape, (each) => {
      const history = randomHistory(each);
      const model = createStoreModel(history);
      for (const part of model.partition(history)) {
        const result = search(model, part, { deadline: Number.POSITIVE_INFINITY, maxStates: 1_000_000 });
        expect(result.outcome === "found" && isWitness(part, result.order)).toBe(true);
      }
    }),
    sample.runs(40, 200),
  );
});

test("with one corrupted result, the verdict equals that of a search through all orders", async () => {
  const verdicts = { linearizable: 0, "not linearizable": 0, undecided: 0 };
  await fc.assert(
    fc.property(smallShape, fc.nat(), (each, seed) => {
      const history = corrupted(randomHistory(each), seed);
      fc.pre(history !== null);
      const { verdict } = checkHistory(history);
      verdicts[verdict]++;
      expect(verdict === "linearizable").toBe(isLinearizableByBruteForce(createStoreModel(history), history));
    }),
    sample.runs(400, 2000),
  );
  expect(verdicts.undecided).toBe(0);
  expect(Math.min(verdicts.linearizable, verdicts["not linearizable"])).toBeGreaterThan(sample.size(20, 100));
});

const call = fc.oneof(
  fc.record({ op: fc.constant("read"), result: fc.oneof(fc.constant("unknown"), fc.record({ value: fc.constantFrom(null, 1, 2) })) }),
  fc.record({ op: fc.constant("write"), value: fc.constantFrom(1, 2), result: fc.constantFrom("ok", "unknown") }),
  fc.record({
    op: fc.constant("cas"),
    from: fc.constantFrom(1, 2),
    to: fc.constantFrom(1, 2),
    result: fc.constantFrom("ok", "mismatch", "unknown"),
  }),
);
/** Random results with overlapping and equal times. */
const nonsense = fc.array(
  fc
    .tuple(call, fc.nat(12), fc.nat(4))
    .map(([each, start, length]) => ({ ...each, process: 0, start, end: start + length }) as RegisterOperation),
  { maxLength: 8 },
);

test("for random histories of a register, the verdict equals that of a search through all orders", async () => {
  const verdicts = { linearizable: 0, "not linearizable": 0, undecided: 0 };
  await fc.assert(
    fc.property(nonsense, (history) => {
      const { verdict } = checkWith(registerModel, history);
      verdicts[verdict]++;
      expect(verdict === "linearizable").toBe(isLinearizableByBruteForce(registerModel, history));
    }),
    sample.runs(600, 3000),
  );
  expect(verdicts.undecided).toBe(0);
  expect(Math.min(verdicts.linearizable, verdicts["not linearizable"])).toBeGreaterThan(sample.size(20, 100));
});
