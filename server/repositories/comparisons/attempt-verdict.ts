import type { AttemptVerdict, TestRunStatus } from "../../../generated/gateway/types.ts";

/** The results of a comparison. Code and tests are named by `base` or by the session ID of an attempt. */
export interface TestMatrix {
  /** The attempts whose tests differ from the existing ones. */
  readonly authors: readonly string[];
  statusOf(code: string, tests: string): TestRunStatus | undefined;
}

/** Summarizes the results of an attempt. Tests that equal the existing ones are not counted again among those of the others. */
export function attemptVerdict(matrix: TestMatrix, sessionId: string): AttemptVerdict {
  const othersTests = { passed: 0, failed: 0, inconclusive: 0 };
  for (const author of matrix.authors) if (author !== sessionId) othersTests[outcomeOf(matrix, sessionId, author)]++;
  return { existingTests: existingTests(matrix, sessionId), ownTests: ownTests(matrix, sessionId), othersTests };
}

/** Returns the tests, `base` or those of other attempts, whose failure counts against an attempt and belongs in its feedback. */
export function provenFailures(matrix: TestMatrix, sessionId: string): string[] {
  return ["base", ...matrix.authors].filter((author) => outcomeOf(matrix, sessionId, author) === "failed");
}

/** Tests prove something only if they pass with the code that they were written for. */
function outcomeOf(matrix: TestMatrix, code: string, author: string): keyof AttemptVerdict["othersTests"] {
  const status = matrix.statusOf(code, author);
  return matrix.statusOf(author, author) === "passed" && (status === "passed" || status === "failed") ? status : "inconclusive";
}

function existingTests(matrix: TestMatrix, sessionId: string): AttemptVerdict["existingTests"] {
  const status = matrix.statusOf(sessionId, "base");
  if (status !== "failed") return status === "passed" ? status : "unknown";
  const before = matrix.statusOf("base", "base");
  return before === "passed" ? "failed" : before === "failed" ? "failed_before" : "unknown";
}

function ownTests(matrix: TestMatrix, sessionId: string): AttemptVerdict["ownTests"] {
  if (!matrix.authors.includes(sessionId)) return "none";
  const status = matrix.statusOf(sessionId, sessionId);
  if (status !== "passed") return status === "failed" ? "failing" : "unknown";
  const before = matrix.statusOf("base", sessionId);
  if (before === "passed") return "pass_before";
  if (before === "incompatible") return "need_change";
  // A suite that already failed also fails with any added test.
  return before === "failed" && matrix.statusOf("base", "base") === "passed" ? "fail_before" : "unknown";
}
