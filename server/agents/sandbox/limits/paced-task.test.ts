import { expect, test } from "vitest";
import { TimeBudget } from "./paced-task.ts";

test("expensive measurements pause for longer, together, and never beyond the maximum", () => {
  const budget = new TimeBudget(2_000);
  expect([budget.charge(10, 0), budget.charge(10, 0), budget.charge(500, 0), budget.charge(1, 5_000)]).toEqual([200, 400, 2_000, 5_020]);
});
