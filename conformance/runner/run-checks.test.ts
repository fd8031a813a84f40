import { expect, test } from "vitest";
import { readSpec } from "../spec/spec.ts";
import type { Target, TargetServers } from "../target/target.ts";
import type { Check } from "./check.ts";
import { runChecks } from "./run-checks.ts";

const spec = await readSpec();
const SERVERS: TargetServers = {
  localAddress: undefined,
  names: {},
  url: async () => "",
  token: async () => "",
  control: async () => undefined,
  process: async () => ({ pid: 0, signal: () => undefined, ended: Promise.resolve(0) }),
  end: async () => undefined,
};
const targetOf = (parallel: number): Target => ({ parallel, servers: async () => SERVERS, end: async () => undefined });
const check = (name: string, more: Partial<Check>): Check => ({
  id: `gateway/${name}`,
  covers: [],
  about: "",
  needs: {},
  run: async () => undefined,
  ...more,
});

test("checks that wait take no place of others, and outcomes keep the order of the checks", async () => {
  const worked = Promise.withResolvers<void>();
  const waiting = ["w1", "w2", "w3"].map((name) => check(name, { waits: true, run: () => worked.promise }));
  const working = [check("a", {}), check("b", { run: async () => worked.resolve() })];
  const outcomes = await runChecks(spec, targetOf(2), [...waiting, ...working]);
  expect(outcomes.map(({ check: { id }, status }) => `${id} ${status}`)).toEqual([...waiting, ...working].map(({ id }) => `${id} passed`));
});

test("on a target that all checks share they go one after the other, those that wait, too", async () => {
  let running = 0;
  let max = 0;
  const run = async () => {
    running += 1;
    max = Math.max(max, running);
    await Promise.resolve();
    running -= 1;
  };
  await runChecks(spec, targetOf(1), [check("w", { waits: true, run }), check("a", { run }), check("b", { run })]);
  expect(max).toBe(1);
});
