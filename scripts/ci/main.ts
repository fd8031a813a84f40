import { countSlices, readCosts, referenceFiles, scaleOf, withMeasured, writeCosts } from "../test/costs.ts";
import { suiteOf, testFiles } from "../test/suites.ts";
import { advanceTurn, changesOf, readTurn } from "../test/turn.ts";
import { overrunsOf, problemsOf, sliceOf, testsOfChanges } from "./plan.ts";
import { installPrograms } from "./programs.ts";
import { verifyRelease } from "./release.ts";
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
  await run.run(`${files.length} test files`, files);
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
  const run = await runFiles(selected.length > 0 ? [...selected, ...referenceFiles(known, selected)] : []);
  const scale = scaleOf(costs, run.measured) ?? 1;
  const passed = [...run.measured].filter(([path]) => selected.includes(path) && run.results.get(path)?.failures.length === 0);
  const scaled = new Map(passed.map(([path, usage]) => [path, { ...usage, cpu: usage.cpu * scale }]));
  const overruns = overrunsOf(costs, scaled);
  for (const path of overruns.keys()) scaled.delete(path);
  const next = withMeasured(costs, files, scaled);
  writeCosts(next);
  console.log(`Recorded ${scaled.size} files in .ci/costs.tsv.`);
  finish(run.passed, [...run.failures, ...overruns.values(), ...problemsOf(next, files)]);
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
  if (args.length > 0) throw new Error(USAGE);
  if (command === "submission") return checkSubmission();
  if (command === "changed") return testFilesAndFinish(testsOfChanges(changesOf(readTurn()), testFiles()));
  if (command !== "turn") throw new Error(USAGE);
  const { number: turn } = advanceTurn();
  console.log(`Turn ${turn} runs slice ${sliceOf(turn, readCosts())}. Commit .ci/turn.`);
}

await main(process.argv[2], process.argv.slice(3)).catch((error: Error) => finish(0, [error.message]));
