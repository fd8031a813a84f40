import { expect, test } from "vitest";
import { admitTurn, useAt, withTurn } from "./visitor-budget.ts";

const MIDNIGHT = Date.parse("2027-01-02T00:00:00Z");
const used = withTurn(withTurn(useAt(MIDNIGHT - 1000, null), "0.75"), null);

test("a turn may cost what is left of the day", () => {
  expect(admitTurn({ maxTurnsPerDay: 3 }, used)).toBeNull();
  expect(admitTurn({ maxTurnsPerDay: 3, maxCostPerDay: "1" }, used)).toBe("0.25");
});

test.each([{ maxTurnsPerDay: 2 }, { maxTurnsPerDay: 3, maxCostPerDay: "0.75" }])("%o is used up until midnight", (budget) => {
  expect(() => admitTurn(budget, useAt(MIDNIGHT - 1, used))).toThrow(expect.objectContaining({ code: "BUDGET_EXCEEDED" }));
  expect(admitTurn(budget, useAt(MIDNIGHT, used))).toBe(budget.maxCostPerDay ?? null);
});
