import type { FindingRun } from "../../../generated/gateway/types.ts";
import { excerpt, withoutEscapes } from "../../core/util/text.ts";
import { MIN_RUNS, runsWithin } from "../test-runs/repeats.ts";
import type { StoredCheckpoint, TestFile, TestRunResult } from "../test-runs/test-run.ts";
import { testRunsOf } from "../test-runs/test-worker.ts";
import { type AddedTestResult, OUTPUT_LENGTH } from "../test-runs/verdicts/test-outcome.ts";
import { judgeTest } from "../test-runs/verdicts/verdict-tasks.ts";
import type { StepInput } from "./review-store.ts";
import type { ReviewParts } from "./reviews.ts";
import { finishTests, type ReviewKey, type StoredFinding, type StoredReview } from "./stored-review.ts";

const BROKEN_SUITE = "Other tests passed on the reviewed work, and fail with this fix.";
/** Content that no language accepts. A suite that passes with it does not run the file. */
const INVALID_SOURCE = ")( this is not a program\n";
/** Time for the runs of one test, in ms. */
const TEST_BUDGET_MS = 180_000;
/** In Mocha, any file of the suite can have hooks that prepare all tests. */
const MOCHA_FAILURE = /^ +\d+ failing$/m;

type RunTests = (added?: TestFile, prefersAlone?: boolean) => Promise<TestRunResult>;
type TestResult = AddedTestResult & { readonly run: TestRunResult };

/** The test command on one version of the files. */
export class Suite {
  readonly #tenantId: string;
  readonly #run: RunTests;
  readonly #testPaths: readonly string[] | undefined;
  #withoutTest: TestRunResult | undefined;

  constructor(tenantId: string, run: RunTests, testPaths?: readonly string[]) {
    this.#tenantId = tenantId;
    this.#run = run;
    this.#testPaths = testPaths;
  }

  /** Status of the suite without an added test; undefined until it has run. */
  get status(): TestRunResult["status"] | undefined {
    return this.#withoutTest?.status;
  }

  /** Returns the result of a test. It has passed or failed only if it does so in every run. */
  async repeated(test: TestFile): Promise<TestResult> {
    const first = await this.#first(test);
    if (!isDecided(first)) return first;
    const { isAlone = false, durationMs } = first.run;
    const runs = isAlone || first.isNamed ? runsWithin(TEST_BUDGET_MS, durationMs) : MIN_RUNS;
    for (let count = 1; count < runs; count++) {
      const next = await this.#judge(test, isAlone);
      if (next.outcome === first.outcome) continue;
      if (!hasExited(next.run)) return next;
      const shown = first.outcome === "failed" ? first : next;
      return { ...shown, outcome: "inconclusive", message: "The test is flaky: its runs have different results." };
    }
    return first;
  }

  async once(test: TestFile, prefersAlone: boolean): Promise<TestResult> {
    if (!prefersAlone) this.#withoutTest ??= await this.#run();
    const result = await this.#judge(test, prefersAlone);
    if (!result.isUncounted) return result;
    const invalid = await this.#run({ ...test, source: INVALID_SOURCE }, result.run.isAlone);
    if (invalid.status === "failed") return result;
    const trouble = hasExited(invalid) ? undefined : invalid.message;
    return { ...result, outcome: "inconclusive", message: trouble ?? "The test command does not run this file." };
  }

  async #first(test: TestFile): Promise<TestResult> {
    this.#withoutTest ??= await this.#run();
    const alone = await this.once(test, true);
    if (!alone.run.isAlone || alone.run.status === "timed_out") return alone;
    if (isDecided(alone) && !MOCHA_FAILURE.test(withoutEscapes(alone.run.output))) return alone;
    // The file may need something that only the whole command does.
    const whole = await this.once(test, false);
    // In the output of Go, a file that runs no test looks like one that passes.
    if (whole.isUncounted && alone.run.status === "passed") return alone;
    if (isDecided(alone)) return whole.outcome === "passed" ? whole : alone;
    return isDecided(whole) || !alone.isBroken ? whole : alone;
  }

  async #judge(test: TestFile, prefersAlone: boolean): Promise<TestResult> {
    const before: TestRunResult = this.#withoutTest ?? { status: "passed", output: "" };
    const run = hasExited(before) ? await this.#run(test, prefersAlone) : before;
    if (!hasExited(run)) {
      const message = run.message ?? "The test command did not run.";
      return { run, outcome: "inconclusive", message, output: excerpt(withoutEscapes(run.output), OUTPUT_LENGTH) };
    }
    if (!run.isAlone) this.#withoutTest ??= await this.#run();
    const summary = ({ status, output }: TestRunResult) => ({ hasPassed: status === "passed", output });
    const runs = { isAlone: run.isAlone === true, withTest: summary(run), withoutTest: summary(this.#withoutTest ?? before) };
    return { run, ...(await judgeTest(this.#tenantId, { ...test, ...runs, testPaths: this.#testPaths })) };
  }
}

function isDecided({ outcome }: FindingRun): boolean {
  return outcome === "passed" || outcome === "failed";
}

function findingRun({ outcome, message, output }: TestResult): FindingRun {
  return { outcome, output, ...(message !== undefined && { message }) };
}

function hasExited({ status }: TestRunResult): boolean {
  return status === "passed" || status === "failed";
}

/** Runs the tests that are due, and stores each result. Works on any worker. */
export async function testFindings(
  parts: ReviewParts,
  review: StoredReview,
  key: ReviewKey & StepInput,
  signal: AbortSignal,
): Promise<void> {
  const { store, sessions } = parts;
  const { tenantId, sessionId } = key;
  const [runner, { record }] = await Promise.all([parts.runner(), sessions.records.find(tenantId, sessionId)]);
  const session = await runner.rulesFor(tenantId, { ...record, restrictions: review.restrictions }, [review]);
  const run = testRunsOf(runner, review.tests, { tenantId, group: review.id, session, signal });
  const suiteOf = (code: StoredCheckpoint, tests = code) =>
    new Suite(tenantId, (added, prefersAlone) => run({ code, tests, added, prefersAlone }), review.tests.paths ?? undefined);
  const work = { sessionId, checkpoint: review.work.checkpoint };
  const fix = review.state === "confirming" ? review.fix : undefined;
  // A fix gets the test files and the runner's settings of the reviewed work, so that editing them has no effect.
  const [suite, base] = [suiteOf({ ...work, ...fix }, work), suiteOf({ ...work, tree: review.base })];
  const resultsOf = async (test: TestFile): Promise<Partial<StoredFinding>> => {
    const result = await suite.repeated(test);
    const hasBrokenOthers = result.outcome === "passed" && review.hasSuitePassed && suite.status === "failed";
    if (fix !== undefined) return { onFix: { ...findingRun(result), ...(hasBrokenOthers && { message: BROKEN_SUITE }), seq: fix.seq } };
    if (result.outcome !== "failed") return { onWork: findingRun(result), ...(result.isBroken && { isBroken: true }) };
    return { onWork: findingRun(result), onBase: findingRun(await base.once(test, result.run.isAlone === true)) };
  };
  try {
    for (const { number, test } of review.findings) {
      if (test === undefined || !review.due.includes(number)) continue;
      const results = await resultsOf(test);
      await store.change(key, (changed) => {
        changed.findings = changed.findings.map((finding) => (finding.number === number ? { ...finding, ...results } : finding));
        changed.hasSuitePassed ??= suite.status === "passed";
        changed.due = changed.due.filter((other) => other !== number);
      });
    }
    await store.change(key, finishTests);
  } finally {
    await runner.release(review.id);
  }
}
