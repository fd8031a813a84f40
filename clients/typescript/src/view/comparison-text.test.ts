import { expect, test } from "vitest";
import { describeTestChanges, describeTestRun, describeVerdict } from "./comparison-text.ts";

test("results that prove nothing do not look like verdicts", () => {
  const verdict = describeVerdict({
    existingTests: "failed_before",
    ownTests: "need_change",
    othersTests: { passed: 0, failed: 0, inconclusive: 2 },
  });
  for (const { tone } of [describeTestRun({ status: "incompatible" }), ...Object.values(verdict)]) expect(tone).toBe("neutral");
});

test("inconclusive tests are counted separately", () => {
  const { othersTests } = describeVerdict({
    existingTests: "passed",
    ownTests: "none",
    othersTests: { passed: 1, failed: 1, inconclusive: 1 },
  });
  expect(othersTests).toEqual({ text: "Fails 1 of 2, 1 inconclusive", tone: "bad" });
});

test("a file is counted only if none of its tests is", () => {
  const changes = [["a", "b"], []].map((removedTests) => ({ path: "t", change: "modified" as const, removedTests, skippedTests: [] }));
  expect(describeTestChanges(changes)).toEqual({ text: "2 tests deleted, 1 file changed", tone: "bad" });
});
