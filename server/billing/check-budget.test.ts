import { expect, test } from "vitest";
import type { Budget } from "../../generated/gateway/types.ts";
import type { GatewayError } from "../core/request/gateway-error.ts";
import { checkBudget } from "./check-budget.ts";

const DAY = { day: { hard: "5" } };

/** Returns the path of the field that is rejected; null if the budget is accepted. Only Ada is a member. */
function rejected(budget: object, stored: Budget = {}, hasPrices = true): string | null {
  try {
    checkBudget(budget, stored, { hasPrices, isMember: (userId) => userId === "ada" });
    return null;
  } catch (error) {
    return (error as GatewayError).data.details?.[0]?.path ?? String(error);
  }
}

test.each([
  [{ tenant: DAY, eachMember: DAY, members: { ada: DAY } }, null],
  [{ members: { kim: DAY } }, "/members/kim"],
  [{ members: { "": DAY } }, "/members/"],
  [{ members: { "a/b": {} } }, "/members/a~1b"],
  [{ members: { constructor: {} } }, "/members/constructor"],
  [{ tenant: { week: { hard: "5" } } }, "/tenant"],
  [{ eachMember: { day: { max: "5" } } }, "/eachMember/day"],
  [{ tenant: { day: { soft: "6", hard: "5" } } }, "/tenant/day/soft"],
])("the new budget %j is rejected at %s", (budget, path) => {
  expect(rejected(budget)).toBe(path);
});

test("the limits of a removed member can be kept or removed, but not changed", () => {
  const stored = { members: { kim: { ...DAY, month: { hard: "50" } } } };
  expect(rejected({ ...stored, tenant: DAY }, stored)).toBeNull();
  expect(rejected({ members: { kim: DAY } }, stored)).toBeNull();
  expect(rejected({}, stored)).toBeNull();
  expect(rejected({ members: { kim: { day: { hard: "6" } } } }, stored)).toBe("/members/kim");
});

test("without prices, limits can be kept or removed, but not added", () => {
  const stored = { tenant: DAY, eachMember: DAY };
  expect(rejected({ tenant: DAY }, stored, false)).toBeNull();
  expect(rejected({ tenant: { ...DAY, month: { soft: "9" } } }, stored, false)).toBe("/tenant/month/soft");
  expect(rejected({ members: { ada: DAY } }, stored, false)).toBe("/members/ada/day/hard");
});
