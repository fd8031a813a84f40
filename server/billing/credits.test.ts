import * as fc from "fast-check";
import { expect, test } from "vitest";
import { costsCredits, fromMicros, requestCost, toMicros, turnCost } from "./credits.ts";

test.each([
  ["0", 0],
  ["0.000001", 1],
  ["0.0000009", 0],
  ["1", 1_000_000],
  ["12.5", 12_500_000],
])("%s credits are %i millionths", (credits, micros) => {
  expect(toMicros(credits)).toBe(micros);
});

test.each<[string, Parameters<typeof turnCost>[0], number, number, number]>([
  ["nothing that has no price costs anything", { reserve: "5" }, 1000, 1000, 0],
  ["a turn costs its price without any tokens", { reserve: "5", turn: "2" }, 0, 0, 2_000_000],
  ["tokens cost by the thousand", { reserve: "5", inputTokens: "3", outputTokens: "15" }, 1000, 2000, 33_000_000],
  ["a part of a thousand costs a part", { reserve: "5", inputTokens: "1" }, 1, 0, 1000],
  ["a fraction of a millionth is rounded up", { reserve: "5", inputTokens: "0.000001" }, 1, 0, 1],
  ["each of both is rounded up", { reserve: "5", inputTokens: "0.000001", outputTokens: "0.000001" }, 1001, 1, 3],
  ["what is whole is not rounded", { reserve: "5", outputTokens: "0.000001" }, 0, 3000, 3],
  ["all of it adds up", { reserve: "5", turn: "0.5", inputTokens: "1", outputTokens: "2" }, 10, 10, 530_000],
  // 10^17 + 10^8 and a bit: as a double the product would lose the bit.
  ["large sums are exact", { reserve: "5", inputTokens: "100.000001" }, 1_000_000_001, 0, 100_000_001_100_001],
])("%s", (_name, pricing, inputTokens, outputTokens, cost) => {
  expect(turnCost(pricing, { inputTokens, outputTokens }).total).toBe(cost);
});

test("a turn never costs less than its exact price, nor two millionths more", async () => {
  const micros = fc.integer({ min: 0, max: 10 ** 8 });
  const tokens = fc.integer({ min: 0, max: 10 ** 9 });
  const credits = (amount: number) => (amount / 10 ** 6).toFixed(6);
  await fc.assert(
    fc.property(micros, micros, micros, tokens, tokens, (turn, input, output, inputTokens, outputTokens) => {
      const pricing = { reserve: "0", turn: credits(turn), inputTokens: credits(input), outputTokens: credits(output) };
      const thousandths = BigInt(turn) * 1000n + BigInt(input) * BigInt(inputTokens) + BigInt(output) * BigInt(outputTokens);
      const excess = BigInt(turnCost(pricing, { inputTokens, outputTokens }).total) * 1000n - thousandths;
      expect(excess).toBeGreaterThanOrEqual(0n);
      expect(excess).toBeLessThan(2000n);
    }),
  );
});

test("more tokens never cost less", async () => {
  const pricing = { reserve: "0", inputTokens: "0.000333", outputTokens: "0.000007" };
  const tokens = fc.integer({ min: 0, max: 10 ** 9 });
  await fc.assert(
    fc.property(tokens, tokens, tokens, (inputTokens, outputTokens, more) => {
      const cost = turnCost(pricing, { inputTokens, outputTokens }).total;
      expect(turnCost(pricing, { inputTokens: inputTokens + more, outputTokens }).total).toBeGreaterThanOrEqual(cost);
      expect(turnCost(pricing, { inputTokens, outputTokens: outputTokens + more }).total).toBeGreaterThanOrEqual(cost);
    }),
  );
});

const PRICING = {
  reserve: "7",
  turn: "1",
  inputTokens: "10",
  outputTokens: "100",
  models: { opus: { inputTokens: "50", cachedInputTokens: "5", outputTokens: "250" }, "opus-mini": { outputTokens: "1" } },
};
const tokens = { inputTokens: 1000, outputTokens: 1000 };

test.each<[string, Parameters<typeof turnCost>[0], Parameters<typeof turnCost>[1], string]>([
  [
    "cached tokens have a price of their own",
    { reserve: "1", inputTokens: "3", cachedInputTokens: "0.3" },
    { ...tokens, cachedInputTokens: 600 },
    "1.38",
  ],
  [
    "cache writes have their own price",
    { reserve: "1", inputTokens: "3", cachedInputTokens: "0", cacheWriteTokens: "4" },
    { ...tokens, cachedInputTokens: 400, cacheWriteTokens: 500 },
    "2.3",
  ],
  ["cache writes are input where they have no price", { reserve: "1", inputTokens: "3" }, { ...tokens, cacheWriteTokens: 9999 }, "3"],
  ["cached tokens are input where they have no price", { reserve: "1", inputTokens: "3" }, { ...tokens, cachedInputTokens: 600 }, "3"],
  [
    "not more tokens are cached than there are",
    { reserve: "1", inputTokens: "3", cachedInputTokens: "0" },
    { ...tokens, cachedInputTokens: 9999 },
    "0",
  ],
  [
    "tokens that were read from the cache are not written to it",
    { reserve: "1", inputTokens: "3", cachedInputTokens: "1", cacheWriteTokens: "5" },
    { ...tokens, cachedInputTokens: 400, cacheWriteTokens: 900 },
    "3.4",
  ],
  [
    "a cost is rounded up",
    { reserve: "1", cost: { USD: "1" } },
    { ...tokens, cost: { amount: "0.000000000000000001", currency: "USD" } },
    "0.000001",
  ],
  ["tokens count if no cost is reported", { ...PRICING, cost: { USD: "100" } }, tokens, "111"],
  ["tokens count if the currency has no price", PRICING, { ...tokens, cost: { amount: "5", currency: "USD" } }, "111"],
  ["a turn without a report costs what was reserved", PRICING, null, "7"],
  ["a turn without a report has a price of its own", { ...PRICING, unreported: "0.5" }, null, "0.5"],
  ["a report of nothing costs the turn", PRICING, { inputTokens: 0, outputTokens: 0 }, "1"],
  [
    "a model has the price of the longest name that it begins with",
    PRICING,
    { ...tokens, models: [{ model: "opus-mini-2", ...tokens }] },
    "2",
  ],
  ["other models have the price of the agent", PRICING, { ...tokens, models: [{ model: "sonnet", ...tokens }] }, "111"],
  [
    "models add up, and the totals don't count beside them",
    PRICING,
    {
      ...tokens,
      models: [
        { model: "opus-5", ...tokens, cachedInputTokens: 1000 },
        { model: "haiku", inputTokens: 100, outputTokens: 0 },
      ],
    },
    "257",
  ],
  [
    "a cost in a currency that has a price",
    { ...PRICING, cost: { USD: "100" } },
    { ...tokens, cost: { amount: "0.01234567", currency: "USD" } },
    "2.234567",
  ],
  [
    "a cost in another currency",
    { reserve: "1", turn: "1", cost: { USD: "100" } },
    { ...tokens, cost: { amount: "5", currency: "EUR" } },
    "1",
  ],
])("%s", (_name, pricing, usage, credits) => {
  expect(fromMicros(turnCost(pricing, usage).total)).toBe(credits);
});

