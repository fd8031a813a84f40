import * as fc from "fast-check";
import { expect, test } from "vitest";
import { currentSample, range, Sample, seedOf } from "./sample.ts";
import { SHARDS } from "./shards.ts";

const ITEMS = range(0, 23);

test.each([
  [1, "a.test.ts", 1],
  [5, "a.test.ts", 1],
  [6, "a.long.test.ts", SHARDS],
  [23, "a.long.test.ts", SHARDS],
  [100, "a.test.ts", 1],
])("consecutive runs cover every item once, and no sample of one in %i is empty: %s", (n, path, interval) => {
  const runs = range(10, 10 + Math.min(n, ITEMS.length)).map((index) => index * interval);
  const samples = runs.map((run) => new Sample({}, seedOf(run, path)).oneIn(n, ITEMS));
  expect(samples.flat().sort((a, b) => a - b)).toEqual(ITEMS);
  expect(samples).not.toContainEqual([]);
});

test("FULL=1 selects everything, and a named variable overrides the size", () => {
  const full = new Sample({ SEED: "3", FULL: "1", KILLS: "7" }, 1);
  expect(full.oneIn(5, ITEMS)).toEqual(ITEMS);
  expect([full.size(2, 50), full.size(2, 50, "KILLS"), full.size(2, 50, "ROUNDS")]).toEqual([50, 7, 50]);
  expect(new Sample({ SEED: "3" }, 1).runs(2, 50)).toEqual({ seed: 3, numRuns: 2 });
});

test("a variable that is not a whole number is rejected", () => {
  expect(() => new Sample({ SEED: "abc" }, 1)).toThrow('SEED must be a whole number, but is "abc".');
});

test("property tests without a seed get that of the CI run", () => {
  expect(fc.readConfigureGlobal().seed).toBe(currentSample().seed);
});
