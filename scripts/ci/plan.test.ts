import { expect, test } from "vitest";
import { type Costs, formatCosts, parseCosts, type Schedule, scaleOf, withMeasured } from "../test/costs.ts";
import { describeBudgets, excessStarts, slowerFiles } from "./budgets.ts";
import { describeDeferred, overrunsOf, planTurn, scheduleProblems, testsOfChanges, withinLimits } from "./plan.ts";
import { batchesOf, resume } from "./release.ts";

const usage = (cpu: number, gateways = 0) => ({ cpu, gateways, hosts: 0, processes: 0 });
const table = (rows: Record<string, [Schedule, number, number?]>): Costs =>
  new Map(Object.entries(rows).map(([path, [schedule, cpu, gateways]]) => [path, { schedule, ...usage(cpu, gateways) }]));
const many = (count: number, row: (index: number) => [Schedule, number]) =>
  table(Object.fromEntries(Array.from({ length: count }, (_, index) => [`server/${index}.long.test.ts`, row(index)])));

const COSTS = table({
  "server/a/a.test.ts": ["unit", 2, 100],
  "server/sweep.e2e.test.ts": ["sweep", 20],
  "server/journey.e2e.test.ts": ["journey", 20],
  "server/a/kills.long.test.ts": [1, 20],
  "clients/cli/e2e/chat.e2e.test.ts": [2, 20],
  "concordance/log/log.long.test.ts": [3, 20],
  "scripts/bench/tiny.long.test.ts": ["release", 70],
});
const FILES = [...COSTS.keys(), "clients/cli/cheap.test.ts"];

test("a round of turns runs each slice once, and the rest always", () => {
  const plans = [4, 5, 6].map((turn) => planTurn(turn, COSTS, FILES, []));
  expect(plans.map(({ parts }) => parts.slice)).toEqual(FILES.slice(3, 6).map((path) => [path]));
  for (const { parts } of plans) {
    expect(parts).toMatchObject({ unit: [FILES[0], FILES[7]], sweep: [FILES[1]], journey: [FILES[2]], changed: [] });
  }
});

test("every file that does not run is listed with the turn in which it is due", () => {
  expect(describeDeferred(planTurn(5, COSTS, FILES, []))).toEqual([
    "1 files are due in turn 6:",
    "  concordance/log/log.long.test.ts",
    "1 files are due in turn 7:",
    "  server/a/kills.long.test.ts",
    "1 files are due before a release:",
    "  scripts/bench/tiny.long.test.ts",
  ]);
});

test.each([
  ["clients/cli/e2e/chat.e2e.test.ts", ["clients/cli/e2e/chat.e2e.test.ts"]],
  ["server/a/kills.long.test.ts", []],
  ["clients/cli/main.ts", []],
  ["scripts/bench/rows/start.ts", ["scripts/bench/tiny.long.test.ts"]],
  ["clients/concordance/src/index.ts", ["concordance/log/log.long.test.ts"]],
  ["concordance/README.md", []],
])("a change of %s adds %j to the first slice", (change, changed) => {
  expect(planTurn(1, COSTS, FILES, [change]).parts.changed).toEqual(changed);
});

test("changed files beyond the budget are deferred, and marked", () => {
  const costs = many(12, (index) => [index === 0 ? 1 : 2, 8]);
  const plan = planTurn(1, costs, [...costs.keys()], [...costs.keys()]);
  expect([plan.parts.changed.length, plan.excess]).toEqual([10, ["server/11.long.test.ts"]]);
  expect(describeDeferred(plan)).toContain("  server/11.long.test.ts (concerns a change)");
});

test.each([
  ["server/a/testing/helper.ts", ["server/a/a.test.ts", "server/a/kills.long.test.ts"]],
  ["clients/cli/commands/chat.ts", ["clients/cli/cheap.test.ts", "clients/cli/e2e/chat.e2e.test.ts"]],
  ["concordance/raft/step.ts", ["concordance/log/log.long.test.ts"]],
  ["server/a/a.test.ts", ["server/a/a.test.ts"]],
  ["server/a/deleted.test.ts", []],
  ["README.md", []],
])("the tests beside %s are %j", (change, tests) => {
  expect(testsOfChanges([change], FILES)).toEqual(tests);
});

test.each<[string, Costs, string[]?]>([
  ["new.e2e.test.ts is not scheduled", table({}), ["new.e2e.test.ts"]],
  ["a.e2e.test.ts is not scheduled", table({ "a.e2e.test.ts": ["unit", 1] })],
  ["a.test.ts is not scheduled", table({ "a.test.ts": [1, 1] })],
  ["a.test.ts has a cost, but does not exist", table({ "a.test.ts": ["unit", 1] }), []],
  ['"unit" take 601 CPU-seconds, and the budget is 600', table({ "a.test.ts": ["unit", 431] })],
  ["There are 11 slices", table({ "a.e2e.test.ts": [11, 1] })],
  ['"1" take 540 CPU-seconds, and the budget is 520', many(35, (index) => [1 + (index % 2), 30])],
  ['"journey" take 270 CPU-seconds, and the budget is 260', many(9, () => ["journey", 30])],
])("a table is rejected: %s", (message, costs, files = [...costs.keys()]) => {
  expect(scheduleProblems(costs, files)).toEqual([expect.stringContaining(message)]);
});

