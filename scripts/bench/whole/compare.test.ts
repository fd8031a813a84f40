import { expect, test } from "vitest";
import { lines } from "../table.ts";
import { alternate, compare } from "./compare.ts";
import { costBetween, type Usage } from "./usage.ts";

test("a machine that slows down steadily favours no system", async () => {
  let slowness = 0;
  expect(await alternate(2, [10, 20], async (cost) => ({ cpu: cost * ++slowness }))).toEqual([{ cpu: 25 }, { cpu: 50 }]);
});

test("a target applies to the ratio, and is not judged without the other system", () => {
  const line = (...samples: { cpu: number }[]) =>
    lines({ row: "a", figures: compare(samples, [{ key: "cpu", name: "CPU", unit: "ms", maxRatio: 0.6 }]) })[0];
  expect(line({ cpu: 6 }, { cpu: 10 })).toBe("| a | CPU | 6 ms | previous: 10 ms | 0.6 × | ≤ 0.6 × | reached |");
  expect(line({ cpu: 0.5 }, { cpu: 0.5 })).toContain("**short**");
  expect(line({ cpu: 0.5 })).toBe("| a | CPU | 0.5 ms | previous: – |  | ≤ 0.6 × |  |");
  expect(() => line({ cpu: Number.NaN })).toThrow('"CPU" is NaN');
});

test("CPU time is exact for running threads, and includes those that have exited", () => {
  const usage = (total: number, ...times: number[]): Usage => {
    const threads = new Map(times.map((cpuMs, index) => [String(index), { cpuMs, wakeUps: 0 }]));
    return { at: 0, cpuMs: total, threads, residentMiB: 0, openFiles: 0, writtenKiB: 0 };
  };
  expect(costBetween(usage(100, 59, 50), usage(110, 61)).cpuMs).toBe(2);
  expect(costBetween(usage(100, 59, 50), usage(600, 61)).cpuMs).toBe(480);
});
