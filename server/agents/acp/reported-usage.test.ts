import { expect, test } from "vitest";
import { addReported } from "../runtime/token-counts.ts";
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
