import { expect, test } from "vitest";
import { range, useSample } from "../../scripts/test/sample.ts";
import { simulate } from "./simulation.ts";

/** `npm run verify:release` also searches with new seeds. */
const SEEDS = useSample().oneIn(20, range(1, 501));

test(`the safety properties of Raft hold in ${SEEDS.length} runs under faults`, () => {
  const broken: string[] = [];
  let operations = 0;
  for (const seed of SEEDS) {
    const outcome = simulate(seed);
    operations += outcome.operations;
    if (outcome.broken !== null) broken.push(`seed ${seed}: ${outcome.broken}`);
  }
  expect(broken).toEqual([]);
  expect(operations).toBeGreaterThan(SEEDS.length * 50);
});

test("a disk that was filled just before the end of the faults crashes no node afterwards", () => {
  expect(simulate(789818058).broken).toBeNull();
});

test("an expiry may wait for the timer of a leader that was paused until the end of the faults", () => {
  expect(simulate(73519490).broken).toBeNull();
});

test("moved nodes find each other after the node of their --join was removed", () => {
  expect(simulate(550599326).broken).toBeNull();
});

test.each([7, 77])("seed %i is reproducible", (seed) => {
  const lines: string[][] = [[], []];
  const outcomes = lines.map((into) => simulate(seed, { log: (line) => into.push(line) }));
  expect(outcomes[0]).toEqual(outcomes[1]);
  expect(lines[0]).toEqual(lines[1]);
});

test("different seeds produce different runs", () => {
  expect(simulate(1).digest).not.toBe(simulate(2).digest);
});
