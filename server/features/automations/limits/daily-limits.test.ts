import { expect, test } from "vitest";
import type { RunEnd } from "../run-store.ts";
import { blameDailyLimit, costLimit } from "./daily-limits.ts";

test.each([
  ["the rest of the day", { maxCostPerDay: "8.5" }, "1", "daily limit of 8.5 credits"],
  ["the rest of the day, below its own limit", { maxCost: "2", maxCostPerDay: "8.5" }, "1", "daily limit of 8.5 credits"],
  ["its own limit", { maxCost: "0.25", maxCostPerDay: "8.5" }, "1", "Too much."],
  ["a budget of the tenant", { maxCostPerDay: "8.5" }, "0.1", "Too much."],
])("a run that exceeds %s names that reason", (_name, limits, cost, reason) => {
  const end: RunEnd = { status: "failed", cost, answer: null, error: { code: "BUDGET_EXCEEDED", message: "Too much." } };
  const applied = costLimit(limits, { runs: 8, cost: 8_000_000, running: 0 }, 0);
  expect(blameDailyLimit(end, limits, applied)).toMatchObject({ error: { message: expect.stringContaining(reason) } });
});
