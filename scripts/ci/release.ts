import { randomInt } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { resolve } from "node:path";
import { ROOT } from "../build/bundles.ts";
import { releaseTestFiles, suiteOf } from "../test/suites.ts";
import { git, hashOfCheckout } from "./changes.ts";
import { installAndCheck } from "./checks.ts";
import { runStep } from "./steps.ts";
import { failuresOf, finish, TestRun } from "./test-run.ts";

/** The state of a verification, from which another run resumes. */
export interface Progress {
  /** The result of `hashOfCheckout`. */
  readonly code: string;
  readonly seed: number;
  /** Test files and commands. */
  readonly passed: string[];
}

/** An interruption loses at most one batch. Smaller ones would leave cores idle while their last file runs. */
const BATCH_SIZES = { unit: 700, slow: 100 };

/** Returns the arguments of `npm run` that check more than the test files do. */
function commandsOf(seed: number): string[] {
  return [
    "conformance:all",
    "conformance:cluster",
    "conformance:cluster -- --workers --steady",
    `simulate -- --from ${seed} --seeds 4000`,
    `simulate:cluster -- --seed ${seed} --seeds 10000`,
    `concordance:chaos -- --seconds 300 --seed ${seed}`,
    // Last, because it may rewrite a page of the manual.
    "verify:agents",
  ];
}

/** Returns the saved progress if it is of the same code and of the seed that was asked for, or else a new one. */
export function resume(saved: Progress | null, code: string, seed: number | undefined): Progress {
  if (saved?.code === code && (seed === undefined || seed === saved.seed)) return saved;
  return { code, seed: seed ?? randomInt(10_000, 1_000_000_000), passed: [] };
}

/** Returns the files that have not passed, in batches of those of `npm test` and of slow ones. */
export function batchesOf(files: readonly string[], { passed }: Progress): string[][] {
  const remaining = files.filter((path) => !passed.includes(path));
  const kinds = Map.groupBy(remaining, (path) => (suiteOf(path) === "unit" ? "unit" : "slow"));
  return [...kinds].flatMap(([kind, paths]) => [...Map.groupBy(paths, (_, index) => Math.floor(index / BATCH_SIZES[kind])).values()]);
}

/** Runs every test file in full, with a new seed and with files on a disk, and then the simulators and the real agents. */
export async function verifyRelease(seed?: number): Promise<void> {
  const file = resolve(ROOT, git(["rev-parse", "--git-path", "verify-release.json"]));
  const code = hashOfCheckout();
  const progress = resume(existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Progress) : null, code, seed);
  const save = (passed: readonly string[]) => {
    progress.passed.push(...passed);
    writeFileSync(file, JSON.stringify(progress));
  };
  save([]);
  Object.assign(process.env, { FULL: "1", TMPDIR: tmpdir(), SEED: String(progress.seed) });
  console.log(`The seed is ${progress.seed}. ${progress.passed.length} files and commands have already passed on this code.`);
  console.log("After an interruption, the same command resumes.");

  const [run, files] = [new TestRun(), releaseTestFiles()];
  run.note(await installAndCheck(files, run.folder));
  const batches = batchesOf(files, progress);
  for (const [index, batch] of batches.entries()) {
    const errors = run.errors.length;
    await run.run(`batch ${index + 1} of ${batches.length}`, batch);
    // Do not save results of other code. Only the commands may rewrite files.
    if (hashOfCheckout() !== code) return finish(progress.passed.length, [...run.failures, "The checkout has changed while tests ran."]);
    const results = batch.flatMap((path) => run.results.get(path) ?? []);
    // Any file of the batch can have caused an error outside of the tests.
    if (run.errors.length === errors) save(results.filter((result) => failuresOf(result).length === 0).map(({ path }) => path));
  }
  for (const command of commandsOf(progress.seed).filter((command) => !progress.passed.includes(command))) {
    const step = await runStep(`npm run ${command}`, ["npm", "run", ...command.split(" ")], { isLive: true });
    run.note([step]);
    if (step.isPassed) save([command]);
  }
  if (run.failures.length > 0)
    console.log(`\nRun it again to repeat what failed, or one file with: FULL=1 SEED=${progress.seed} npx vitest run FILE`);
  finish(progress.passed.length, run.failures);
}
