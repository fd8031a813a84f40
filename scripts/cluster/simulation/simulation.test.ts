import { expect, test } from "vitest";
import { range, useSample } from "../../test/sample.ts";
import { simulateScale } from "./scale.ts";
import { simulate } from "./simulation.ts";

const sample = useSample();
const SEEDS = range(sample.seed, sample.seed + sample.size(30, 100));

test("no run violates an invariant, although gateways are taken over and agents are inherited", () => {
  const runs = SEEDS.map((seed) => simulate(seed));
  expect(runs.flatMap(({ violation }, index) => (violation === null ? [] : `Seed ${SEEDS[index]}. ${violation}`))).toEqual([]);
  expect(runs.reduce((sum, { takeovers }) => sum + takeovers, 0)).toBeGreaterThan(SEEDS.length);
  expect(runs.reduce((sum, { inherited }) => sum + inherited, 0)).toBeGreaterThan(SEEDS.length);
  expect(simulate(sample.seed)).toEqual(runs[0]);
});

test("the load of the log of changes grows faster than the number of gateways", () => {
  const [few, many] = [simulateScale(3), simulateScale(30)];
  expect(many.database.changes / few.database.changes).toBeGreaterThan(30);
  expect(many.disturbed).toBe(0);
});
