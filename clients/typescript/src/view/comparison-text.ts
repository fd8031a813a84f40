import type { AttemptVerdict, TestChange, TestRun } from "../generated/types.ts";

/** A result of a comparison in a few words. */
export interface ResultText {
  readonly text: string;
  /** Meaning for the attempt. A `neutral` result is not a verdict, and must not look like one. */
  readonly tone: "good" | "bad" | "warning" | "neutral";
}

const RUNS: Record<TestRun["status"], ResultText> = {
  pending: { text: "Queued", tone: "neutral" },
  running: { text: "Running", tone: "neutral" },
  passed: { text: "Pass", tone: "good" },
  failed: { text: "Fail", tone: "bad" },
  incompatible: { text: "Not comparable", tone: "neutral" },
  timed_out: { text: "Timed out", tone: "warning" },
  error: { text: "Could not run", tone: "warning" },
  cancelled: { text: "Cancelled", tone: "neutral" },
};
const NO_RESULT: ResultText = { text: "No verdict", tone: "neutral" };
const EXISTING_TESTS: Record<AttemptVerdict["existingTests"], ResultText> = {
  passed: RUNS.passed,
  failed: RUNS.failed,
  failed_before: { text: "Already failing", tone: "neutral" },
  unknown: NO_RESULT,
};
const OWN_TESTS: Record<AttemptVerdict["ownTests"], ResultText> = {
  fail_before: { text: "Fail without the change", tone: "good" },
  need_change: { text: "Need its new names", tone: "neutral" },
  pass_before: { text: "Pass without the change", tone: "warning" },
  failing: { text: "Fail with the change", tone: "bad" },
  none: { text: "None written", tone: "warning" },
  unknown: NO_RESULT,
};

/** Describes a cell of the table of code and tests. */
export function describeTestRun({ status }: Pick<TestRun, "status">): ResultText {
  return RUNS[status];
}

/** Describes each part of an attempt's verdict. */
export function describeVerdict(verdict: AttemptVerdict): Record<keyof AttemptVerdict, ResultText> {
  return {
    existingTests: EXISTING_TESTS[verdict.existingTests],
    ownTests: OWN_TESTS[verdict.ownTests],
    othersTests: describeOthersTests(verdict.othersTests),
  };
}

function describeOthersTests({ passed, failed, inconclusive }: AttemptVerdict["othersTests"]): ResultText {
  if (passed + failed === 0) return NO_RESULT;
  const total = `of ${passed + failed}${inconclusive > 0 ? `, ${inconclusive} inconclusive` : ""}`;
  return failed > 0 ? { text: `Fails ${failed} ${total}`, tone: "bad" } : { text: `Passes ${passed} ${total}`, tone: "good" };
}

/** Summarizes what an attempt did to the existing tests, for example "1 test deleted, 2 files changed". */
export function describeTestChanges(changes: readonly TestChange[]): ResultText {
  const unnamed = changes.filter(({ removedTests, skippedTests }) => removedTests.length + skippedTests.length === 0);
  const tests = [
    ...counted(
      changes.flatMap(({ removedTests }) => removedTests),
      "test",
      "deleted",
    ),
    ...counted(
      changes.flatMap(({ skippedTests }) => skippedTests),
      "test",
      "skipped",
    ),
  ];
  const all = [
    ...tests,
    ...counted(
      unnamed.filter(({ change }) => change === "deleted"),
      "file",
      "deleted",
    ),
    ...counted(
      unnamed.filter(({ change }) => change === "modified"),
      "file",
      "changed",
    ),
  ];
  return all.length === 0 ? { text: "All kept", tone: "neutral" } : { text: all.join(", "), tone: tests.length > 0 ? "bad" : "warning" };
}

function counted({ length }: readonly unknown[], noun: string, verb: string): string[] {
  return length === 0 ? [] : [`${length} ${noun}${length === 1 ? "" : "s"} ${verb}`];
}