test.each([
  ["new.test.ts", 5],
  ["new.e2e.test.ts", 30],
  ["within.e2e.test.ts", 30],
  ["above.e2e.test.ts", 50],
])("%s may take %d CPU-seconds, and no more", (path, limit) => {
  const costs = table({ "within.e2e.test.ts": [1, 29], "above.e2e.test.ts": [1, 40] });
  const overruns = (cpu: number) => [...overrunsOf(costs, new Map([[path, usage(cpu)]])).keys()];
  expect([overruns(limit), overruns(limit + 0.1)]).toEqual([[], [path]]);
  const recorded = (cpu: number) => withinLimits(costs, new Map([[path, usage(cpu)]])).get(path)?.cpu;
  expect(recorded(limit + 0.1)).toBeUndefined();
  expect(recorded(limit)).toBe(limit > 30 ? costs.get(path)?.cpu : limit);
});

test("the table is read as it was written, also with empty lines and the line ends of Windows, and an invalid row is named", () => {
  const text = formatCosts(COSTS);
  expect(parseCosts(`\uFEFF${text.replaceAll("\n", "\r\n \r\n")}`)).toEqual(COSTS);
  expect(() => parseCosts(`${text}a.test.ts\tnever\t1\t0\t0\t0`)).toThrow("a.test.ts\tnever");
  expect(() => parseCosts(`${text}${text.split("\n")[1]}`)).toThrow("repeated row");
});

test("recording keeps schedules, drops deleted and cheap files, and gives a new file the cheapest slice", () => {
  const measured = new Map([
    ["server/a/a.test.ts", usage(0.2)],
    ["server/journey.e2e.test.ts", usage(9)],
    ["server/a/kills.long.test.ts", usage(25)],
    ["new.e2e.test.ts", usage(3, 1)],
  ]);
  expect(withMeasured(COSTS, [...measured.keys(), "clients/cli/e2e/chat.e2e.test.ts"], measured)).toEqual(
    table({
      "server/journey.e2e.test.ts": ["journey", 9],
      "server/a/kills.long.test.ts": [1, 25],
      "clients/cli/e2e/chat.e2e.test.ts": [2, 20],
      "new.e2e.test.ts": [2, 3, 1],
    }),
  );
});

test("a new slice begins when the others are full", () => {
  const full = many(20, () => [1, 26]);
  const next = withMeasured(full, [...full.keys(), "new.e2e.test.ts"], new Map([["new.e2e.test.ts", usage(1)]]));
  expect(next.get("new.e2e.test.ts")?.schedule).toBe(2);
});

test("no file fails because the machine was slow for a while", () => {
  const costs = many(40, () => [1, 20]);
  const measured = new Map([...costs.keys()].map((path, index) => [path, usage(index >= 20 && index < 30 ? 60 : 20)]));
  expect(slowerFiles(costs, measured, scaleOf(costs, measured) ?? 1).size).toBe(0);
});

test("on a machine of a third of the speed, only the file that has doubled fails", () => {
  const costs = many(9, () => [1, 20]);
  const measured = new Map([...costs.keys()].map((path, index) => [path, usage([123, 117][index] ?? 60)]));
  expect([...slowerFiles(costs, measured, scaleOf(costs, measured) ?? 1).keys()]).toEqual(["server/0.long.test.ts"]);
  expect(scaleOf(costs, new Map([...measured].slice(1)))).toBeNull();
});

test("a part fails if it starts a tenth more than recorded, and the report shows both counts", () => {
  const plan = planTurn(1, COSTS, FILES, []);
  const measured = (gateways: number) => new Map([...COSTS, ["clients/cli/cheap.test.ts", usage(0, gateways)]]);
  expect(excessStarts(plan, COSTS, measured(16))).toEqual([]);
  expect(excessStarts(plan, COSTS, measured(17))).toEqual([expect.stringMatching(/117 gateways instead of 100.*cheap\.test\.ts/)]);
  expect(describeBudgets(plan, COSTS, measured(17), 2, { checks: 100, unit: 50, total: 300 })).toContainEqual(
    expect.stringMatching(/^npm test +2 +50 +100 +600 +117\/100/),
  );
});

test("a verification resumes with the files that have not passed, but only on the same code and seed", () => {
  const saved = { code: "a", seed: 7, passed: FILES.slice(0, 5) };
  expect(batchesOf(FILES, resume(saved, "a", undefined))).toEqual([FILES.slice(5, 7), FILES.slice(7)]);
  expect(resume(saved, "a", 7)).toBe(saved);
  for (const progress of [resume(saved, "b", 7), resume(saved, "a", 8), resume(null, "a", undefined)]) {
    expect(batchesOf(FILES, progress).flat().sort()).toEqual(FILES.toSorted());
  }
});
