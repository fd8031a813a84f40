import { expect, test } from "vitest";
import { type ModelApi, modelCallOf } from "./model-apis.ts";
import { ResponseCounter } from "./response-counter.ts";
import { events } from "./testing/mock-provider.ts";

async function count(path: string, body: string) {
  const api = modelCallOf("POST", path, new URLSearchParams())?.api as ModelApi;
  const counter = new ResponseCounter(api, { model: "asked", inputTokens: 777, outputTokens: 4000 });
  for (const line of body.split(/(?<=\n)/)) await counter.read(line);
  return counter.end();
}

const ANTHROPIC = { input_tokens: 300, cache_read_input_tokens: 600, cache_creation_input_tokens: 100, output_tokens: 1 };
const START = { type: "message_start", message: { model: "m", usage: ANTHROPIC } };
const CHAT = { prompt_tokens: 1000, completion_tokens: 50, prompt_tokens_details: { cached_tokens: 600, cache_write_tokens: 100 } };
const RESPONSES = { input_tokens: 1000, output_tokens: 50, input_tokens_details: { cached_tokens: 600, cache_write_tokens: 100 } };
const GEMINI = { promptTokenCount: 1000, cachedContentTokenCount: 600, candidatesTokenCount: 30, thoughtsTokenCount: 20 };
const GEMINI_PARTS = [
  { modelVersion: "m", usageMetadata: { promptTokenCount: 1000 } },
  { candidates: [{ finishReason: "STOP" }], usageMetadata: GEMINI },
];
const READ = { model: "m", inputTokens: 1000, outputTokens: 50, cachedInputTokens: 600 };
const WRITTEN = { ...READ, cacheWriteTokens: 100 };

test.each([
  ["/v1/messages", JSON.stringify({ model: "m", usage: { ...ANTHROPIC, output_tokens: 50 } }), WRITTEN],
  ["/v1/messages", events(START, { type: "message_delta", usage: { input_tokens: null, output_tokens: 50 } }), WRITTEN],
  ["/chat/completions", JSON.stringify({ model: "m", usage: CHAT }, null, 2), WRITTEN],
  ["/chat/completions", events({ model: "m", usage: null }, { choices: [], usage: CHAT }, "[DONE]").replaceAll("\n", "\r\n"), WRITTEN],
  ["/responses", JSON.stringify({ model: "m", usage: RESPONSES }), WRITTEN],
  ["/responses", `event: x\n${events({ type: "response.incomplete", response: { model: "m", usage: RESPONSES } })}`, WRITTEN],
  ["/responses", events({ type: "response.failed", response: { model: "m", usage: RESPONSES } }), WRITTEN],
  ["/responses", JSON.stringify({ model: "m", error: {}, output: [{ text: "x".repeat(400) }], usage: RESPONSES }), WRITTEN],
  ["/responses", `data: {"response":\ndata: ${JSON.stringify({ model: "m", usage: RESPONSES })}}\n\n`, WRITTEN],
  [
    "/embeddings",
    '{"model":"m","usage":{"prompt_tokens":8,"total_tokens":8}}',
    { model: "m", inputTokens: 8, outputTokens: 0, cachedInputTokens: 0 },
  ],
  ["/v1beta/models/g:streamGenerateContent", events(...GEMINI_PARTS), READ],
  ["/v1beta/models/g:streamGenerateContent", JSON.stringify(GEMINI_PARTS, null, 2), READ],
])("counts the tokens of %s exactly (%#)", async (path, body, usage) => {
  expect(await count(path, body)).toEqual([usage]);
});

test("estimates what a broken stream or a silent provider has not reported", async () => {
  const delta = { type: "content_block_delta", delta: { text: "x".repeat(400) } };
  expect(await count("/v1/messages", events(START, delta, delta))).toEqual([{ ...WRITTEN, outputTokens: 200 }]);
  const estimate = [{ model: "asked", inputTokens: 777, outputTokens: 2 }];
  expect(await count("/chat/completions", events({ choices: [{ delta: { content: "12345678" } }] }))).toEqual(estimate);
  expect(await count("/chat/completions", '{"choices":[{"message":{"content":"12345678"}}]}')).toEqual(estimate);
});

