import { expect, test } from "vitest";
import type { Comparison } from "#sdk";
import { formatComparison } from "./report.ts";

test.each([
  [{ credits: "3" }, "3 credits"],
  [{ unchargedCredits: "2" }, "2 credits (not charged)"],
  [{ credits: "3", unchargedCredits: "2" }, "3 credits, 2 credits (not charged)"],
])("an attempt shows its price: %j", (price, text) => {
  const attempts = [{ sessionId: "s", name: "a", state: "completed", usage: { inputTokens: 0, outputTokens: 0, ...price } }];
  const comparison = { id: "c", name: "Task", state: "ready", round: 1, base: { tests: [] }, attempts } as unknown as Comparison;
  expect(formatComparison(comparison, (_, plain) => plain)).toContain(`Size and cost  ${text}`);
});
