import { expect, test } from "vitest";
import { attemptVerdict, provenFailures, type TestMatrix } from "./attempt-verdict.ts";

const NAMES = ["base", "A", "B", "C"];

/** Builds a matrix with one row for each code, and the first letter of a status for each set of tests. */
function matrixOf(...rows: string[]): TestMatrix {
  return {
    authors: NAMES.slice(1, rows.length),
    statusOf: (code, tests) =>
      (["passed", "failed", "incompatible"] as const).find((status) => status[0] === rows[NAMES.indexOf(code)]?.[NAMES.indexOf(tests)]),
  };
}

test("shows who missed a case and who broke a test", () => {
  const matrix = matrixOf("pffp", "pppp", "pfpp", "fffp");
  expect(matrix.authors.map((id) => attemptVerdict(matrix, id))).toMatchObject([
    { existingTests: "passed", ownTests: "fail_before", othersTests: { passed: 2, failed: 0 } },
    { existingTests: "passed", ownTests: "fail_before", othersTests: { passed: 1, failed: 1 } },
    { existingTests: "failed", ownTests: "pass_before", othersTests: { passed: 0, failed: 2 } },
  ]);
  expect(matrix.authors.map((id) => provenFailures(matrix, id))).toEqual([[], ["A"], ["base", "A", "B"]]);
});

test("a suite that failed before, tests that fail for their author, and missing names prove nothing", () => {
  const matrix = matrixOf("fffi", "fpfi", "fffi", "pppp");
  expect(attemptVerdict(matrix, "A")).toEqual({
    existingTests: "failed_before",
    ownTests: "unknown",
    othersTests: { passed: 0, failed: 0, inconclusive: 2 },
  });
  expect(provenFailures(matrix, "A")).toEqual([]);
  expect(["B", "C", "D"].map((id) => attemptVerdict(matrix, id).ownTests)).toEqual(["failing", "need_change", "none"]);
});
