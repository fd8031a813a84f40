import { readCosts, scaleOf } from "../test/costs.ts";
import { untestedDenials } from "../test/denials.ts";
import { testFiles } from "../test/suites.ts";
import { changesOf, readTurn } from "../test/turn.ts";
import { cpuSeconds } from "../test/usage.ts";
import { describeBudgets, excessStarts, slowerFiles } from "./budgets.ts";
import { installAndCheck } from "./checks.ts";
import { describeDeferred, planTurn, scheduleProblems } from "./plan.ts";
import { printSection } from "./steps.ts";
import { failuresOf, finish, TestRun } from "./test-run.ts";

/** More failed files than this are no accident, and are not repeated. */
const MAX_REPEATED = 10;
const FILES_SHOWN = 20;

/** Runs everything that a submission has to pass in its turn. */
export async function checkSubmission(): Promise<void> {
  const [turn, costs, files] = [readTurn(), readCosts(), testFiles()];
  const problems = scheduleProblems(costs, files);
  if (problems.length > 0) return finish(0, problems);
  const plan = planTurn(turn.number, costs, files, changesOf(turn));
  const { unit, sweep, journey, changed, slice } = plan.parts;
  const slow = [...sweep, ...journey, ...changed, ...slice];
  // `.ci/run` has become this process, so the time so far is that of `npm ci`.
  console.log(`npm ci took ${Math.round(cpuSeconds())} CPU-s. Turn ${turn.number} runs slice ${plan.slice}.`);

  const run = new TestRun();
  const steps = await installAndCheck(slow, run.folder);
  run.note(steps);
  const checks = cpuSeconds();
  const npmTest = await run.runNpmTest(unit);
  const withAllPrograms = [...slow, ...run.onlySkipped(unit)];
  await run.run("slow tests, and those that npm test skipped", withAllPrograms);

  const scale = scaleOf(costs, run.measured) ?? 1;
  const failed = failedFiles(run, slowerFiles(costs, run.measured, scale));
  if (failed.size <= MAX_REPEATED) {
    // A file that failed for lack of a program has to fail again.
    const bare = [...failed.keys()].filter((path) => !withAllPrograms.includes(path));
    if (bare.length > 0) await run.runNpmTest(bare, bare);
    await run.run("failed files, again", [...withAllPrograms.filter((path) => failed.has(path)), ...run.onlySkipped(bare)]);
  }
  const slower = slowerFiles(costs, run.measured, scale);
  const stillFailed = failedFiles(run, slower);

  const expensive = [...run.measured].sort(([, left], [, right]) => right.cpu - left.cpu).slice(0, FILES_SHOWN);
  printSection("deferred", describeDeferred(plan));
  printSection(
    "the most expensive files, in CPU-s",
    expensive.map(([path, { cpu }]) => `${cpu.toFixed(0).padStart(5)}  ${path}`),
  );
  printSection("budgets", describeBudgets(plan, costs, run.measured, scale, { checks, unit: npmTest.cpu, total: cpuSeconds() }));
  printSection(
    "passed only when repeated",
    [...failed].flatMap(([path, failures]) => (stillFailed.has(path) ? [] : failures)),
  );
  const untested = untestedDenials([...unit, ...sweep, ...journey].flatMap((path) => run.results.get(path)?.denials ?? []));
  finish(run.passed + steps.filter(({ isPassed }) => isPassed).length, [
    ...run.failures,
    ...slower.values(),
    ...excessStarts(plan, costs, run.measured),
    ...untested.map((site) => `No test that always runs makes this access check reject: ${site}`),
  ]);
}

/** Returns the failures of each file that has failed or become slower. */
function failedFiles(run: TestRun, slower: ReadonlyMap<string, string>): Map<string, string[]> {
  const all = [...run.results].map(([path, result]): [string, string[]] => [path, failuresOf(result).concat(slower.get(path) ?? [])]);
  return new Map(all.filter(([, failures]) => failures.length > 0));
}
