import { readCosts, scaleOf } from "../test/costs.ts";
import { untestedDenials } from "../test/denials.ts";
import { testFiles } from "../test/suites.ts";
import { changesOf, readTurn } from "../test/turn.ts";
import { cpuSeconds } from "../test/usage.ts";
import { describeBudgets, excessStarts, slowerFiles } from "./budgets.ts";
import { installAndCheck } from "./checks.ts";
import { describeDeferred, overrunsOf, planTurn, problemsOf } from "./plan.ts";
import { printSection } from "./steps.ts";
import { failuresOf, finish, TestRun } from "./test-run.ts";

/** More failed files than this are no accident, and are not repeated. */
const MAX_REPEATED = 10;
const FILES_SHOWN = 20;

/** Runs everything that a submission has to pass in its turn. */
export async function checkSubmission(): Promise<void> {
  const [turn, costs, files] = [readTurn(), readCosts(), testFiles()];
  const problems = problemsOf(costs, files);
  if (problems.length > 0) return finish(0, problems);
  const plan = planTurn(turn.number, costs, files, changesOf(turn));
  const { unit, ...others } = plan.parts;
  const slow = Object.values(others).flat();
  // `.ci/run` has become this process, so the time so far is that of `npm ci`.
  console.log(`npm ci took ${Math.round(cpuSeconds())} CPU-s. Turn ${turn.number} runs slice ${plan.slice}.`);

  const run = new TestRun();
  const steps = await installAndCheck(slow, run.folder);
  run.note(steps);
  const checks = cpuSeconds();
  const npmTest = await run.runNpmTest(unit);
  const skipped = unit.filter((path) => run.results.get(path)?.failures.length === 0 && run.results.get(path)?.skips.length !== 0);
  await run.run("slow tests, and those that npm test skipped", [...slow, ...skipped]);

  const scale = scaleOf(costs, run.measured) ?? 1;
  const problemsOfFile = (path: string) => {
    const result = run.results.get(path);
    return [...(result === undefined ? [] : failuresOf(result)), ...(slower.has(path) ? [slower.get(path) ?? ""] : [])];
  };
  let slower = slowerFiles(costs, run.measured, scale);
  const failed = new Map(
    [...run.results.keys()].map((path) => [path, problemsOfFile(path)] as const).filter(([, { length }]) => length > 0),
  );
  if (failed.size <= MAX_REPEATED) await run.run("failed files, again", [...failed.keys()]);
  slower = slowerFiles(costs, run.measured, scale);

  const expensive = [...run.measured].sort(([, left], [, right]) => right.cpu - left.cpu).slice(0, FILES_SHOWN);
  printSection("deferred", describeDeferred(plan));
  printSection(
    "the most expensive files, in CPU-s",
    expensive.map(([path, { cpu }]) => `${cpu.toFixed(0).padStart(5)}  ${path}`),
  );
  printSection("recorded costs above their budgets", [...overrunsOf(costs).values()]);
  printSection("budgets", describeBudgets(plan, costs, run.measured, scale, { checks, unit: npmTest.cpu, total: cpuSeconds() }));
  printSection(
    "passed only when repeated",
    [...failed].flatMap(([path, before]) => (problemsOfFile(path).length === 0 ? before : [])),
  );
  const always = [...unit, ...plan.parts.sweep, ...plan.parts.journey];
  const untested = untestedDenials(always.flatMap((path) => run.results.get(path)?.denials ?? []));
  run.errors.push(...untested.map((site) => `No test that always runs makes this access check reject: ${site}`));
  const passedSteps = steps.filter(({ isPassed }) => isPassed).length;
  finish(run.passed + passedSteps, [...run.failures, ...slower.values(), ...excessStarts(plan, costs, run.measured)]);
}
