import { expect, test, vi } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { CheckpointDiff } from "../../test-runs/checkpoint-diff.ts";
import type { TestRunRequest, TestRunResult } from "../../test-runs/test-run.ts";
import { testCandidate } from "./test-candidate.ts";

const failing = (name: string): TestRunResult => ({ status: "failed", output: `--- FAIL: ${name} (0.00s)\n    a_test.go:3: no\nFAIL` });
const RUNS: Record<string, TestRunResult> = {
  pass: { status: "passed", output: "ok  \tshop\t0.01s" },
  none: { status: "passed", output: "ok  \tshop\t0.01s [no tests to run]" },
  old: failing("TestOld"),
  new: failing("TestNew"),
  unnamed: { status: "failed", output: "" },
  full: { status: "error", cause: "disk_full", output: "" },
  setup: { status: "error", cause: "setup_failed", output: "" },
  offline: { status: "error", cause: "setup_failed", output: "npm error code EAI_AGAIN" },
  slow: { status: "timed_out", output: "" },
  missing: { status: "error", cause: "not_run", output: "" },
};
const OLD = "func TestOld(t *testing.T) {\n}\n";
const FILES = [{ path: "a_test.go", oldText: OLD, newText: `${OLD}func TestNew(t *testing.T) {\n}\n` }];

test.each([
  ["merge:full", "waits: disk_full", {}],
  ["merge:old merge:full", "waits: disk_full", {}],
  ["merge:old merge:old base:full", "waits: disk_full", {}],
  ["merge:offline", "waits: setup_failed", {}],
  ["merge:setup merge:setup base:setup", "waits: setup_failed", {}],
  ["merge:setup merge:setup base:pass", "setup_failed", {}],
  ["merge:missing merge:missing base:missing", "waits: not_run", {}],
  ["merge:missing merge:missing base:old", "not_run", {}],
  ["merge:old merge:old base:setup base:setup", "waits: setup_failed", {}],
  ["merge:slow merge:slow base:slow base:slow", "waits: timed_out", {}],
  ["merge:slow merge:slow base:pass", "needs_repair", {}],
  ["merge:setup merge:pass", "tests_passed", {}],
  ["merge:setup merge:old merge:old base:pass", "needs_repair", {}],
  ["merge:old merge:old base:old base:old", "waits: base_fails", {}],
  ["merge:old merge:pass", "tests_passed", {}],
  ["merge:new merge:pass", "flaky", {}],
  ["merge:unnamed merge:pass", "flaky", {}],
  ["merge:new merge:pass", "tests_passed", { acceptsFlaky: true }],
  ["merge:none", "tests_passed", {}],
  ["merge:pass", "tests_passed", { round: 1 }],
  ["merge:none base:pass", "no_tests", { round: 1 }],
  ["merge:none base:none", "tests_passed", { round: 1 }],
  ["merge:none base:unnamed approved:new", "no_tests", { round: 1, unread: {} }],
  ["merge:none base:none approved:none", "tests_passed", { round: 1, unread: {} }],
  ["batch:offline base:offline", "waits: setup_failed", { members: [{ tree: "batch" }] }],
  ["batch:offline base:pass", "regrouped", { members: [{ tree: "batch" }] }],
  ["batch:full", "waits: disk_full", { members: [{ tree: "batch" }] }],
])("the runs %s lead to %s, given %j", async (script, expected, fields) => {
  vi.spyOn(CheckpointDiff, "read").mockResolvedValue(FILES);
  const due = script.split(" ").map((run) => run.split(":"));
  const run = async ({ code }: TestRunRequest) => {
    const [tree, result = ""] = due.shift() ?? [];
    expect(code.tree).toBe(tree);
    return RUNS[result];
  };
  const parts = {
    runner: async () => ({ run, release: async () => undefined }),
    sessions: { records: { find: async () => ({ record: {} }) } },
    storage: { files: {}, query: async () => [], transact: vi.fn() },
    store: { queue: async () => [], apply: vi.fn() },
    now: () => 0,
  };
  const candidate = { base: { name: "main", commit: "c" }, baseTree: "base", tree: "merge", ...fields };
  const landing = { work: {}, approval: { files: "approved", tests: { command: "go test" } }, candidate, round: 0, ...fields };
  const event = await testCandidate(stub(parts), "acme", stub(landing), AbortSignal.any([]));
  expect([event.type === "delayed" ? `waits: ${event.reason}` : event.type === "held" ? event.reason : event.type, due]).toEqual([
    expected,
    [],
  ]);
});