test.each(["constructor", "toString", "__proto__"])("an agent can report a cost in %s", (currency) => {
  const usage = { ...tokens, cost: { amount: "5", currency } };
  expect(fromMicros(turnCost({ reserve: "1", turn: "1", cost: { USD: "100" } }, usage).total)).toBe("1");
});

test("whatever an agent reports, the cost stays within what the ledger can store", () => {
  const peak = { inputTokens: Number.MAX_SAFE_INTEGER, outputTokens: Number.MAX_SAFE_INTEGER };
  const pricing = { reserve: "1", inputTokens: "1000", outputTokens: "1000", cost: { USD: "1000" } };
  for (const usage of [
    peak,
    { ...peak, models: [{ model: "m", ...peak }] },
    { ...peak, cost: { amount: "999999999999", currency: "USD" } },
  ]) {
    expect(fromMicros(turnCost(pricing, usage).total)).toBe("1000000000");
  }
});

test.each<[Omit<Parameters<typeof turnCost>[0], "reserve">, boolean, string]>([
  [{ inputTokens: "2" }, true, "2"],
  [{ inputTokens: "0", outputTokens: "3" }, false, "3"],
  [{ models: { opus: { outputTokens: "4" } } }, true, "4"],
  [{ inputTokens: "0" }, true, "50"],
  [{}, false, "50"],
])("tokens that the key proxy has counted replace the agent's cost if they have a price: %j", (prices, meteredByProxy, credits) => {
  const usage = { ...tokens, models: [{ model: "opus", ...tokens }], cost: { amount: "5", currency: "USD" }, meteredByProxy };
  expect(fromMicros(turnCost({ reserve: "1", cost: { USD: "10" }, ...prices }, usage).total)).toBe(credits);
});

test("each model has its own cost, without the price of the turn, and within what the ledger can store", () => {
  const models = [
    { model: "opus", ...tokens },
    { model: "haiku", inputTokens: Number.MAX_SAFE_INTEGER, outputTokens: 0 },
  ];
  expect(turnCost(PRICING, { ...tokens, models }).models?.map(fromMicros)).toEqual(["300", "1000000000"]);
  expect(turnCost(PRICING, tokens)).toEqual({ total: 111_000_000 });
  expect(fromMicros(turnCost({ reserve: "1000000001" }, null).total)).toBe("1000000000");
});

test.each<[Parameters<typeof costsCredits>[0], boolean]>([
  [undefined, false],
  [{ reserve: "0" }, false],
  [{ reserve: "0.000001" }, true],
  [{ reserve: "5", unreported: "0" }, false],
  [{ reserve: "0", turn: "0", inputTokens: "0.0", cost: { USD: "0" }, models: { opus: { outputTokens: "0" } } }, false],
  [{ reserve: "0", unreported: "1" }, true],
  [{ reserve: "0", turn: "1" }, true],
  [{ reserve: "0", cost: { EUR: "0", USD: "1" } }, true],
  [{ reserve: "0", inputTokens: "1" }, true],
  [{ reserve: "0", cachedInputTokens: "1" }, true],
  [{ reserve: "0", cacheWriteTokens: "1" }, true],
  [{ reserve: "0", outputTokens: "1" }, true],
  [{ reserve: "0", models: { opus: { outputTokens: "1" } } }, true],
])("turns with the prices %j can cost credits: %s", (pricing, costs) => {
  expect(costsCredits(pricing)).toBe(costs);
});

test.each([
  ["writing to the cache costs more", "dear", "26"],
  ["writing to the cache costs less", "cheap", "24"],
  ["the model has the price of the agent", "other", "120"],
])("a request adds at most its tokens at the highest price, and not the price of the turn: %s", (_name, model, credits) => {
  const prices = { inputTokens: "2", outputTokens: "20" };
  const pricing = { ...PRICING, models: { dear: { ...prices, cacheWriteTokens: "3" }, cheap: { ...prices, cacheWriteTokens: "1" } } };
  expect(fromMicros(requestCost((usage) => turnCost(pricing, usage), { model, inputTokens: 2000, outputTokens: 1000 }))).toBe(credits);
});
