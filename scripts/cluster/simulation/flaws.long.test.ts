import { expect, test } from "vitest";
import { range } from "../../test/sample.ts";
import { FLAWS, type Flaw } from "./flaws.ts";
import { simulate } from "./simulation.ts";

const SEEDS = range(1, 101);

test.each(Object.keys(FLAWS) as Flaw[])("the simulation finds the flaw: %s", (flaw) => {
  expect(SEEDS.some((seed) => simulate(seed, flaw).violation !== null)).toBe(true);
});
