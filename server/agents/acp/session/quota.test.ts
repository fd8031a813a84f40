import { RequestError } from "@agentclientprotocol/sdk";
import { expect, test, vi } from "vitest";
import { Quota } from "./quota.ts";

const [SOON, LATER] = ["2999-01-01T02:00:00.000Z", "2999-01-05T02:00:00.000Z"];
const hours = { meterId: "primary", window: "PT5H", usedPercent: 100, status: "exceeded", resetsAt: SOON };
const week = { meterId: "seven_day", label: "Weekly limit", status: "exceeded", resetsAt: LATER };
const plan = (...meters: object[]) => ({ poolId: "plan", meters });
const opus = { poolId: "seven_day_opus", label: "Opus weekly", meters: [week] };
const exceeded = (data?: object) => new RequestError(-32003, "You have hit your limit.", data);
const burst = new RequestError(-32603, "Too many requests.", { errorKind: "rate_limit" });
const limit = (fields: object, limitsSignIn = true) => ({ pause: { reason: "usageLimit", ...fields }, limitsSignIn });
const CREDITS = { pause: { reason: "credits" } };

function quotaWith(pools: unknown, onChange = vi.fn()): Quota {
  const quota = new Quota(onChange);
  quota.notified({ method: "quota/status_update", params: { pools } });
  return quota;
}

test.each<[string, object[], RequestError, object]>([
  ["an error without data", [plan(hours)], exceeded(), limit({ limit: "5-hour limit", resetsAt: SOON })],
  ["the last of several limits", [plan(hours, week)], exceeded({ resetsAt: SOON }), limit({ limit: "weekly limit", resetsAt: LATER })],
  ["no time", [], exceeded(), limit({}, false)],
  ["a limit without a time", [plan(hours, { ...week, resetsAt: "soon" })], exceeded(), limit({ limit: "weekly limit" })],
  ["only the time of the error", [], exceeded({ resetsAt: SOON }), limit({ resetsAt: SOON }, false)],
  ["one model", [opus], exceeded({ poolId: opus.poolId }), limit({ limit: "weekly limit (Opus weekly)", resetsAt: LATER }, false)],
  ["the plan, beside one model", [plan(hours), opus], exceeded({ poolId: "plan" }), limit({ limit: "5-hour limit", resetsAt: SOON })],
  ["an internal error at a limit", [plan(hours)], burst, limit({ limit: "5-hour limit", resetsAt: SOON })],
  ["a passing 429", [plan({ ...hours, status: "ok" })], burst, {}],
  ["a passing 429 after the reset", [plan({ ...hours, resetsAt: "2020-01-01T00:00:00Z" })], burst, {}],
  ["a passing 429 during paid use", [plan(hours), { poolId: "extra_usage", state: "available" }], burst, {}],
  ["another error at a limit", [plan(hours)], new RequestError(-32603, "The disk is full."), {}],
  ["Anthropic's credits", [], new RequestError(-32603, "No.", { errorKind: "billing_error" }), CREDITS],
  ["OpenAI's credits", [], new RequestError(-32003, "Quota exceeded. Check your plan and billing details."), CREDITS],
])("the cause of a failed prompt: %s", (_, pools, error, cause) => {
  expect(quotaWith(pools).causeOf(error, error.message)).toEqual(cause);
});

test("reports the use of limits within the bounds of the spec", () => {
  const onChange = vi.fn();
  quotaWith([plan({ window: "P30D", usedPercent: 34.9 }, { label: "x".repeat(500), usedPercent: -1, resetsAt: 5 }), null], onChange);
  quotaWith("nothing", onChange);
  const long = { name: expect.stringMatching(/^.{100}$/), usedPercent: 0 };
  expect(onChange.mock.calls).toEqual([[[{ name: "30-day limit", usedPercent: 34 }, long]]]);
});

test("a turn that the agent has started fails if it ends at a limit", () => {
  const complete = { kind: "complete", stopReason: "end_turn" } as const;
  expect(quotaWith([plan(hours)]).ofOwnTurn(complete)).toMatchObject({ kind: "failed", pause: { resetsAt: SOON } });
  expect(quotaWith([opus]).ofOwnTurn(complete)).toBe(complete);
});