const GEMINI_STREAM = "/v1beta/models/g:streamGenerateContent";
const ERROR = { error: { message: "Try again later." } };
const CREATED = { type: "response.created", response: { error: null, usage: null } };
const FAILED = { type: "response.failed", response: { ...ERROR, usage: null } };
const GEMINI_TEXT = { candidates: [{ content: { parts: [{ text: "12345678" }] } }], usageMetadata: { promptTokenCount: 1000 } };

test.each([
  ["/responses", events(CREATED, FAILED)],
  ["/responses", events(CREATED, { type: "error", code: "rate_limit_exceeded", message: "Try again later." })],
  ["/responses", JSON.stringify(FAILED.response)],
  ["/chat/completions", events({ choices: [{ delta: { role: "assistant", content: "" } }] }, ERROR)],
  ["/v1/messages", events(START, { type: "error", ...ERROR })],
  [GEMINI_STREAM, JSON.stringify([ERROR], null, 2)],
  [GEMINI_STREAM, events({ promptFeedback: { blockReason: "OTHER" } })],
])("a failure of %s before any output counts nothing (%#)", async (path, body) => {
  expect(await count(path, body)).toEqual([]);
});

test.each([
  ["/responses", events(CREATED), 777, 0],
  ["/responses", events(CREATED, { type: "response.output_text.delta", delta: "12345678" }, FAILED), 777, 2],
  ["/responses", events(CREATED, { type: "response.output_item.added", item: { type: "reasoning" } }, FAILED), 777, 0],
  ["/v1/messages", events(START, { type: "content_block_start", content_block: {} }, { type: "error", ...ERROR }), 1000, 1],
  [GEMINI_STREAM, events(GEMINI_TEXT) + JSON.stringify(ERROR, null, 2), 1000, 2],
])("a stream of %s counts if it is cut off, or fails after output (%#)", async (path, body, inputTokens, outputTokens) => {
  expect(await count(path, body)).toMatchObject([{ inputTokens, outputTokens }]);
});

const step = (type: string, model: string | undefined, output: number) => ({ type, model, input_tokens: 10, output_tokens: output });

/** Returns the model and output of each billed step of a message, after checking that its stream counts the same. */
async function stepsOf(content: unknown[], stop: object, output: number, iterations: unknown[] = []) {
  const usage = { input_tokens: 10, output_tokens: output, iterations };
  const blocks = content.map((block) => ({ type: "content_block_start", content_block: block }));
  const start = { type: "message_start", message: { model: "m", usage: { input_tokens: 10 } } };
  const steps = await count("/v1/messages", JSON.stringify({ model: "m", content, ...stop, usage }));
  expect(await count("/v1/messages", events(start, ...blocks, { type: "message_delta", delta: stop, usage }))).toEqual(steps);
  return steps.map(({ model, outputTokens }) => `${model} ${outputTokens}`);
}

test("counts Anthropic's compactions and advisors in addition to the answer, each for its model", async () => {
  const iterations = [step("compaction", undefined, 7), step("message", "m", 2), step("advisor_message", "a", 9), step("message", "m", 3)];
  expect(await stepsOf([], {}, 5, iterations)).toEqual(["m 5", "m 7", "a 9"]);
});

test.each([
  ["cyber", 0, []],
  [null, 0, []],
  ["cyber", 3, ["m 3"]],
  ["bio", 0, ["m 0"]],
  ["future", 0, ["m 0"]],
])("an attempt that Anthropic declines as %s after %i tokens counts as %j", async (category, output, billed) => {
  expect(await stepsOf([], { stop_reason: "refusal", stop_details: { category } }, output)).toEqual(billed);
  const iterations = [step("message", "m", output), step("fallback_message", "f", 5)];
  expect(await stepsOf([{ type: "fallback", trigger: { category } }], {}, 5, iterations)).toEqual(["f 5", ...billed]);
});

test("large embeddings are counted as reported", async () => {
  const api = modelCallOf("POST", "/embeddings", new URLSearchParams())?.api as ModelApi;
  const counter = new ResponseCounter(api, { model: "asked", inputTokens: 777, outputTokens: 0 });
  await counter.read(JSON.stringify({ data: [{ embedding: Array(300_000).fill(0) }], usage: { prompt_tokens: 8 } }));
  await counter.parseLargeDocument();
  expect(counter.end()).toMatchObject([{ inputTokens: 8 }]);
});
