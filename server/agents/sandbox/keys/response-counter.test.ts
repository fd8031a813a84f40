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
  [
    "/v1/messages",
    JSON.stringify({ model: "m", usage: { ...ANTHROPIC, iterations: [{ type: "compaction", output_tokens: 49 }] } }),
    WRITTEN,
  ],
  ["/chat/completions", JSON.stringify({ model: "m", usage: CHAT }, null, 2), WRITTEN],
  ["/chat/completions", events({ model: "m", usage: null }, { choices: [], usage: CHAT }, "[DONE]").replaceAll("\n", "\r\n"), WRITTEN],
  ["/responses", JSON.stringify({ model: "m", usage: RESPONSES }), WRITTEN],
  ["/responses", `event: x\n${events({ type: "response.incomplete", response: { model: "m", usage: RESPONSES } })}`, WRITTEN],
  ["/responses", `data: {"response":\ndata: ${JSON.stringify({ model: "m", usage: RESPONSES })}}\n\n`, WRITTEN],
  [
    "/embeddings",
    '{"model":"m","usage":{"prompt_tokens":8,"total_tokens":8}}',
    { model: "m", inputTokens: 8, outputTokens: 0, cachedInputTokens: 0 },
  ],
  ["/v1beta/models/g:streamGenerateContent", events(...GEMINI_PARTS), READ],
  ["/v1beta/models/g:streamGenerateContent", JSON.stringify(GEMINI_PARTS, null, 2), READ],
])("counts the tokens of %s exactly (%#)", async (path, body, usage) => {
  expect(await count(path, body)).toEqual(usage);
});

test("estimates what a broken stream or a silent provider has not reported", async () => {
  const delta = { type: "content_block_delta", delta: { text: "x".repeat(400) } };
  expect(await count("/v1/messages", events(START, delta, delta))).toEqual({ ...WRITTEN, outputTokens: 200 });
  const estimate = { model: "asked", inputTokens: 777, outputTokens: 2 };
  expect(await count("/chat/completions", events({ choices: [{ delta: { content: "12345678" } }] }))).toEqual(estimate);
  expect(await count("/chat/completions", '{"choices":[{"message":{"content":"12345678"}}]}')).toEqual(estimate);
});

test("large embeddings are counted as reported", async () => {
  const api = modelCallOf("POST", "/embeddings", new URLSearchParams())?.api as ModelApi;
  const counter = new ResponseCounter(api, { model: "asked", inputTokens: 777, outputTokens: 0 });
  await counter.read(JSON.stringify({ data: [{ embedding: Array(300_000).fill(0) }], usage: { prompt_tokens: 8 } }));
  await counter.parseLargeDocument();
  expect(counter.end()).toMatchObject({ inputTokens: 8 });
});
