import { expect, test } from "vitest";
import { lines } from "../table.ts";
import { alternate, compare, type Lineup } from "./compare.ts";
import { costBetween, type Usage } from "./usage.ts";

test("a machine that slows down steadily favours no system, and an absent one keeps its place", async () => {
  let slowness = 0;
  const samples = await alternate(2, [10, undefined, 20], async (cost) => ({ cpu: cost * ++slowness }));
  expect(samples).toEqual([{ cpu: 25 }, undefined, { cpu: 50 }]);
});

test("each ratio has its own target, which is not judged without the other system", () => {
  const metric = { key: "cpu", name: "CPU", unit: "ms", maxRatio: 0.6, beside: { name: "git", maxRatio: 1.5 } } as const;
  const line = (...samples: Lineup<{ cpu: number }>) => lines({ row: "a", figures: compare(samples, [metric]) })[0];
  expect(line({ cpu: 6 }, { cpu: 10 }, { cpu: 3 })).toBe(
    "| a | CPU | 6 ms | 10 ms | 0.6 × (≤ 0.6) | git: 3 ms | 2 × (≤ 1.5, **missed**) |",
  );
  expect(line({ cpu: 6 }, undefined, { cpu: 4 })).toBe("| a | CPU | 6 ms | – |  | git: 4 ms | 1.5 × (≤ 1.5) |");
  expect(() => line({ cpu: Number.NaN })).toThrow('"CPU" is NaN');
});

test("CPU time is exact for running threads, and includes those that have exited", () => {
  const usage = (total: number, ...times: number[]): Usage => {
    const threads = new Map(times.map((cpuMs, index) => [String(index), cpuMs]));
    return { at: 0, cpuMs: total, threads, residentMiB: 0, openFiles: 0, writes: 0 };
  };
  expect(costBetween(usage(100, 59, 50), usage(110, 61)).cpuMs).toBe(2);
  expect(costBetween(usage(100, 59, 50), usage(600, 61)).cpuMs).toBe(480);
});
