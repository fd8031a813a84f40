import type { FindingRun } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { excerpt, withoutEscapes } from "../../core/util/text.ts";
import type { StoredCheckpoint, TestFile, TestRunResult } from "../comparisons/runs/test-run.ts";
import { type AddedTestResult, OUTPUT_LENGTH } from "../comparisons/verdicts/test-outcome.ts";
import { judgeTest } from "../comparisons/verdicts/verdict-tasks.ts";
import type { StepInput } from "./review-store.ts";
import type { ReviewParts } from "./reviews.ts";
import { finishTests, type ReviewKey, type StoredFinding, type StoredReview } from "./stored-review.ts";

const BROKEN_SUITE = "Other tests passed on the reviewed work, and fail with this fix.";
/** Content that no language accepts. A suite that passes with it does not run the file. */
const INVALID_SOURCE = ")( this is not a program\n";

/** The test command on one version of the files. */
export class Suite {
  readonly #tenantId: string;
  readonly #run: (added?: TestFile) => Promise<TestRunResult>;
  #withoutTest: TestRunResult | undefined;

  constructor(tenantId: string, run: (added?: TestFile) => Promise<TestRunResult>) {
    this.#tenantId = tenantId;
    this.#run = run;
  }

  /** Status of the suite without an added test; undefined until one has run. */
  get status(): TestRunResult["status"] | undefined {
    return this.#withoutTest?.status;
  }

  /** Returns the result of a test. It has passed or failed only if it does so twice. */
  async twice(test: TestFile): Promise<FindingRun> {
    const first = await this.once(test);
    if (first.outcome !== "passed" && first.outcome !== "failed") return first;
    const second = await this.#judge(test);
    if (second.outcome === first.outcome) return first;
    const { output } = first.outcome === "failed" ? first : second;
    return { outcome: "inconclusive", message: "The test is flaky: a second run had another result.", output };
  }

  async once(test: TestFile): Promise<FindingRun> {
    const { isUncounted, ...result } = await this.#judge(test);
    if (!isUncounted || (await this.#run({ ...test, source: INVALID_SOURCE })).status === "failed") return result;
    return { ...result, outcome: "inconclusive", message: "The test command does not run this file." };
  }

  async #judge(test: TestFile): Promise<AddedTestResult> {
    this.#withoutTest ??= await this.#run();
    const run = hasExited(this.#withoutTest) ? await this.#run(test) : this.#withoutTest;
    if (!hasExited(run)) {
      const message = safeMessage(run.message ?? "The test command did not run.");
      return { outcome: "inconclusive", message, output: excerpt(withoutEscapes(run.output), OUTPUT_LENGTH) };
    }
    const summary = ({ status, output }: TestRunResult) => ({ hasPassed: status === "passed", output });
    return judgeTest(this.#tenantId, { source: test.source, withTest: summary(run), withoutTest: summary(this.#withoutTest) });
  }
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
  const { command, paths: testPaths, ...settings } = review.tests;
  if (command === null) throw new Error("A review without a test command has tests.");
  const [runner, { record }] = await Promise.all([parts.runner(), sessions.records.find(tenantId, sessionId)]);
  const session = await runner.rulesFor(tenantId, { ...record, restrictions: review.restrictions }, [review]);
  const suiteOf = (code: StoredCheckpoint, tests = code) =>
    new Suite(tenantId, async (added) => {
      const result = await runner.run({ ...settings, tenantId, group: review.id, session, command, testPaths, code, tests, added, signal });
      if (result.status === "cancelled") throw new GatewayError("SHUTTING_DOWN", "The test run was interrupted.");
      return result;
    });
  const work = { sessionId, checkpoint: review.work.checkpoint };
  const fix = review.state === "confirming" ? review.fix : undefined;
  // A fix gets the test files and the runner's settings of the reviewed work, so that editing them has no effect.
  const [suite, base] = [suiteOf({ ...work, ...fix }, work), suiteOf({ ...work, tree: review.base })];
  const resultsOf = async (test: TestFile): Promise<Partial<StoredFinding>> => {
    const result = await suite.twice(test);
    const hasBrokenOthers = result.outcome === "passed" && review.hasSuitePassed && suite.status === "failed";
    if (fix !== undefined) return { onFix: { ...result, ...(hasBrokenOthers && { message: BROKEN_SUITE }), seq: fix.seq } };
    return { onWork: result, ...(result.outcome === "failed" && { onBase: await base.once(test) }) };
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
  } finally {
    await runner.release(review.id);
  }
  await store.change(key, finishTests);
}
