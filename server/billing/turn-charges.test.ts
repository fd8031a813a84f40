import { expect, test } from "vitest";
import type { AgentPricing, TurnUsage } from "../../generated/gateway/types.ts";
import { testLog } from "../core/observability/testing/test-log.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import { stub } from "../core/request/testing/access-checks.ts";
import { toMicros, turnCost } from "./credits.ts";
import { TurnCharges, type TurnCredits } from "./turn-charges.ts";

const PRICING = { reserve: "5", turn: "1", inputTokens: "1", outputTokens: "1" };
const TURN = { turnId: "t", userId: "ada" };

/** Charges of a session whose tenant has so many credits. */
function chargesWith(credits: string, pricing: AgentPricing = PRICING) {
  /** Each attempt to reserve: the user, the total, and what the balance has to cover. */
  const asked: string[] = [];
  const reserved: number[] = [];
  const refused: string[] = [];
  const released: string[] = [];
  const ledger: TurnCredits = {
    step: toMicros(pricing.reserve),
    reserve: async ({ userId }, total, least = total) => {
      asked.push(`${userId} ${total / 1e6} ${least / 1e6}`);
      if (least > toMicros(credits)) throw new GatewayError("INSUFFICIENT_CREDITS", "Nothing left.");
      reserved.push(total / 1e6);
      return { amount: total, isCharged: true };
    },
    cost: (usage) => turnCost(pricing, usage),
    release: async (turnId) => void released.push(turnId),
  };
  const charges = new TurnCharges({
    credits: async () => ledger,
    onUnfunded: (turnId, { code }) => refused.push(`${turnId} ${code}`),
    logger: testLog(({ msg }) => expect.fail(msg)),
  });
  /** Reports that the turn has used so many credits, one of them for the turn itself. */
  const report = (spent: number, more: Pick<TurnUsage, "meteredByProxy"> = {}) =>
    charges.charged({ type: "usage.updated", turnId: "t", inputTokens: 0, outputTokens: Math.round((spent - 1) * 1000), ...more });
  /** Reports, and waits for the reservations that follow. */
  const use = async (...usage: Parameters<typeof report>) => {
    const event = report(...usage);
    await new Promise(setImmediate);
    return event;
  };
  const end = () =>
    charges.charged({
      type: "turn_complete",
      turnId: "t",
      finalText: "",
      stopReason: "end_turn",
      usage: { inputTokens: 0, outputTokens: 0 },
    });
  return { charges, ledger, asked, report, reserved, refused, released, use, end };
}

test("a turn reserves more once it has used 80 %, or when the next request may exceed what is reserved", async () => {
  const { charges, reserved, refused, use } = chargesWith("100");
  await charges.reserve(TURN);
  expect(await use(1)).toMatchObject({ creditsReserved: "5", creditsSpent: "1" });
  await use(2);
  await use(3);
  await use(4);
  expect(reserved).toEqual([5]);
  await use(4.001);
  expect(reserved).toEqual([5, 10]);
  await use(9);
  expect(reserved).toEqual([5, 10, 15]);
  // The largest request has cost 5, so another one needs more than 15.
  await use(10.1);
  expect(reserved).toEqual([5, 10, 15, 20]);
  expect(refused).toEqual([]);
});

test("a turn uses the last credits, and then ends once", async () => {
  const { charges, reserved, refused, use } = chargesWith("7");
  await charges.reserve(TURN);
  await use(2);
  await use(4.5);
  expect(reserved).toEqual([5, 7]);
  await use(6);
  await use(7);
  expect(refused).toEqual(["t INSUFFICIENT_CREDITS"]);
});

test("the last event has the cost: of the turn, or of what it used until it failed", async () => {
  const { charges, use, end } = chargesWith("5");
  await charges.reserve(TURN);
  charges.prompted("t", false);
  expect(end()).toMatchObject({ usage: { credits: "5" } });
  expect(end()).not.toHaveProperty("usage.credits");
  for (const [code, credits] of [
    ["INSUFFICIENT_CREDITS", "3"],
    ["AGENT_FAILED", "3"],
    ["SHUTTING_DOWN", "3"],
  ] as const) {
    await charges.reserve(TURN);
    charges.prompted("t", false);
    await use(3);
    const error = charges.charged({ type: "turn_error", turnId: "t", code, message: "", retryable: false });
    expect("usage" in error ? error.usage?.credits : undefined).toBe(credits);
    expect(charges.has("t")).toBe(false);
  }
});

test("a turn that never reached the agent is free, and one that the agent started without a report", async () => {
  const { charges, end, released } = chargesWith("5");
  await charges.reserve(TURN);
  expect(end()).toMatchObject({ usage: { credits: "0" } });
  await charges.reserve(TURN);
  charges.prompted("t", true);
  expect(end()).toMatchObject({ usage: { credits: "0" } });
  await charges.reserve(TURN);
  expect(charges.has("t")).toBe(true);
  charges.release("t");
  expect(charges.has("t")).toBe(false);
  expect(released).toEqual(["t"]);
});

