import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../build/bundles.ts";
import { suiteOf } from "./suites.ts";
import { KINDS_OF_START, type Usage } from "./usage.ts";

/**
 * The runs that include a file. `unit`, `sweep` and `journey` always run, a number is a slice, and `release` is for tests of tools, which
 * also run when their folder changes.
 */
export type Schedule = "unit" | "sweep" | "journey" | "release" | number;

/** A row of `.ci/costs.tsv`. Its CPU time is that of the reference machine. */
export interface Cost extends Usage {
  readonly schedule: Schedule;
}

/** Rows by the path of their test file. A file of `npm test` has none if it is cheap. */
export type Costs = ReadonlyMap<string, Cost>;

/** CPU-seconds of the reference machine for each part of `.ci/run`. Never raise one: make tests cheaper, or replace them. */
export const BUDGETS = { checks: 400, unit: 600, sweep: 640, journey: 260, changed: 80, slice: 520 } as const;
export const MAX_SLICES = 10;

const FILE = join(ROOT, ".ci/costs.tsv");
const COLUMNS = ["file", "schedule", "cpu", ...KINDS_OF_START];
const ROW = /^(\S+)\s+(unit|sweep|journey|release|[1-9]\d*)\s+(\d+(?:\.\d)?)\s+(\d+)\s+(\d+)\s+(\d+)$/;
/** Shorter CPU times, in seconds, are mostly noise. */
const MIN_SECONDS = 1;
/** With fewer files, a test that became slower cannot be distinguished from a slower machine. */
const MIN_FILES_FOR_SCALE = 9;

/** @throws Error for an invalid row */
export function parseCosts(text: string): Costs {
  const costs = new Map<string, Cost>();
  for (const line of text
    .trim()
    .split(/\s*[\r\n]\s*/)
    .slice(1)) {
    const [, path, schedule, ...numbers] = ROW.exec(line.trim()) ?? [];
    if (path === undefined || costs.has(path)) throw new Error(`.ci/costs.tsv has an invalid or repeated row: ${line}`);
    const [cpu = 0, gateways = 0, hosts = 0, processes = 0] = numbers.map(Number);
    costs.set(path, { schedule: Number(schedule) || (schedule as Schedule), cpu, gateways, hosts, processes });
  }
  return costs;
}

export function formatCosts(costs: Costs): string {
  const rows = [...costs].map(([path, cost]) => [path, cost.schedule, cost.cpu.toFixed(1), ...KINDS_OF_START.map((kind) => cost[kind])]);
  return `${[COLUMNS.join("\t"), ...rows.map((row) => row.join("\t")).sort()].join("\n")}\n`;
}

export function readCosts(): Costs {
  return parseCosts(readFileSync(FILE, "utf8"));
}

export function writeCosts(costs: Costs): void {
  writeFileSync(FILE, formatCosts(costs));
}

export function countSlices(costs: Costs): number {
  return Math.max(1, ...costs.values().map(({ schedule }) => (typeof schedule === "number" ? schedule : 0)));
}

export function totalOf(usages: Iterable<Usage | undefined>): Usage {
  const total = { cpu: 0, gateways: 0, hosts: 0, processes: 0 };
  for (const usage of usages) for (const key of ["cpu", ...KINDS_OF_START] as const) total[key] += usage?.[key] ?? 0;
  return total;
}

/** Returns the recorded CPU time of all files with a schedule. */
export function cpuOf(costs: Costs, schedule: Schedule): number {
  return totalOf(costs.values().filter((cost) => cost.schedule === schedule)).cpu;
}

/**
 * Returns the factor that converts the CPU times of a run to those of the reference machine, or null if too few files ran. It is that of
 * the median file, because the speed of one machine varies twofold from hour to hour.
 */
export function scaleOf(costs: Costs, measured: ReadonlyMap<string, Usage>): number | null {
  const factors = [...measured].flatMap(([path, { cpu }]) => {
    const recorded = costs.get(path)?.cpu ?? 0;
    return recorded >= MIN_SECONDS && cpu > 0 ? [recorded / cpu] : [];
  });
  return factors.length < MIN_FILES_FOR_SCALE ? null : (factors.sort((left, right) => left - right)[factors.length >> 1] ?? null);
}

/** Returns the costliest unchanged files of `npm test`. They give a run of a few other files its scale, and warm up its workers. */
export function referenceFiles(costs: Costs, excluded: readonly string[]): string[] {
  const candidates = [...costs].filter(
    ([path, { schedule, cpu }]) => schedule === "unit" && cpu >= MIN_SECONDS && !excluded.includes(path),
  );
  candidates.sort(([, left], [, right]) => right.cpu - left.cpu);
  return candidates.slice(0, MIN_FILES_FOR_SCALE).map(([path]) => path);
}

/**
 * Returns the table with new measurements, and without the files that are gone. A new slow file joins the cheapest slice, or a new one if
 * that is full. Other files keep their slices, so that none is deferred again and again.
 *
 * @param files all test files
 * @param measured usage on the reference machine
 */
export function withMeasured(costs: Costs, files: readonly string[], measured: ReadonlyMap<string, Usage>): Costs {
  const fits = (path: string, { schedule }: Cost) => files.includes(path) && (schedule === "unit") === (suiteOf(path) === "unit");
  const next = new Map([...costs].filter(([path, cost]) => fits(path, cost)));
  for (const [path, usage] of [...measured].sort(([, left], [, right]) => right.cpu - left.cpu)) {
    const before = next.get(path)?.schedule;
    next.delete(path);
    const isCheap = usage.cpu < MIN_SECONDS && KINDS_OF_START.every((kind) => usage[kind] === 0);
    if (suiteOf(path) !== "unit") next.set(path, { ...usage, schedule: scheduleOf(next, usage, before) });
    else if (!isCheap) next.set(path, { ...usage, schedule: "unit" });
  }
  return next;
}

function scheduleOf(others: Costs, { cpu }: Usage, before: Schedule | undefined): Schedule {
  const hasRoom = (slice: number) => cpuOf(others, slice) + cpu <= BUDGETS.slice;
  if (typeof before === "string" || (before !== undefined && hasRoom(before))) return before;
  const slices = Array.from({ length: countSlices(others) }, (_, index) => index + 1);
  return slices.sort((left, right) => cpuOf(others, left) - cpuOf(others, right)).find(hasRoom) ?? slices.length + 1;
}
