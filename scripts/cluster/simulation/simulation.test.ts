import { expect, test } from "vitest";
import { FLAWS, type Flaw } from "./flaws.ts";
import { simulateScale } from "./scale.ts";
import { simulate } from "./simulation.ts";

const SEEDS = Array.from({ length: 100 }, (_, index) => index + 1);

test("no run violates an invariant, although gateways are taken over and agents are inherited", () => {
  const runs = SEEDS.map((seed) => simulate(seed));
  expect(runs.flatMap(({ violation }, index) => (violation === null ? [] : `Seed ${SEEDS[index]}. ${violation}`))).toEqual([]);
  expect(runs.reduce((sum, { takeovers }) => sum + takeovers, 0)).toBeGreaterThan(SEEDS.length);
  expect(runs.reduce((sum, { inherited }) => sum + inherited, 0)).toBeGreaterThan(SEEDS.length);
  expect(simulate(1)).toEqual(runs[0]);
});

test.each(Object.keys(FLAWS) as Flaw[])("the simulation finds the flaw: %s", (flaw) => {
  expect(SEEDS.some((seed) => simulate(seed, flaw).violation !== null)).toBe(true);
});

test("the load of the log of changes grows faster than the number of gateways", () => {
  const [few, many] = [simulateScale(3), simulateScale(30)];
  expect(many.database.changes / few.database.changes).toBeGreaterThan(30);
  expect(many.disturbed).toBe(0);
});