test("a turn that another gateway has begun needs no more credits than it would have needed there", async () => {
  const { charges, reserved, refused, use } = chargesWith("14");
  await charges.resume(TURN, { inputTokens: 0, outputTokens: 9000 });
  await new Promise(setImmediate);
  expect(reserved).toEqual([5, 12.5]);
  await use(10.5);
  expect(refused).toEqual([]);
});

test("a failed turn is charged if the key proxy has counted a part of its tokens", async () => {
  const { charges } = chargesWith("100");
  await charges.reserve(TURN);
  charges.charged({ type: "usage.updated", turnId: "t", inputTokens: 0, outputTokens: 1000, meteredByProxy: false });
  const end = charges.charged({ type: "turn_error", turnId: "t", code: "AGENT_FAILED", message: "It exited.", retryable: false });
  expect(end).toMatchObject({ usage: { credits: "2" } });
});

test("a failed turn without tokens is free, unless its agent reports nothing and has called a tool", async () => {
  const { charges, report } = chargesWith("100");
  await charges.reserve(TURN);
  report(1);
  expect(charges.charged(FAILED)).toEqual(FAILED);
  await charges.reserve(TURN);
  charges.prompted("t", false);
  charges.charged(stub({ type: "tool_call", turnId: "t" }));
  expect(charges.charged(FAILED)).toMatchObject({ usage: { ...NO_TOKENS, credits: "5" } });
});

const NO_TOKENS = { inputTokens: 0, outputTokens: 0 };
const FAILED = { type: "turn_error", turnId: "t", code: "BUDGET_EXCEEDED", message: "Spent.", retryable: false } as const;
const request = (inputTokens: number, outputTokens: number) => ({ model: "m", inputTokens, outputTokens });
const need = (total: number, least: number, isOnly = true) => ({ total: total * 1e6, least: least * 1e6, isOnly });

test.each([
  ["5", ["kim 5 5", "kim 25 25"], "25"],
  ["0", ["kim 0 0", "kim 24 24"], "24"],
])("with steps of %s, a turn reserves what it lacks at once, for the member to whom it is charged", async (reserve, expected, total) => {
  const { charges, asked, use } = chargesWith("100", { ...PRICING, reserve });
  await charges.reserve({ ...TURN, chargedTo: "kim" });
  await use(12);
  expect(asked).toEqual(expected);
  expect(await use(12)).toMatchObject({ creditsReserved: total, creditsSpent: "12" });
});

test("usage that is reported during a reservation is reserved after it, unless the turn has ended", async () => {
  const { charges, reserved, report, end } = chargesWith("100");
  await charges.reserve(TURN);
  report(4.5);
  report(9);
  await charges.whenFunded("t");
  expect(reserved).toEqual([5, 10, 15]);
  report(13);
  report(30);
  end();
  await new Promise(setImmediate);
  expect(reserved).toEqual([5, 10, 15, 20]);
});

test.each([
  [true, [5]],
  [false, [5, 10]],
])("a report reserves more only if the key proxy does not do so (metered by it: %s)", async (meteredByProxy, expected) => {
  const { charges, reserved, use } = chargesWith("100");
  await charges.reserve(TURN);
  await use(4.5, { meteredByProxy });
  expect(reserved).toEqual(expected);
});

test("an announced request reserves its longest answer, and needs its input or as much as the largest request so far", async () => {
  const { charges, asked, refused, use } = chargesWith("12");
  await charges.reserve(TURN);
  await charges.whenFunded("t", request(3000, 1000));
  expect(asked.splice(0)).toEqual(["ada 5 5"]);
  await charges.whenFunded("t", request(2000, 3000));
  expect(asked.splice(0)).toEqual(["ada 6 3"]);
  expect(await use(5)).toMatchObject({ creditsReserved: "6" });
  await charges.whenFunded("t", request(1000, 1000));
  await charges.whenFunded("t", request(7000, 9000));
  expect([asked.splice(0), refused]).toEqual([["ada 10 10", "ada 21 12"], []]);
  for (let attempt = 0; attempt < 2; attempt++) await charges.whenFunded("t", request(8000, 9000));
  expect([asked, refused]).toEqual([["ada 22 13"], ["t INSUFFICIENT_CREDITS"]]);
});

test.each([
  ["a further step", "12", need(7, 6), 12, "12"],
  ["its longest answer", "11", need(7, 6), 7, "7"],
  ["its input", "6", need(7, 6), 6, "7"],
  ["less than is reserved", "5", need(2, 1), 2, "5.000001"],
])("a request of the key proxy is covered with %s", async (_name, credits, needed, covered, creditsReserved) => {
  const { charges, refused, report } = chargesWith(credits);
  await charges.reserve(TURN);
  expect(await charges.cover("t", needed)).toBe(covered * 1e6);
  expect(report(1, { meteredByProxy: true })).toMatchObject({ creditsReserved });
  expect(refused).toEqual([]);
});

