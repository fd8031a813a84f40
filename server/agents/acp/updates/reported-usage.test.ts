import { expect, test } from "vitest";
import { addReported, MAX_MODEL_LENGTH, MAX_MODELS } from "../../runtime/token-counts.ts";
import { reportedUsage } from "./reported-usage.ts";

/** Responses in the form of the agents that people use, and the gateway's count. */
test.each([
  [
    "Claude: cached tokens apart, and the requests of subagents only by model",
    {
      usage: { inputTokens: 12, outputTokens: 300, cachedReadTokens: 90_000, cachedWriteTokens: 4_000, totalTokens: 94_312 },
      _meta: {
        quota: {
          token_count: { totalTokens: 94_312, inputTokens: 12, cachedInputTokens: 90_000, cachedWriteTokens: 4_000, outputTokens: 300 },
          model_usage: [
            {
              model: "claude-opus-5",
              token_count: { totalTokens: 94_312, inputTokens: 12, cachedInputTokens: 90_000, cachedWriteTokens: 4_000, outputTokens: 300 },
            },
            {
              model: "claude-haiku-5",
              token_count: { totalTokens: 520, inputTokens: 500, cachedInputTokens: 0, cachedWriteTokens: 0, outputTokens: 20 },
            },
          ],
        },
      },
    },
    {
      inputTokens: 94_012,
      outputTokens: 300,
      cachedInputTokens: 90_000,
      cacheWriteTokens: 4_000,
      models: [
        { model: "claude-opus-5", inputTokens: 94_012, outputTokens: 300, cachedInputTokens: 90_000, cacheWriteTokens: 4_000 },
        { model: "claude-haiku-5", inputTokens: 500, outputTokens: 20, cachedInputTokens: 0 },
      ],
    },
  ],
  [
    "Codex: the output contains the reasoning",
    {
      usage: { totalTokens: 1_500, inputTokens: 200, cachedReadTokens: 1_000, cachedWriteTokens: 0, outputTokens: 300, thoughtTokens: 250 },
      _meta: {
        quota: {
          model_usage: [
            {
              model: "gpt-6-codex",
              token_count: { totalTokens: 1_500, inputTokens: 200, cachedInputTokens: 1_000, cacheWriteInputTokens: 0, outputTokens: 300 },
            },
          ],
        },
      },
    },
    {
      inputTokens: 1_200,
      outputTokens: 300,
      cachedInputTokens: 1_000,
      models: [{ model: "gpt-6-codex", inputTokens: 1_200, outputTokens: 300, cachedInputTokens: 1_000 }],
    },
  ],
  [
    "Gemini CLI: the input contains the cached tokens, the output no reasoning, and by model there is neither",
    {
      usage: { inputTokens: 1_000, outputTokens: 100, cachedReadTokens: 600, thoughtTokens: 50, totalTokens: 1_100 },
      _meta: {
        quota: {
          token_count: { input_tokens: 1_000, output_tokens: 100 },
          model_usage: [
            { model: "gemini-4-pro", token_count: { input_tokens: 750, output_tokens: 80 } },
            { model: "gemini-4-flash", token_count: { input_tokens: 250, output_tokens: 20 } },
          ],
        },
      },
    },
    {
      inputTokens: 1_000,
      outputTokens: 150,
      cachedInputTokens: 600,
      models: [
        { model: "gemini-4-pro", inputTokens: 750, outputTokens: 120, cachedInputTokens: 450 },
        { model: "gemini-4-flash", inputTokens: 250, outputTokens: 30, cachedInputTokens: 150 },
      ],
    },
  ],
  [
    "an older Gemini CLI: `_meta.quota` alone",
    { _meta: { quota: { token_count: { input_tokens: 70, output_tokens: 7 }, model_usage: [] } } },
    { inputTokens: 70, outputTokens: 7 },
  ],
  ["input and output alone", { usage: { inputTokens: 70, outputTokens: 7 } }, { inputTokens: 70, outputTokens: 7 }],
  [
    "reasoning that only the sum contains",
    { usage: { inputTokens: 7, outputTokens: 2, thoughtTokens: 1, totalTokens: 10 } },
    { inputTokens: 7, outputTokens: 3 },
  ],
])("%s", (_, response, expected) => {
  expect(reportedUsage(response)).toEqual(expected);
});

test.each([
  [{}],
  [{ usage: null }],
  [{ usage: { inputTokens: -1, outputTokens: 1 } }],
  [{ usage: [], _meta: { quota: "much" } }],
  [{ _meta: { quota: { model_usage: [{ model: "m", token_count: { input_tokens: 1, output_tokens: 1 } }] } } }],
])("%j reports nothing", (response) => {
  expect(reportedUsage(response)).toBeUndefined();
});

