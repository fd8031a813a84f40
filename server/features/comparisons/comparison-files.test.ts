import { expect, test, vi } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { ComparisonFiles, type ComparisonFilesOptions } from "./comparison-files.ts";
import type { Cell } from "./progress.ts";
import { TestRunner } from "./runs/test-runner.ts";
import type { StoredComparison } from "./stored-comparison.ts";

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
