import * as fc from "fast-check";
import { expect, test } from "vitest";
import { fromScaled } from "../../../core/util/money.ts";
import { decimalAmount, UsageMeter } from "./usage-meter.ts";

const usd = (amount: number) => ({ amount, currency: "USD" });

test("until the agent tells a turn's own numbers, what is in its context counts as its input", () => {
  const meter = new UsageMeter();
  const context = { used: 1200, size: 200_000 };
  meter.beginTurn();
  expect(meter.context({ used: 1200, size: 200_000 })).toEqual({ type: "usage.updated", inputTokens: 1200, outputTokens: 0, context });
  expect(meter.prompt({ usage: { inputTokens: 3000, outputTokens: 40, totalTokens: 3040 } })).toEqual({
    type: "usage.updated",
    inputTokens: 3000,
    outputTokens: 40,
    context,
  });
});

test("the prompts of a guided turn add up", () => {
  const meter = new UsageMeter(() => "prompt");
  meter.beginTurn();
  meter.prompt({ usage: { inputTokens: 100, outputTokens: 10 } });
  expect(meter.prompt({ usage: { inputTokens: 200, outputTokens: 20 } })).toMatchObject({ inputTokens: 300, outputTokens: 30 });
});

test("each request after a tool reads the context again, mostly from the cache", () => {
  const meter = new UsageMeter();
  meter.beginTurn();
  meter.context({ used: 1000 });
  expect(meter.context({ used: 1100 })).toEqual({ type: "usage.updated", inputTokens: 1100, outputTokens: 0 });
  meter.toolEnded();
  meter.toolEnded();
  expect(meter.context({ used: 1100 })).toBeUndefined();
  expect(meter.context({ used: 1500 })).toMatchObject({ inputTokens: 2600, cachedInputTokens: 1100 });
  expect(meter.context({ used: 1600 })).toMatchObject({ inputTokens: 2700, cachedInputTokens: 1100 });
  meter.beginTurn();
  expect(meter.context({ used: 1700 })).toEqual({ type: "usage.updated", inputTokens: 1700, outputTokens: 0 });
});

test("a request without a reported context counts with the next one, however many tools it calls", () => {
  const meter = new UsageMeter();
  meter.beginTurn();
  for (const calls of [2, 1, 0]) {
    meter.modelAnswered();
    for (let call = 0; call < calls; call++) meter.toolEnded();
  }
  expect(meter.context({ used: 1000 })).toMatchObject({ inputTokens: 3000, cachedInputTokens: 2000 });
});

test("the tokens of single requests add up, and replace the estimate", () => {
  const meter = new UsageMeter();
  const usage = { inputTokens: 1000, outputTokens: 50, totalTokens: 1050, cachedReadTokens: 600 };
  meter.beginTurn();
  expect(meter.request({})).toBeUndefined();
  meter.request({ usage });
  meter.context({ used: 7 });
  expect(meter.request({ usage })).toMatchObject({ inputTokens: 2000, outputTokens: 100, cachedInputTokens: 1200 });
});

test("the cost of a turn is what the session's cost rose by, without the noise of binary fractions", () => {
  const meter = new UsageMeter();
  meter.beginTurn();
  expect(meter.context({ used: 1, cost: usd(0.1) })).toMatchObject({ cost: { amount: "0.1", currency: "USD" } });
  meter.beginTurn();
  expect(meter.context({ used: 1, cost: usd(0.1 + 0.2) })).toMatchObject({ cost: { amount: "0.2", currency: "USD" } });
});

test("what a session cost in an earlier life does not count again", () => {
  const meter = new UsageMeter();
  meter.replay({ sessionUpdate: "usage_update", used: 1, size: 2, cost: usd(4) });
  meter.replay({ sessionUpdate: "plan", cost: usd(100) });
  meter.beginTurn();
  expect(meter.context({ used: 1, cost: usd(4.5) })).toMatchObject({ cost: { amount: "0.5", currency: "USD" } });
});

test("a cost told earlier in the turn stays when the prompt is answered", () => {
  const meter = new UsageMeter();
  meter.beginTurn();
  meter.context({ used: 1, cost: usd(2) });
  expect(meter.prompt({ usage: { inputTokens: 1, outputTokens: 1 } })).toMatchObject({ cost: { amount: "2", currency: "USD" } });
});

test.each([
  ["another currency", { amount: 5, currency: "EUR" }, { amount: "5", currency: "EUR" }],
  ["less than before", { amount: 1, currency: "USD" }, { amount: "1", currency: "USD" }],
])("an agent that counts from zero, in %s, is taken by its word", (_, cost, expected) => {
  const meter = new UsageMeter();
  meter.beginTurn();
  meter.context({ used: 1, cost: usd(3) });
  meter.beginTurn();
  expect(meter.context({ used: 1, cost })).toMatchObject({ cost: expected });
});

