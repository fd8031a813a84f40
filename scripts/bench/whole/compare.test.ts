import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { baselineTable, lines, withResults } from "../table.ts";
import { alternate, compare, type Lineup } from "./compare.ts";
import { costBetween, type Usage } from "./usage.ts";

test("a machine that slows down steadily favours no system, and an absent one keeps its place", async () => {
  let slowness = 0;
  const samples = await alternate(2, [10, undefined, 20], async (cost) => ({ cpu: cost * ++slowness }));
  expect(samples).toEqual([{ cpu: 25 }, undefined, { cpu: 50 }]);
});

test("a figure stands beside each system that was measured, and beside the baseline only in a second table", () => {
  const metric = { key: "cpu", name: "CPU", unit: "ms", beside: [{ name: "git", maxRatio: 1.5 }, { name: "Bun" }] } as const;
  const result = (...samples: Lineup<{ cpu: number }>) => ({ row: "a", figures: compare(samples, [metric]) });
  const all = result({ cpu: 6 }, { cpu: 10 }, { cpu: 3 }, { cpu: 12 });
  expect(lines(all)).toEqual(["| a | CPU | 6 ms | git 3 ms: 2 × (≤ 1.5, **missed**); Bun 12 ms: 0.5 × |"]);
  const few = result({ cpu: 6 }, undefined, undefined, { cpu: 4 });
  expect(lines(few)).toEqual(["| a | CPU | 6 ms | Bun 4 ms: 1.5 × |"]);
  expect(baselineTable([all, few]).split("\n").slice(2)).toEqual(["| a | CPU | 6 ms | 10 ms | 0.6 × |"]);
  expect(() => result({ cpu: Number.NaN })).toThrow('"CPU" is NaN');
});

test("a run replaces only the results of the benchmark's page", () => {
  const page = readFileSync(new URL("../../../docs/reference/benchmarks.md", import.meta.url), "utf8");
  const [before, after] = [page.slice(0, page.indexOf("## Results")), page.slice(page.indexOf("## Method"))];
  expect(withResults(page, "Machine.\n\n| $& |")).toBe(`${before}## Results\n\nMachine.\n\n| $& |\n\n${after}`);
});

test("CPU time is exact for running threads, and includes those that have exited", () => {
  const usage = (total: number, ...times: number[]): Usage => {
    const threads = new Map(times.map((cpuMs, index) => [String(index), cpuMs]));
    return { at: 0, cpuMs: total, threads, residentMiB: 0, openFiles: 0, writes: 0 };
  };
  expect(costBetween(usage(100, 59, 50), usage(110, 61)).cpuMs).toBe(2);
  expect(costBetween(usage(100, 59, 50), usage(600, 61)).cpuMs).toBe(480);
});
