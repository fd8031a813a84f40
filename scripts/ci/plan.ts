import { dirname } from "node:path/posix";
import { BUDGETS, type Costs, countSlices, cpuOf, MAX_SLICES, type Schedule } from "../test/costs.ts";
import { suiteOf } from "../test/suites.ts";
import type { Usage } from "../test/usage.ts";

/** A group of test files with a budget. */
export type Part = Exclude<keyof typeof BUDGETS, "checks">;

/** The test files of one run of `.ci/run`. */
export interface Plan {
  readonly slice: number;
  readonly parts: Readonly<Record<Part, readonly string[]>>;
  /** The other files, by the turn in which they are due. */
  readonly deferred: ReadonlyMap<number | "release", readonly string[]>;
  /** Deferred files that a change concerns, but that exceed the budget for changes. */
  readonly excess: readonly string[];
}

/** Beginnings of the paths of the separate products, and of the endpoints with their rules. A change in one concerns all of its tests. */
const PRODUCTS = [
  ["concordance/", "clients/concordance/"],
  ["spec/protocol/"],
  ["packages/rooms/"],
  ["clients/python/"],
  ["clients/go/"],
  ["spec/rest/", "server/test/resource-rules.", "server/test/ignored-fields."],
];
/** CPU-seconds of `npm test` that no row has: its workers, the loading of modules, and the cheap files. */
const UNRECORDED_SECONDS = 170;
/** Factor by which two measurements of a file differ. */
const NOISE = 1.25;

/** Returns the most CPU-seconds that may be recorded for a test file, and measured. A file above the limit of its suite may not grow. */
function limitsOf(path: string, costs: Costs): { recorded: number; measured: number } {
  const { schedule, cpu = 0 } = costs.get(path) ?? {};
  // Sweeps grow with the spec, and tests of tools do not run in turns.
  const isFree = schedule === "sweep" || schedule === "release";
  const ofSuite = suiteOf(path) === "unit" ? 5 : 30;
  const limit = isFree ? Number.POSITIVE_INFINITY : ofSuite;
  return cpu > limit ? { recorded: cpu, measured: Math.round(cpu * NOISE) } : { recorded: limit, measured: limit };
}

/** Returns the usage to record. Noise does not raise a row above its limit, so that growth cannot add up over several recordings. */
export function withinLimits(costs: Costs, measured: ReadonlyMap<string, Usage>): Map<string, Usage> {
  const accepted = [...measured].filter(([path, { cpu }]) => cpu <= limitsOf(path, costs).measured);
  return new Map(accepted.map(([path, usage]) => [path, { ...usage, cpu: Math.min(usage.cpu, limitsOf(path, costs).recorded) }]));
}

/** Returns the reasons why the table does not schedule every file within the budgets. @param files all test files */
export function scheduleProblems(costs: Costs, files: readonly string[]): string[] {
  const problems: string[] = [];
  for (const path of new Set([...files, ...costs.keys()])) {
    const schedule = costs.get(path)?.schedule ?? "unit";
    if (!files.includes(path)) problems.push(`${path} has a cost, but does not exist. Run: npm run test:record`);
    else if ((schedule === "unit") !== (suiteOf(path) === "unit")) problems.push(`${path} is not scheduled. Run: npm run test:record`);
  }
  const slices = countSlices(costs);
  if (slices > MAX_SLICES) problems.push(`There are ${slices} slices, and the limit is ${MAX_SLICES}. Make tests cheaper, or delete some.`);
  for (const schedule of new Set(costs.values().map((cost) => cost.schedule))) {
    if (schedule === "release") continue;
    const cpu = Math.round(cpuOf(costs, schedule)) + (schedule === "unit" ? UNRECORDED_SECONDS : 0);
    const budget = BUDGETS[typeof schedule === "number" ? "slice" : schedule];
    if (cpu > budget) problems.push(`The files scheduled as "${schedule}" take ${cpu} CPU-seconds, and the budget is ${budget}.`);
  }
  return problems;
}

/** Returns a message for each measured file that exceeds its limit, by its path. */
export function overrunsOf(costs: Costs, measured: ReadonlyMap<string, Usage>): Map<string, string> {
  const overruns = new Map<string, string>();
  for (const [path, { cpu }] of measured) {
    const limit = limitsOf(path, costs).measured;
    if (cpu > limit) overruns.set(path, `${path} takes ${cpu.toFixed(1)} CPU-seconds, and the limit is ${limit}. It was not recorded.`);
  }
  return overruns;
}

