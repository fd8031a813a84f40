import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import type { TestRunRequest, TestRunResult } from "../comparisons/runs/test-run.ts";
import { Suite, testFindings } from "./proof.ts";
import { confirm, presentReview, type StoredReview } from "./stored-review.ts";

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

const TEST = { path: "tests/claim.sh", source: "false", mode: "100644" };

/** Returns a review with one finding, and a function that runs its due tests. That returns each distinct run as `CODE with TESTS`. */
function reviewed(passes: (code: string, added: TestRunRequest["added"]) => boolean) {
  const review: StoredReview = stub({
    ...{
      id: "review",
      state: "testing",
      step: 1,
      due: [1],
      base: "base",
      work: { checkpoint: "work", seq: 1 },
      createdAt: 0,
      updatedAt: 0,
    },
    ...{ tests: { command: "sh test.sh", paths: ["tests/"] }, allowance: { rounds: 0 }, findings: [{ number: 1, test: TEST }] },
  });
  const runDue = async () => {
    const runs = new Set<string>();
    const run = async ({ code, tests, added, testPaths }: TestRunRequest) => {
      const [ofCode = "", ofTests] = [code, tests].map(({ checkpoint, tree }) => tree ?? checkpoint);
      runs.add(`${ofCode} with ${ofTests}`);
      expect(testPaths).toEqual(["tests/"]);
      // Any other content is the check that the command runs the file.
      const hasPassed = (added === undefined || added.source === TEST.source) && passes(ofCode, added);
      return { status: hasPassed ? "passed" : "failed", output: "" };
    };
    const parts = {
      store: { change: async (_key: object, edit: (one: StoredReview) => void) => edit(review) },
      sessions: { records: { find: async () => ({ record: {} }) } },
      runner: async () => ({ run, rulesFor: async () => ({}), release: async () => undefined }),
    };
    await testFindings(stub(parts), structuredClone(review), stub({ tenantId: "acme", sessionId: "author" }), AbortSignal.any([]));
    return [...runs];
  };
  return { review, runDue, finding: () => presentReview(review, false).findings[0] };
}

test("a finding is tested on the work and on its base, and each fix with the test files of the work, never with its own", async () => {
  const { review, runDue, finding } = reviewed((code, added) => added === undefined || code === "base" || code === "second fix");
  expect(await runDue()).toEqual(["work with work", "base with base"]);
  expect(finding()).toMatchObject({ proof: "reproduced", test: { onBase: { outcome: "passed" } } });
  for (const [checkpoint, status] of Object.entries({ "first fix": "still_failing", "second fix": "fixed" })) {
    confirm(review, { checkpoint, seq: 2 }, review.findings);
    expect([await runDue(), finding()?.status]).toEqual([[`${checkpoint} with work`], status]);
  }
});
