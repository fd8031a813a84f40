import { untestedDenials } from "../test/denials.ts";
import { SHARDS } from "../test/shards.ts";
import { automaticTestFiles } from "../test/suites.ts";
import { installAndCheck } from "./checks.ts";
import { describeDuration, hasTimeFor, MAX_MINUTES, planRun } from "./plan.ts";
import { printSection } from "./steps.ts";
import { failuresOf, finish, TestRun } from "./test-run.ts";

/** More failed files than this indicate a real fault, and are not retried. */
const MAX_REPEATED = 10;
const FILES_SHOWN = 20;

/** Runs everything that a submission has to pass. @param changes paths that it changes */
export async function checkSubmission(shardNumber: number, changes: readonly string[]): Promise<void> {
  const { unit, always, shard, changed } = planRun(shardNumber, automaticTestFiles(), changes);
  console.log(
    `Test files: ${unit.length} of npm test, ${always.length} that always run, ${shard.length} of shard ${shardNumber} of ${SHARDS}.`,
  );

  const run = new TestRun();
  const steps = await installAndCheck([...always, ...shard, ...changed], run.folder);
  run.note(steps);
  await run.runNpmTest(unit);
  const skipped = run.onlySkipped(unit);
  const began = elapsedMinutes();
  await run.run("slow tests, and those that npm test skipped", [...always, ...shard, ...skipped]);
  const pace = (elapsedMinutes() - began) / (always.length + shard.length);
  const hasTime = hasTimeFor(changed.length, pace, elapsedMinutes());
  if (hasTime) await run.run(`changed test files of other shards: ${changed.length}`, changed);
  const repeated = await repeatFailed(run, new Set(unit).difference(new Set(skipped)));

  const slowest = [...run.results.values()].sort((left, right) => right.seconds - left.seconds).slice(0, FILES_SHOWN);
  printSection(
    "the slowest files, in seconds",
    slowest.map(({ path, seconds }) => `${seconds.toFixed(0).padStart(5)}  ${path}`),
  );
  printSection("passed only when repeated", repeated);
  if (!hasTime) printSection(`changed, but omitted to end within ${MAX_MINUTES} minutes. Run them: npm run test:changed`, changed);
  printSection("duration", describeDuration(elapsedMinutes()));
  const untested = untestedDenials([...unit, ...always].flatMap((path) => run.results.get(path)?.denials ?? []));
  finish(run.passed + steps.filter(({ isPassed }) => isPassed).length, [
    ...run.failures,
    ...untested.map((site) => `No test that always runs makes this access check reject: ${site}`),
  ]);
}

/** Returns the time since `.ci/run` began, which ran `npm ci` before this process. */
function elapsedMinutes(): number {
  return (Number(process.env["INSTALL_SECONDS"] ?? 0) + process.uptime()) / 60;
}

/**
 * Runs the failed files once more, and returns the failures of those that pass then.
 *
 * @param bareFiles the files that ran only with the `PATH` of `npm test`. One that failed for lack of a program has to fail again.
 */
async function repeatFailed(run: TestRun, bareFiles: ReadonlySet<string>): Promise<string[]> {
  const failed = [...run.results.values()].filter((result) => failuresOf(result).length > 0);
  if (failed.length > MAX_REPEATED) return [];
  const paths = failed.map(({ path }) => path);
  const bare = paths.filter((path) => bareFiles.has(path));
  if (bare.length > 0) await run.runNpmTest(bare, bare);
  await run.run("failed files, again", [...paths.filter((path) => !bareFiles.has(path)), ...run.onlySkipped(bare)]);
  return failed.filter((first) => failuresOf(run.results.get(first.path) ?? first).length === 0).flatMap(failuresOf);
}
