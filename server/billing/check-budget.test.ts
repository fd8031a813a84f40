import { expect, test } from "vitest";
import { LIMITS } from "../../generated/gateway/limits.ts";
import type { Budget } from "../../generated/gateway/types.ts";
import type { GatewayError } from "../core/request/gateway-error.ts";
import { checkBudget } from "./check-budget.ts";

const DAY = { day: { hard: "5" } };

/** Returns the path of the field that is rejected; null if the budget is accepted. Only Ada is a member. */
function rejected(budget: object, stored: Budget = {}, hasPrices = true): string | null {
  try {
    const agents = new Map([
      ["own", undefined],
      ["operators", { reserve: hasPrices ? "1" : "0" }],
    ]);
    checkBudget(budget, stored, { agents, isMember: (userId) => userId === "ada" });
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
  [{ tenant: { day: { soft: "6", hard: "5" } } }, "/tenant/day/soft"],
  [{ members: { "~a/b/~": {} } }, "/members/~0a~1b~1~0"],
  [{ members: { ada: DAY, kim: DAY } }, "/members/kim"],
  [{ eachMember: { month: { soft: "10", hard: "9" } } }, "/eachMember/month/soft"],
  [{ tenant: { day: { soft: "9", hard: "10" }, month: { soft: "5.0", hard: "5" } } }, null],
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
  expect(rejected({ tenant: DAY, eachMember: DAY }, { tenant: DAY }, false)).toBe("/eachMember/day/hard");
  expect(rejected({ tenant: DAY, eachMember: DAY }, { eachMember: DAY }, false)).toBe("/tenant/day/hard");
  expect(rejected({ tenant: { day: { soft: "5", hard: "5" } } }, stored, false)).toBe("/tenant/day/soft");
  expect(rejected({ tenant: { month: DAY.day } }, stored, false)).toBe("/tenant/month/hard");
});

const PRICE = { reserve: "1", inputTokens: "0.000001", models: { m: { outputTokens: "999999999" } }, cost: { USD: "100" } };

test.each([
  { reserve: "-1" },
  { turn: "0.0000001" },
  { turn: "1000000000" },
  { outputToken: "1" },
  { models: { m: { turn: "1" } } },
  { models: { m: { inputTokens: "-1" } } },
  { models: { ["m".repeat(20_000)]: {} } },
  { cost: { USD: "-1" } },
  { inputTokens: "0", models: {}, cost: {} },
])("a wrong price is rejected (%#)", (fields) => {
  expect(rejected({ prices: { own: { ...PRICE, ...fields } } })).toBe("/prices/own");
});

test("a tenant sets prices only for agents that have none of the operator, and stored ones may stay", () => {
  expect(rejected({ tenant: DAY, prices: { own: PRICE } }, {}, false)).toBeNull();
  expect(rejected({ prices: { own: { reserve: "0" } } })).toBeNull();
  for (const agentType of ["operators", "unknown"]) {
    const budget = { prices: { [agentType]: PRICE } };
    expect([rejected(budget), rejected(budget, budget)]).toEqual([`/prices/${agentType}`, null]);
  }
});

test("a budget names a limited number of members", () => {
  const stored = { members: Object.fromEntries(Array.from({ length: LIMITS.memberLimits }, (_, index) => [`u${index}`, {}])) };
  expect(rejected(stored, stored)).toBeNull();
  expect(rejected({ members: { ...stored.members, ada: {} } }, stored)).toBe("/members");
});