test("what changes nothing is not told again, until the next turn", () => {
  const meter = new UsageMeter();
  meter.beginTurn();
  expect(meter.context({ used: 7 })).toBeDefined();
  expect(meter.context({ used: 7 })).toBeUndefined();
  meter.beginTurn();
  expect(meter.context({ used: 7 })).toBeDefined();
});

test.each([[null], [undefined], [{}], [{ inputTokens: -1, outputTokens: 1 }], [{ inputTokens: 1.5, outputTokens: 1 }], ["many"], [[]]])(
  "the usage %j of an answer is passed over",
  (usage) => {
    const meter = new UsageMeter();
    meter.beginTurn();
    expect(meter.prompt({ usage })).toBeUndefined();
  },
);

test.each([
  [0, "0"],
  [1, "1"],
  [0.1 + 0.2, "0.3"],
  [1e-7, "0.0000001"],
  [1.5e-12, "0.000000000001"],
  [1e-13, "0"],
  [123456789.123456, "123456789.123456"],
  [999999999999, "999999999999"],
  [1e12, undefined],
  [-1, undefined],
  [Number.NaN, undefined],
  [Number.POSITIVE_INFINITY, undefined],
  ["1", undefined],
])("the amount %d is %s", (amount, decimal) => {
  expect(decimalAmount(amount)).toBe(decimal);
});

test("a sum of whole millionths comes out exactly, and always as the spec writes decimals", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 10 ** 12 }), (millionths) => {
      expect(decimalAmount(millionths / 1e6)).toBe(fromScaled(BigInt(millionths), 6));
    }),
  );
  await fc.assert(
    fc.property(fc.double({ min: 0, max: 1e11, noNaN: true }), (amount) => {
      expect(decimalAmount(amount)).toMatch(/^\d{1,18}(\.\d{1,18})?$/);
    }),
  );
});

test("the estimate adds up all requests of a turn, and the next turn begins with nothing but the size of the context", () => {
  const meter = new UsageMeter();
  meter.beginTurn();
  for (const used of [100, 200]) {
    meter.context({ used, size: 1000 });
    meter.toolEnded();
  }
  expect(meter.context({ used: 400, size: 1 })).toMatchObject({ inputTokens: 700, cachedInputTokens: 300 });
  meter.subagentRequest({ tokens: 5 });
  meter.prompt({ usage: { inputTokens: 9, outputTokens: 9 } });
  meter.beginTurn();
  const empty = { type: "usage.updated", inputTokens: 0, outputTokens: 0, context: { used: 400, size: 1 } };
  expect(meter.context({ size: 1000 })).toEqual(empty);
  expect(meter.context({ used: 7, size: 0 })).toEqual({ ...empty, inputTokens: 7 });
});

test("requests of sub-agents add to the turn, and to its first model", () => {
  const meter = new UsageMeter();
  meter.beginTurn();
  meter.context({ used: 1000 });
  meter.subagentRequest({ tokens: 100, cachedTokens: 30 });
  meter.subagentRequest({ tokens: 10 });
  meter.subagentRequest({ cachedTokens: 9 });
  const added = { inputTokens: 1112, outputTokens: 0, cachedInputTokens: 32 };
  expect(meter.subagentRequest({ tokens: 2, cachedTokens: 50 })).toEqual({ type: "usage.updated", ...added });
  const usage = { inputTokens: 1, outputTokens: 1 };
  const quota = { model_usage: ["first", "second"].map((model) => ({ model, token_count: usage })) };
  expect(meter.prompt({ usage, _meta: { quota } })?.models).toEqual([
    { model: "first", inputTokens: 113, outputTokens: 1, cachedInputTokens: 32 },
    { model: "second", ...usage },
  ]);
});

test.each([
  [{ amount: 1, currency: "X".repeat(16) }, true],
  [{ amount: 1, currency: "X".repeat(17) }, false],
  [{ amount: 1, currency: "" }, false],
  [{ amount: 1, currency: 840 }, false],
  [usd(-1), false],
  [null, false],
])("the cost %j counts: %s", (cost, counts) => {
  const meter = new UsageMeter();
  meter.beginTurn();
  expect(meter.context({ used: 1, cost })?.cost !== undefined).toBe(counts);
});

test.each([
  [1, { stopReason: "end_turn" }, "2"],
  [0, { stopReason: "end_turn", usage: { inputTokens: 1, outputTokens: 0 } }, "2"],
  [1, { stopReason: "end_turn", usage: { inputTokens: 0, outputTokens: 1 } }, "0"],
  [0, { stopReason: "end_turn" }, "0"],
  [1, { stopReason: "cancelled" }, "0"],
])("a repeated total is the price of a turn only if the agent has worked: a context of %i and %j cost %s", (used, response, amount) => {
  const meter = new UsageMeter();
  meter.cost.continueFrom({ amount: "2", currency: "USD", initial: "0", isOneTurn: true });
  meter.beginTurn();
  const reported = meter.context({ used, cost: usd(2) });
  expect((meter.prompt(response) ?? reported)?.cost).toEqual({ amount, currency: "USD" });
});
