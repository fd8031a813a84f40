import { constants } from "node:os";
import { countSlices, readCosts, referenceFiles, scaleOf, withMeasured, writeCosts } from "../test/costs.ts";
import { suiteOf, testFiles } from "../test/suites.ts";
import { advanceTurn, changesOf, readTurn } from "../test/turn.ts";
import { overrunsOf, scheduleProblems, sliceOf, testsOfChanges, withinLimits } from "./plan.ts";
import { installPrograms } from "./programs.ts";
import { verifyRelease } from "./release.ts";
import { printSection } from "./steps.ts";
import { checkSubmission } from "./submission.ts";
import { finish, TestRun } from "./test-run.ts";

const USAGE = `Usage:
  .ci/run                            run everything that a submission has to pass in its turn
  npm run test:turn                  begin the next turn
  npm run test:changed               run all tests beside the code that has changed in this turn
  npm run test:slice -- NUMBER       run a slice
  npm run test:record [-- PATH…]     record the costs of new and changed test files, or of those below the paths
  npm run verify:release [-- SEED]   run everything in full, or resume doing so`;

async function runFiles(files: readonly string[]): Promise<TestRun> {
  const run = new TestRun();
  if (files.length > 0) run.note(await installPrograms(files, run.folder));
  printSection("selected", files);
  await run.run(`test files: ${files.length}`, files);
  return run;
}

async function testFilesAndFinish(files: readonly string[]): Promise<void> {
  const run = await runFiles(files);
  finish(run.passed, run.failures);
}

/** Measures test files, and updates `.ci/costs.tsv`. */
async function record(paths: readonly string[]): Promise<void> {
  const [costs, files] = [readCosts(), testFiles()];
  const unknown = paths.filter((path) => !files.some((file) => file.startsWith(path)));
  if (unknown.length > 0) throw new Error(`No test file is below ${unknown.join(", ")}.`);
  const changes = paths.length > 0 ? [] : changesOf(readTurn());
  const isNew = (file: string) => suiteOf(file) !== "unit" && !costs.has(file);
  const selected = files.filter((file) => isNew(file) || changes.includes(file) || paths.some((path) => file.startsWith(path)));
  const known = withMeasured(costs, files, new Map());
  const references = selected.length > 0 ? referenceFiles(known, selected) : [];
  if (references.length > 0) console.log(`The last ${references.length} files only measure the speed of this machine.`);
  const run = await runFiles([...selected, ...references]);
  const scale = selected.length === 0 ? 1 : scaleOf(costs, run.measured);
  if (scale === null)
    return finish(run.passed, [...run.failures, "Too few files have measured the speed of this machine. Nothing was recorded."]);
  const passed = [...run.measured].filter(([path]) => selected.includes(path) && run.results.get(path)?.failures.length === 0);
  const scaled = new Map(passed.map(([path, usage]) => [path, { ...usage, cpu: usage.cpu * scale }]));
  const overruns = overrunsOf(costs, scaled);
  const accepted = withinLimits(costs, scaled);
  const next = withMeasured(costs, files, accepted);
  writeCosts(next);
  console.log(`Files recorded in .ci/costs.tsv: ${accepted.size}.`);
  finish(run.passed, [...run.failures, ...overruns.values(), ...scheduleProblems(next, files)]);
}

async function main(command: string | undefined, args: readonly string[]): Promise<void> {
  const number = args.length === 1 && /^\d+$/.test(args[0] ?? "") ? Number(args[0]) : undefined;
  if (command === "record") return record(args);
  if (command === "release" && (args.length === 0 || number !== undefined)) return verifyRelease(number);
  if (command === "slice" && number !== undefined) {
    const costs = readCosts();
    const files = testFiles().filter((path) => costs.get(path)?.schedule === number);
    if (files.length === 0) throw new Error(`There is no slice ${number}. The slices are 1 to ${countSlices(costs)}.`);
    return testFilesAndFinish(files);
  }
  if (args.length > 0) throw new Error(`Unexpected arguments: ${args.join(" ")}\n${USAGE}`);
  if (command === "submission") return checkSubmission();
  if (command === "changed") return testFilesAndFinish(testsOfChanges(changesOf(readTurn()), testFiles()));
  if (command !== "turn") throw new Error(USAGE);
  const { number: turn } = advanceTurn();
  console.log(`Turn ${turn} runs slice ${sliceOf(turn, readCosts())}. Commit .ci/turn.`);
}

// An exit removes the temporary folders, which the default action of a signal would leave.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.once(signal, () => process.exit(128 + constants.signals[signal]));
if (!process.stdout.isTTY) process.env["NO_COLOR"] = "1";

await main(process.argv[2], process.argv.slice(3)).catch((error: Error) => {
  if (process.argv[2] === "submission") return finish(0, [error.message]);
  console.error(error.message);
  process.exitCode = 1;
});
