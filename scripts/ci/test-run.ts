import { chmodSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ROOT } from "../build/bundles.ts";
import { onPath } from "../test/find-programs.ts";
import type { FileResult } from "../test/results-reporter.ts";
import { suiteOf } from "../test/suites.ts";
import { runStep, type Step } from "./steps.ts";

const REPORTERS = ["--reporter=dot", "--reporter=./scripts/test/results-reporter.ts", "--silent=passed-only"];
/** Writes nothing into the checkout, which the other user may not own. */
const VITEST = [process.execPath, "node_modules/vitest/vitest.mjs", "run", "--configLoader=native", "--no-cache", ...REPORTERS];
/** The programs that the README promises to be enough, and the shell that npm starts. */
const BARE_PROGRAMS = ["node", "npm", "git", "sh"];

/** Runs test files, and keeps the latest result of each. */
export class TestRun {
  /** Folder for installed programs and results. It is removed when this process exits. */
  readonly folder = mkdtempSync(join(tmpdir(), "diminuendo-ci-"));
  readonly results = new Map<string, FileResult>();
  /** Failures that belong to no test file. */
  readonly errors: string[] = [];
  #runs = 0;

  constructor() {
    // PostgreSQL and the sandbox tests run as another user.
    chmodSync(this.folder, 0o711);
    process.once("exit", () => rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 }));
  }

  /**
   * Runs `npm test` with a `PATH` that has only Node.js, npm and git. Tests that need more are skipped.
   *
   * @param files the files that have to run
   * @param filters select some files; by default all run
   */
  runNpmTest(files: readonly string[], filters: readonly string[] = []): Promise<void> {
    const bare = mkdtempSync(join(this.folder, "path-"));
    for (const name of BARE_PROGRAMS) symlinkSync(onPath(name) ?? name, join(bare, name));
    return this.#runVitest("npm test", ["npm", "test", "--", ...REPORTERS, ...filters], files, { PATH: bare });
  }

  /** Returns those of the files that have skipped tests, and no failed ones. */
  onlySkipped(files: readonly string[]): string[] {
    return files.filter((path) => this.results.get(path)?.failures.length === 0 && this.results.get(path)?.skips.length !== 0);
  }

  /** Runs files in one queue. Tests of sandboxes then run as the other user, because root gets a sandbox in another way. */
  async run(name: string, files: readonly string[]): Promise<void> {
    if (files.length === 0) return;
    const absolute = (paths: readonly string[]) => paths.map((path) => join(ROOT, path));
    this.note([await runStep("the bundles that tests start", ["npm", "run", "--silent", "pretest"])]);
    await this.#runVitest(name, [...VITEST, ...absolute(files)], files);

    const sandboxed = files.filter((path) => suiteOf(path) === "sandbox");
    if (sandboxed.length === 0) return;
    const first = new Map(this.results);
    await this.#runVitest("sandboxes, as the other user", ["scripts/ci/as-other-user", ...VITEST, ...absolute(sandboxed)], sandboxed);
    for (const path of sandboxed) this.results.set(path, combined(first.get(path) as FileResult, this.results.get(path) as FileResult));
  }

  /** Notes the steps that failed. */
  note(steps: readonly Step[]): void {
    this.errors.push(...steps.filter(({ isPassed }) => !isPassed).map(({ name }) => `${name} failed`));
  }

  /** All failures so far. A skipped test is one. */
  get failures(): string[] {
    return [...this.results.values().flatMap(failuresOf), ...this.errors];
  }

  get passed(): number {
    return this.results.values().reduce((sum, { passed }) => sum + passed, 0);
  }

  async #runVitest(name: string, command: readonly string[], files: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<void> {
    const report = join(this.folder, `results-${++this.#runs}.jsonl`);
    writeFileSync(report, "");
    chmodSync(report, 0o666);
    const step = await runStep(name, command, { env: { ...env, TEST_RESULTS: report }, isLive: true });
    const lines = readFileSync(report, "utf8").split("\n").filter(Boolean);
    const results = new Map(lines.map((line) => JSON.parse(line) as FileResult).map((result) => [result.path, result]));
    for (const path of files) this.results.set(path, results.get(path) ?? notRun(path));
    const hasFailedFile = results.values().some(({ failures }) => failures.length > 0);
    if (/Vitest caught \d+ unhandled error/.test(step.output) || (!step.isPassed && !hasFailedFile)) {
      this.errors.push(`${name} failed outside of its tests`);
    }
  }
}

/** Returns the failed and the skipped tests of a file. */
export function failuresOf({ path, failures, skips }: FileResult): string[] {
  return [...failures, ...skips].map((failure) => `${path} > ${failure}`);
}

function notRun(path: string): FileResult {
  return { path, passed: 0, failures: ["The file has no result."], skips: [], denials: [], seconds: 0 };
}

function combined(first: FileResult, second: FileResult): FileResult {
  const named = (tests: readonly string[]) => tests.map((test) => `as the other user: ${test}`);
  return {
    ...first,
    passed: first.passed + second.passed,
    failures: [...first.failures, ...named(second.failures)],
    skips: [...first.skips, ...named(second.skips)],
    seconds: first.seconds + second.seconds,
  };
}

/** Prints the failures and the closing line, and sets the exit code. */
export function finish(passed: number, failures: readonly string[]): void {
  if (failures.length > 0) console.log(`\n=== failed\n${failures.join("\n")}`);
  console.log(`\n${passed} passed, ${failures.length} failed`);
  process.exitCode = failures.length === 0 ? 0 : 1;
}
