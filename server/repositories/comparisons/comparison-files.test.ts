import { expect, test, vi } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import type { TestRunRequest } from "../test-runs/test-run.ts";
import { TestRunner } from "../test-runs/test-runner.ts";
import { ComparisonFiles, type ComparisonFilesOptions } from "./comparison-files.ts";
import { type Cell, cellsOf } from "./progress.ts";
import type { Progress, StoredComparison } from "./stored-comparison.ts";

test.each([
  { original: "open", attempts: ["open", "sandboxed"], expected: "sandboxed" },
  { original: "sandboxed", attempts: ["open", "open"], expected: "sandboxed" },
  { original: "chat", attempts: ["chat", "open"], expected: "open" },
  { original: "chat", attempts: ["chat", "chat"], expected: "chat" },
])("tests of $attempts from a session of $original run by the rules of $expected", async ({ original, attempts, expected }) => {
  const restrictions = { hosts: ["example.com"] };
  const run = vi.fn(async () => ({ status: "passed" }));
  const isolationOf = vi.fn((agentType: string, _hosts: string[]) => (agentType === "sandboxed" ? {} : undefined));
  const sessions = {
    records: { find: async () => ({ record: { agentType: original, restrictions } }) },
    catalogues: { of: async () => ({ runsCommands: (agentType: string) => agentType !== "chat" }) },
    sandboxPolicy: { isolationOf },
  };
  const runner = Object.assign(new TestRunner(stub({ storage: {}, config: {} }), stub(sessions), stub({})), { run });
  const files = new ComparisonFiles({ sessions, runner } as unknown as ComparisonFilesOptions);
  const progress = { settings: { command: "npm test" }, attempts: attempts.map((agentType) => ({ agentType })) };
  await files.test("acme", { progress } as unknown as StoredComparison, {} as Cell, new AbortController().signal);
  expect(run.mock.calls).toMatchObject([[{ session: { agentType: expected, restrictions } }]]);
  expect(isolationOf).toHaveBeenCalledWith(expected, restrictions.hosts);
});

test("the code of each side is run with the tests of each side, and shares a run only with equal code and equal tests", async () => {
  const sideOf = (id: string, codeDigest: string, testsDigest: string) => ({ sessionId: id, checkpoint: id, codeDigest, testsDigest });
  const attempts = [sideOf("a", "fix", "weak"), sideOf("b", "fix", "strict")].map((snapshot) => ({ ...snapshot, step: null, snapshot }));
  const progress: Progress = stub({ base: sideOf("base", "", ""), attempts, settings: { command: "npm test", paths: ["checks/"] } });
  const runs = new Map<string, string[]>();
  for (const cell of cellsOf(progress)) {
    const run = async ({ code, tests, testPaths }: TestRunRequest) => {
      runs.set(cell.key, [...(runs.get(cell.key) ?? []), `${code.checkpoint} with ${tests.checkpoint}`]);
      expect(testPaths).toEqual(["checks/"]);
      return { status: "passed" };
    };
    const files = new ComparisonFiles(
      stub({ sessions: { records: { find: async () => ({}) } }, runner: { run, rulesFor: async () => ({}) } }),
    );
    await files.test("acme", stub({ progress }), cell, new AbortController().signal);
  }
  expect([...runs.values()].map(String)).toEqual([
    ...["base with base", "base with a", "base with b"],
    ...["a with base,b with base", "a with a,b with a", "a with b,b with b"],
  ]);
});

test.each([
  ["a a a ab a a", "failed"],
  ["a a a a a -", "error"],
  ["ab a b", "error"],
])("a cell whose runs fail the tests %s has the status %s", async (failures, status) => {
  const results = failures
    .split(" ")
    .map((names) => ({ status: names === "-" ? "passed" : "failed", output: names.replace(/\w/g, "not ok 1 - $&\n") }));
  const runner = { run: async () => results.shift(), rulesFor: async () => ({}) };
  const files = new ComparisonFiles(stub({ sessions: { records: { find: async () => ({}) } }, runner }));
  const comparison: StoredComparison = stub({ progress: { settings: { command: "npm test" } } });
  expect(await files.test("acme", comparison, stub({ tests: { id: "base" } }), AbortSignal.any([]))).toMatchObject({ status });
  expect(results).toEqual([]);
});
