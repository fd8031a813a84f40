import { expect, test, vi } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { CandidateRuns } from "./candidate-runs.ts";

test.each([
  [119_999, 1],
  [120_000, 3],
])("three runs of a step that take %i ms each get %i estimates", async (duration, estimates) => {
  const parts = { storage: { query: async () => [{ duration }], transact: vi.fn() }, store: { apply: vi.fn() }, now: () => 0 };
  const step = { parts, key: { tenantId: "acme" }, landing: { candidate: {} } };
  const runs = new CandidateRuns(stub(step), async () => ({ status: "failed", output: "" }));
  for (const tree of ["merge", "merge", "base"]) await runs.attempt(tree);
  expect(parts.store.apply).toHaveBeenCalledTimes(estimates);
  expect(parts.store.apply).toHaveBeenLastCalledWith(step.key, { type: "run_started", expectedMs: duration });
});
