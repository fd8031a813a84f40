import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../build/bundles.ts";
import { ALWAYS, parseList, RELEASE_ONLY, shardOf, shardOfRun } from "../test/shards.ts";
import { automaticTestFiles } from "../test/suites.ts";
import { describeDuration, hasTimeFor, planRun, testsOfChanges } from "./plan.ts";
import { batchesOf, resume } from "./release.ts";

const ALL_FILES = automaticTestFiles();
const FILES = [
  "server/a/a.test.ts",
  "server/sweep.e2e.test.ts",
  "server/journey.e2e.test.ts",
  "server/a/kills.long.test.ts",
  "clients/cli/e2e/chat.e2e.test.ts",
  "concordance/log/log.long.test.ts",
  "scripts/bench/tiny.long.test.ts",
  "clients/cli/cheap.test.ts",
];

test("four successive runs test every file, except those that the manual leaves to releases", () => {
  const plans = [7, 8, 9, 10].map((run) => planRun(shardOfRun(run), ALL_FILES, []));
  const { unit, always } = planRun(1, ALL_FILES, []);
  for (const plan of plans) expect(plan).toMatchObject({ unit, always, changed: [] });
  expect([...unit, ...always, ...plans.flatMap(({ shard }) => shard), ...RELEASE_ONLY].sort()).toEqual(ALL_FILES);
  const manual = readFileSync(join(ROOT, "docs/internals/testing.md"), "utf8");
  expect(RELEASE_ONLY.filter((path) => !manual.includes(path))).toEqual([]);
});

test("every changed test file runs once, whatever its shard", () => {
  const plan = planRun(2, ALL_FILES, [...ALL_FILES, "server/main.ts", "server/deleted.long.test.ts"]);
  expect(Object.values(plan).flat().sort()).toEqual(ALL_FILES);
  const other = ALL_FILES.filter((path) => shardOf(path) === 3).slice(0, 1);
  expect(planRun(2, ALL_FILES, other).changed).toEqual(other);
});

test("a file that should always run cannot be renamed unnoticed", () => {
  const renamed = ALL_FILES.filter((path) => path !== ALWAYS[0]);
  expect(() => planRun(1, renamed, [])).toThrow(`Correct or remove: ${ALWAYS[0]}`);
});

test("a list may have comments, empty lines and the line ends of Windows", () => {
  expect(parseList("\uFEFF# Slowest first.\r\na.e2e.test.ts \r\n\r\n  b.e2e.test.ts # a kill")).toEqual(["a.e2e.test.ts", "b.e2e.test.ts"]);
});

test("changed files may extend a run to 75 minutes, and no further", () => {
  expect([hasTimeFor(280, 0.125, 40), hasTimeFor(281, 0.125, 40)]).toEqual([true, false]);
});

test("a run of more than 50 minutes gets a warning", () => {
  expect(describeDuration(50)).toEqual(["The run took 50.0 minutes."]);
  expect(describeDuration(50.1)).toEqual(["The run took 50.1 minutes.", expect.stringMatching(/^Warning/)]);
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

test("a verification resumes with the files that have not passed, but only on the same code and seed", () => {
  const saved = { code: "a", seed: 7, passed: FILES.slice(0, 5) };
  expect(batchesOf(FILES, resume(saved, "a", undefined))).toEqual([FILES.slice(5, 7), FILES.slice(7)]);
  expect(resume(saved, "a", 7)).toBe(saved);
  for (const progress of [resume(saved, "b", 7), resume(saved, "a", 8), resume(null, "a", undefined)]) {
    expect(batchesOf(FILES, progress).flat().sort()).toEqual(FILES.toSorted());
  }
});