test("prompts of one turn add up, by model too", () => {
  const usage = (model: string, cachedInputTokens?: number) => ({
    inputTokens: 10,
    outputTokens: 1,
    models: [{ model, inputTokens: 10, outputTokens: 1, ...(cachedInputTokens === undefined ? {} : { cachedInputTokens }) }],
  });
  const all = [usage("a"), usage("b", 4), usage("a", 5)].reduce<ReturnType<typeof addReported> | null>(addReported, null);
  expect(all).toEqual({
    inputTokens: 30,
    outputTokens: 3,
    models: [
      { model: "a", inputTokens: 20, outputTokens: 2, cachedInputTokens: 5 },
      { model: "b", inputTokens: 10, outputTokens: 1, cachedInputTokens: 4 },
    ],
  });
});

const USED = { inputTokens: 10, outputTokens: 2 };

test.each([
  [
    { cachedReadTokens: 5, cachedWriteTokens: 3 },
    { inputTokens: 18, cachedInputTokens: 5, cacheWriteTokens: 3 },
  ],
  [
    { cacheWriteInputTokens: 3, totalTokens: 15 },
    { inputTokens: 13, cacheWriteTokens: 3 },
  ],
  [
    { cachedReadTokens: 5, cachedWriteTokens: 3, totalTokens: 19 },
    { cachedInputTokens: 5, cacheWriteTokens: 3 },
  ],
  [
    { cachedReadTokens: 50, cachedWriteTokens: 30, totalTokens: 12 },
    { cachedInputTokens: 10, cacheWriteTokens: 10 },
  ],
  [{ thoughtTokens: 1 }, {}],
  [{ thoughtTokens: 1, totalTokens: 14 }, {}],
  [{ thoughtTokens: Number.MAX_SAFE_INTEGER }, {}],
  [
    { thoughtTokens: 1, cachedReadTokens: 5, totalTokens: 13 },
    { outputTokens: 3, cachedInputTokens: 5 },
  ],
  [
    { thoughtTokens: 1, cachedReadTokens: 5, totalTokens: 18 },
    { inputTokens: 15, outputTokens: 3, cachedInputTokens: 5 },
  ],
])("10 tokens of input and 2 of output with %j count as %j", (more, expected) => {
  expect(reportedUsage({ usage: { ...USED, ...more } })).toEqual({ ...USED, ...expected });
});

test("a report needs both input and output, and other agents' quotas do not add the reasoning again", () => {
  expect(reportedUsage({ usage: { inputTokens: 1 } })).toBeUndefined();
  expect(reportedUsage({ usage: { ...USED, thoughtTokens: 1 }, _meta: { quota: { token_count: USED } } })).toEqual(USED);
});

const modelsIn = (usage: object, ...rows: object[]) => reportedUsage({ usage, _meta: { quota: { model_usage: rows } } })?.models;

test("models without a name or without counts are passed over, and their number and names are limited", () => {
  const rows = Array.from({ length: MAX_MODELS + 1 }, (_, index) => ({ model: `${index}`.padEnd(999, "m"), token_count: USED }));
  const models = modelsIn(USED, { token_count: USED }, { model: "uncounted" }, ...rows);
  expect(models?.map(({ model }) => Number.parseInt(model, 10))).toEqual(Array.from({ length: MAX_MODELS }, (_, index) => index));
  expect(models?.[0]?.model).toHaveLength(MAX_MODEL_LENGTH);
});

test.each([
  ["keeps its own output if the total is less", USED, [4, 9], { outputTokens: 9 }],
  ["gets its share of the cache, rounded down", { ...USED, cachedReadTokens: 7, totalTokens: 12 }, [4, 2], { cachedInputTokens: 2 }],
  ["gets no more than the whole cache", { ...USED, cachedReadTokens: 7, totalTokens: 12 }, [40, 2], { cachedInputTokens: 7 }],
  ["gets no share of nothing", { inputTokens: 0, outputTokens: 2, cachedReadTokens: 0 }, [4, 0], { cachedInputTokens: 0 }],
] as const)("a model of the Gemini CLI %s", (_name, usage, [inputTokens, outputTokens], expected) => {
  const row = { model: "m", token_count: { input_tokens: inputTokens, output_tokens: outputTokens } };
  expect(modelsIn(usage, row)).toEqual([{ model: "m", inputTokens, outputTokens, ...expected }]);
});