/** Returns the slice that a turn runs. Both count from 1. */
export function sliceOf(turn: number, costs: Costs): number {
  return ((turn - 1) % countSlices(costs)) + 1;
}

/**
 * Selects the files of a turn.
 *
 * @param files all test files
 * @param changes paths that the submission changes
 */
export function planTurn(turn: number, costs: Costs, files: readonly string[], changes: readonly string[]): Plan {
  const slices = countSlices(costs);
  const slice = sliceOf(turn, costs);
  const scheduleOf = (path: string): Schedule => costs.get(path)?.schedule ?? "unit";
  const scheduled = (schedule: Schedule) => files.filter((path) => scheduleOf(path) === schedule);
  const due = { unit: scheduled("unit"), sweep: scheduled("sweep"), journey: scheduled("journey"), slice: scheduled(slice) };
  const waiting = new Set(files).difference(new Set(Object.values(due).flat()));

  const cpu = (path: string) => costs.get(path)?.cpu ?? 0;
  const tools = testsBeside(changes, files).filter((path) => scheduleOf(path) === "release");
  const concerned = [changes, tools, testsOfProducts(changes, files)].flatMap((paths) =>
    paths.filter((path) => waiting.has(path)).sort((left, right) => cpu(left) - cpu(right)),
  );
  const [changed, excess]: [string[], string[]] = [[], []];
  let room: number = BUDGETS.changed;
  for (const path of new Set(concerned)) {
    if (cpu(path) > room) excess.push(path);
    else {
      room -= cpu(path);
      changed.push(path);
      waiting.delete(path);
    }
  }

  const dueIn = (schedule: Schedule) => (typeof schedule === "number" ? turn + ((schedule - slice + slices) % slices) : "release");
  return { slice, parts: { ...due, changed }, deferred: Map.groupBy(waiting, (path) => dueIn(scheduleOf(path))), excess };
}

/** Returns the tests that changes concern: those beside a changed file, and all of a changed product. */
export function testsOfChanges(changes: readonly string[], files: readonly string[]): string[] {
  return [...new Set([...testsBeside(changes, files), ...testsOfProducts(changes, files)])].sort();
}

/** Returns the tests in the nearest folder that has any, and in each `e2e` folder above. A changed test concerns only itself. */
function testsBeside(changes: readonly string[], files: readonly string[]): string[] {
  const byFolder = Map.groupBy(files, dirname);
  return changes.flatMap((path) => {
    if (path.endsWith(".test.ts") || files.includes(path)) return files.filter((file) => file === path);
    const folders = foldersAbove(path);
    const nearest = folders.find((folder) => byFolder.has(folder)) ?? "";
    return [nearest, ...folders.map((folder) => `${folder}/e2e`)].flatMap((folder) => byFolder.get(folder) ?? []);
  });
}

function foldersAbove(path: string): string[] {
  const folder = dirname(path);
  return folder === "." ? [] : [folder, ...foldersAbove(folder)];
}

function testsOfProducts(changes: readonly string[], files: readonly string[]): string[] {
  const isIn = (folders: readonly string[]) => (path: string) => folders.some((folder) => path.startsWith(folder));
  const sources = changes.filter((path) => !/\.(test\.ts|md)$/.test(path) && !files.includes(path));
  return files.filter(isIn(PRODUCTS.filter((folders) => sources.some(isIn(folders))).flat()));
}

/** Describes what a run defers. */
export function describeDeferred({ deferred, excess }: Plan): string[] {
  const order = (turn: number | "release") => (turn === "release" ? Number.MAX_SAFE_INTEGER : turn);
  return [
    ...[...deferred]
      .sort(([left], [right]) => order(left) - order(right))
      .flatMap(([turn, paths]) => [
        `${paths.length} files are due ${turn === "release" ? "before a release" : `in turn ${turn}`}:`,
        ...paths.map((path) => `  ${path}${excess.includes(path) ? " (concerns a change)" : ""}`),
      ]),
    ...(excess.length > 0 ? [`${excess.length} of them concern a change, but exceed its budget. Run them: npm run test:changed`] : []),
  ];
}
