import { BUDGETS, type Costs, scaleOf, totalOf } from "../test/costs.ts";
import { suiteOf } from "../test/suites.ts";
import { KINDS_OF_START, type Usage } from "../test/usage.ts";
import type { Part, Plan } from "./plan.ts";

/* Compares a run with the recorded costs. Counts of starts do not depend on the machine; CPU times are scaled by `scaleOf`. */

/** Usage by the path of a test file. */
type Measured = ReadonlyMap<string, Usage>;

const MAX_GROWTH_OF_STARTS = 1.1;
/** Starts that depend on the order of files, because workers share gateways and hosts. */
const SHARED_STARTS = 6;
/** CPU-seconds that depend on the order of files: the first in a worker loads, compiles and starts what the others share. */
const WARM_UP_SECONDS = 10;
/** Number of files before and after one that show the speed of the machine at its time. */
const NEIGHBOURS = 8;

const NAMES: Readonly<Record<Part, string>> = {
  unit: "npm test",
  sweep: "conformance and sweeps",
  journey: "journeys",
  changed: "changed files",
  slice: "slice",
};

const partsOf = ({ parts }: Plan) => (Object.keys(NAMES) as Part[]).map((part) => [part, parts[part]] as const);

/**
 * Returns a message for each file that takes twice its recorded CPU time. The speed of a machine changes during a run, so each file is
 * scaled by those that ran at about the same time, if they were slower than the rest.
 *
 * @param measured in the order in which the files ended
 */
export function slowerFiles(costs: Costs, measured: Measured, overall: number): Map<string, string> {
  const slower = new Map<string, string>();
  const files = [...measured];
  for (const [index, [path, { cpu }]] of files.entries()) {
    const neighbours = new Map(files.slice(Math.max(0, index - NEIGHBOURS), index + NEIGHBOURS + 1));
    const scale = Math.min(overall, scaleOf(costs, neighbours) ?? overall);
    const [scaled, recorded] = [cpu * scale, costs.get(path)?.cpu ?? 0];
    // Tests of sandboxes run as two users, each with their own workers.
    const warmUp = WARM_UP_SECONDS * (suiteOf(path) === "sandbox" ? 2 : 1);
    if (scaled <= Math.max(2 * recorded, recorded + warmUp)) continue;
    const remedy = `Make it cheaper, or run: npm run test:record -- ${path}`;
    slower.set(path, `${path} took ${scaled.toFixed(1)} CPU-seconds instead of ${recorded}. ${remedy}`);
  }
  return slower;
}

/** Returns a message for each kind of start that a part has a tenth more of than recorded. */
export function excessStarts(plan: Plan, costs: Costs, measured: Measured): string[] {
  return partsOf(plan).flatMap(([part, paths]) => {
    const [actual, recorded] = [totalOf(paths.map((path) => measured.get(path))), totalOf(paths.map((path) => costs.get(path)))];
    return KINDS_OF_START.filter((kind) => actual[kind] > recorded[kind] * MAX_GROWTH_OF_STARTS + SHARED_STARTS).map((kind) => {
      const growth = (path: string) => (measured.get(path)?.[kind] ?? 0) - (costs.get(path)?.[kind] ?? 0);
      const [worst] = paths.toSorted((left, right) => growth(right) - growth(left));
      const remedy = "Share them, or run: npm run test:record";
      return `The part "${NAMES[part]}" started ${actual[kind]} ${kind} instead of ${recorded[kind]}, most of the new ones in ${worst}. ${remedy}`;
    });
  });
}

/**
 * Returns the table of the parts, with their CPU times and starts.
 *
 * @param cpu CPU-seconds of the installs and static checks, of `npm test` with its workers, and of the whole run
 */
export function describeBudgets(
  plan: Plan,
  costs: Costs,
  measured: Measured,
  scale: number,
  cpu: { checks: number; unit: number; total: number },
): string[] {
  const row = (name: string, cells: readonly (string | number)[]) =>
    `${name.padEnd(28)}${cells.map((cell) => String(cell).padStart(11)).join("")}`;
  const times = (seconds: number) => [Math.round(seconds), Math.round(seconds * scale)];
  const lines = [
    row("part", ["files", "CPU-s", "scaled", "budget", ...KINDS_OF_START]),
    row("installs and static checks", ["", ...times(cpu.checks), BUDGETS.checks]),
  ];
  let rest = cpu.total - cpu.checks;
  for (const [part, paths] of partsOf(plan)) {
    const [actual, recorded] = [totalOf(paths.map((path) => measured.get(path))), totalOf(paths.map((path) => costs.get(path)))];
    const seconds = part === "unit" ? cpu.unit : actual.cpu;
    rest -= seconds;
    const starts = KINDS_OF_START.map((kind) => `${actual[kind]}/${recorded[kind]}`);
    lines.push(row(part === "slice" ? `slice ${plan.slice}` : NAMES[part], [paths.length, ...times(seconds), BUDGETS[part], ...starts]));
  }
  const budget = Object.values(BUDGETS).reduce<number>((sum, seconds) => sum + seconds, 0);
  return [
    ...lines,
    row("workers, database, repeats", ["", ...times(rest)]),
    row("total", [measured.size, ...times(cpu.total), budget]),
    `Scaled to the reference machine by ${scale.toFixed(2)}. Starts are counted/recorded.`,
  ];
}
