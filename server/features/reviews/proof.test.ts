import { expect, test } from "vitest";
import type { TestRunResult } from "../comparisons/runs/test-run.ts";
import { Suite } from "./proof.ts";

test.each([
  ["fails twice", "passed failed failed", { outcome: "failed" }],
  ["passes twice, and invalid content fails", "passed passed failed passed", { outcome: "passed" }],
  ["fails, then passes", "passed failed passed", { outcome: "inconclusive", message: expect.stringContaining("flaky"), output: "failed" }],
  [
    "passes, then fails",
    "passed passed failed failed",
    { outcome: "inconclusive", message: expect.stringContaining("flaky"), output: "failed" },
  ],
  ["passes with any content", "passed passed passed", { outcome: "inconclusive", message: "The test command does not run this file." }],
  ["hangs", "passed timed_out", { outcome: "inconclusive", message: "timed_out" }],
  ["has no set-up", "error", { outcome: "inconclusive", message: "error" }],
])("a test that %s", async (_, runs, expected) => {
  const statuses = runs.split(" ") as TestRunResult["status"][];
  const suite = new Suite("acme", async () => {
    const status = statuses.shift() ?? "cancelled";
    return { status, output: status, message: status };
  });
  expect(await suite.twice({ path: "tests/a.sh", source: "true", mode: "100644" })).toMatchObject(expected);
  expect(statuses).toEqual([]);
});