test("a request of the key proxy that is not covered ends the turn once, unless another request may return credits", async () => {
  const { charges, refused } = chargesWith("5");
  await charges.reserve(TURN);
  expect([await charges.cover("t", need(7, 6, false)), refused]).toEqual([0, []]);
  expect(await charges.cover("t", need(7, 6))).toBe(0);
  expect(await charges.cover("t", need(2, 1))).toBe(0);
  expect(refused).toEqual(["t INSUFFICIENT_CREDITS"]);
});

test("a turn that has ended is not ended again for a lack of credits, and nothing covers its requests", async () => {
  const { charges, refused, report, end } = chargesWith("5");
  await charges.reserve(TURN);
  report(9);
  const pending = [charges.whenFunded("t"), charges.cover("t", need(7, 6))];
  end();
  await Promise.all(pending);
  expect(refused).toEqual([]);
  expect(await charges.cover("t", need(1, 1))).toBe(0);
});

test("a ledger that fails does not end a turn", async () => {
  const { ledger } = chargesWith("100");
  const warnings: string[] = [];
  const onUnfunded = () => warnings.push("unfunded");
  const charges = new TurnCharges({ credits: async () => ledger, onUnfunded, logger: testLog(({ msg }) => warnings.push(msg)) });
  await charges.reserve(TURN);
  const fail = () => Promise.reject(new Error("The disk is full."));
  Object.assign(ledger, { reserve: fail, release: fail });
  await charges.whenFunded("t", request(9000, 0));
  await expect(charges.cover("t", need(7, 6))).rejects.toThrow("The disk is full.");
  charges.release("t");
  await new Promise(setImmediate);
  expect(warnings).toEqual(["reserving more credits for a turn failed", "releasing the credits of a turn failed"]);
});

test("turns of an agent without a price are not limited, and their events have no cost", async () => {
  const { charges, ledger, report, end } = chargesWith("0");
  ledger.reserve = async () => null;
  await charges.resume(TURN, NO_TOKENS);
  expect(charges.has("t")).toBe(true);
  await charges.whenFunded("t", request(9000, 0));
  expect(await charges.cover("t", need(7, 6))).toBe(Number.MAX_SAFE_INTEGER);
  expect(report(1)).toEqual({ type: "usage.updated", turnId: "t", ...NO_TOKENS });
  expect(end()).toHaveProperty("usage", NO_TOKENS);
  expect(charges.has("t")).toBe(false);
  expect(await charges.priced("t", NO_TOKENS)).toEqual(NO_TOKENS);
});

test("a turn keeps the price at which it was accepted", async () => {
  const ledgers = [chargesWith("100").ledger, chargesWith("100", { reserve: "0", turn: "9" }).ledger];
  const charges = new TurnCharges(stub({ credits: async () => ledgers.shift() }));
  for (const turnId of ["first", "second"]) await charges.reserve({ turnId, userId: "ada" });
  const used = ["first", "second"].map((turnId) => charges.charged({ type: "usage.updated", turnId, ...NO_TOKENS }));
  expect(used).toMatchObject([{ creditsSpent: "1" }, { creditsSpent: "9" }]);
});

test("the usage of a turn that ended with another gateway gets its cost, also by model", async () => {
  const { charges, ledger, asked } = chargesWith("0");
  ledger.isCharged = async (turnId) => turnId === "charged";
  const usage = { inputTokens: 1000, outputTokens: 2000, models: [request(1000, 0), request(0, 2000)] };
  for (const [turnId, field] of [
    ["charged", "credits"],
    ["early", "unchargedCredits"],
  ] as const) {
    const models = usage.models.map((model, index) => ({ ...model, [field]: String(index + 1) }));
    expect(await charges.priced(turnId, usage)).toEqual({ ...usage, models, [field]: "4" });
  }
  expect(asked).toEqual([]);
});

test("reported usage is charged, whoever has started the turn, and also if it is stopped", async () => {
  const { charges, use, end } = chargesWith("100");
  await charges.reserve(TURN);
  charges.prompted("t", true);
  await use(2);
  const stopped = charges.charged(stub({ type: "turn_stopped", turnId: "t", usage: NO_TOKENS }));
  expect([stopped, charges.has("t")]).toMatchObject([{ usage: { credits: "2" } }, false]);
  await charges.resume(TURN, { inputTokens: 0, outputTokens: 2000 });
  expect(end()).toMatchObject({ usage: { credits: "3" } });
});

test("a turn that has reported nothing to a former gateway has no usage when its credits run out", async () => {
  const { charges, reserved } = chargesWith("100");
  await charges.resume(TURN, null);
  charges.prompted("t", false);
  expect(charges.charged(FAILED)).toEqual(FAILED);
  expect(reserved).toEqual([5]);
});
