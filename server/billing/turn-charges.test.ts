import { expect, test } from "vitest";
import { testLog } from "../core/observability/testing/test-log.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import { toMicros, turnCost } from "./credits.ts";
import { TurnCharges } from "./turn-charges.ts";

const PRICING = { reserve: "5", turn: "1", outputTokens: "1" };
const TURN = { turnId: "t", userId: "ada" };

/** Charges of a session whose tenant has so many credits. */
function chargesWith(credits: string) {
  const reserved: number[] = [];
  const refused: string[] = [];
  const released: string[] = [];
  const charges = new TurnCharges({
    credits: {
      step: toMicros(PRICING.reserve),
      reserve: async (_turn, total) => {
        if (total > toMicros(credits)) throw new GatewayError("INSUFFICIENT_CREDITS", "Nothing left.");
        reserved.push(total / 1e6);
        return { amount: total, isCharged: true };
      },
      cost: (usage) => turnCost(PRICING, usage),
      release: async (turnId) => void released.push(turnId),
    },
    onUnfunded: (turnId, { code }) => refused.push(`${turnId} ${code}`),
    log: testLog(({ msg }) => expect.fail(msg)),
  });
  /** Reports that the turn has used so many credits, one of them for the turn itself. */
  const use = async (spent: number) => {
    const event = charges.charged({ type: "usage.updated", turnId: "t", inputTokens: 0, outputTokens: Math.round((spent - 1) * 1000) });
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
  return { charges, reserved, refused, released, use, end };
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

test("the last event has the cost: of the turn, or of what it used until its credits ran out", async () => {
  const { charges, use, end } = chargesWith("5");
  await charges.reserve(TURN);
  charges.prompted("t", false);
  expect(end()).toMatchObject({ usage: { credits: "5" } });
  expect(end()).not.toHaveProperty("usage.credits");
  for (const [code, credits] of [
    ["INSUFFICIENT_CREDITS", "3"],
    ["AGENT_FAILED", undefined],
  ] as const) {
    await charges.reserve(TURN);
    charges.prompted("t", false);
    await use(3);
    const error = charges.charged({ type: "turn_error", turnId: "t", code, message: "", retryable: false });
    expect("usage" in error ? error.usage?.credits : undefined).toBe(credits);
  }
});

test("a turn that never reached the agent is free, and one that the agent started without a report", async () => {
  const { charges, end, released } = chargesWith("5");
  await charges.reserve(TURN);
  expect(end()).toMatchObject({ usage: { credits: "0" } });
  await charges.reserve(TURN);
  charges.prompted("t", true);
  expect(end()).toMatchObject({ usage: { credits: "0" } });
  charges.release("t");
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
