import type { ModelMessage } from "ai";
import { expect, test } from "vitest";
import { resultMessages, userMessage } from "../model-messages.ts";
import type { ModelEndpoint } from "../model-request.ts";
import { type MockApi, type MockResponse, rejection, startProvider } from "../testing/provider-mock.ts";
import { EndpointFetch } from "./endpoint-fetch.ts";
import { modelFailure } from "./model-failure.ts";
import { RequestCounter } from "./request-counter.ts";
import { streamRequest } from "./stream-request.ts";

const chunk = (finish_reason: string | null) => ({ choices: [{ index: 0, delta: { content: "Hello" }, finish_reason }] });
const answering = (...events: object[]): MockApi => ({ intercept: () => undefined, write: () => events });

/** Sends a request. Returns how its answer ends, or the message of its failure. */
function send(api: ModelEndpoint["api"], url: string, messages: ModelMessage[] = [userMessage("Hello")]): Promise<string> {
  const endpoint = { api, url, model: "m", key: null, silenceMs: 60_000 };
  const request = { endpoint, instructions: "Be brief.", messages, tools: [], outputTokens: null };
  const sink = { add: () => undefined, ready: async () => undefined };
  return streamRequest(request, new EndpointFetch(() => undefined), sink, new AbortController().signal).then(
    ({ end }) => end,
    (error: unknown) => modelFailure(error, request).message,
  );
}

const relayed = (code: number, raw: unknown) => ({ error: { message: "Provider returned error", code, metadata: { raw } } });

test.each<[unknown, string]>([
  ['{"error":{"message":"At most 1 image."}}', "At most 1 image."],
  [{ error: { message: "At most 1 image." } }, "At most 1 image."],
  ["At most 1 image.", "At most 1 image."],
  ["{}", "Provider returned error"],
  ["<html>Bad request</html>", "Provider returned error"],
])("an error that OpenRouter relays as %j has the reason %j", async (raw, reason) => {
  const { url } = await startProvider({ ...answering(), intercept: () => ({ status: 400, body: relayed(400, raw) }) });
  expect(await send("openrouter", url)).toBe(`The model's endpoint rejects the request: ${reason}`);
});

test.each<[ModelEndpoint["api"], object[], string]>([
  ["openrouter", [chunk(null), relayed(429, "The model is rate-limited upstream.")], "rate-limited upstream"],
  ["openrouter", [chunk(null)], "The answer was interrupted."],
  ["gemini", [{ candidates: [{ content: {}, finishReason: "MALFORMED_FUNCTION_CALL" }] }], "MALFORMED_FUNCTION_CALL"],
])("%s: the answer %j fails with its reason", async (api, events, reason) => {
  const { url } = await startProvider(answering(...events));
  expect(await send(api, url)).toContain(reason);
});

const INTERRUPTED: ModelMessage[] = [
  userMessage("Stopped"),
  userMessage("Look"),
  { role: "assistant", content: [{ type: "tool-call", toolCallId: "x", toolName: "look", input: {} }] },
  ...resultMessages([{ call: { id: "x", name: "look" }, result: { text: "Seen", images: [], isError: false } }]),
  userMessage("Guidance"),
];
const rolesOf = (body: { messages: { role: string }[] }) => body.messages.map(({ role }) => role).join(" ");

test.each<[ModelEndpoint["api"], MockResponse]>([
  ["llama.cpp", rejection(500, "Jinja Exception: conversation roles must alternate user and assistant roles.")],
  ["openai", rejection(400, "Unexpected role 'user' after role 'tool'")],
  ["openrouter", { status: 400, body: relayed(400, `{"message":"Unexpected role 'user' after role 'tool'"}`) }],
])("%s: a model that requires alternating roles receives all input, and rejects only one request", async (api, response) => {
  const { url, accepted, rejected } = await startProvider({
    ...answering(chunk("stop")),
    intercept: ({ body }) => (/(user|tool) user/.test(rolesOf(body)) ? response : undefined),
  });
  expect([await send(api, url, INTERRUPTED), await send(api, url, INTERRUPTED)]).toEqual(["complete", "complete"]);
  expect(rejected).toHaveLength(1);
  expect(JSON.stringify(accepted[0]?.body)).toMatch(/Stopped.*Look.*Seen.*Guidance/);
});

test("other models receive no inserted answers", async () => {
  const { url, accepted } = await startProvider(answering(chunk("stop")));
  await send("openai", url, INTERRUPTED);
  expect(rolesOf(accepted[0]?.body)).toBe("system user user assistant tool user");
});

const SILENT = 'data: {"choices":[{"delta":{"content":"12345678"}}]}\n\n';

test.each([
  ["/v1/responses", 'data: {"type":"response.failed","response":{"usage":null}}\n\n', []],
  ["/v1/chat/completions", SILENT, [{ inputTokens: 777, outputTokens: 2 }]],
  ["/v1/chat/completions", `${SILENT}data: {"usage":{"prompt_tokens":5,"total_tokens":9}}`, [{ inputTokens: 5, outputTokens: 4 }]],
  ["/tunedModels/m:streamGenerateContent?alt=sse", '{"usageMetadata":{"promptTokenCount":5}}', [{ inputTokens: 5 }]],
  ["/api/v1/stream", 'data: {"input_tokens":5,"cached_input_tokens":3}\n\n', [{ inputTokens: 5, cachedInputTokens: 3 }]],
])("a response of %s is counted as the key proxy counts it (%#)", async (path, body, used) => {
  const counter = new RequestCounter({ model: "m", inputTokens: 777, outputTokens: 9 }, new AbortController().signal);
  const pieces = new Blob([body.slice(0, 9), body.slice(9)]).stream();
  const response = await counter.watch(async () => new Response(pieces))(`https://models.example${path}`);
  expect(await response.text()).toBe(body);
  expect(counter.end()).toMatchObject(used);
});

test.each([
  [true, [{ inputTokens: 777, outputTokens: 0 }]],
  [false, []],
])("a request without a response counts its input only if it was cancelled (%s)", async (isCancelled, used) => {
  const cancelled = new AbortController();
  const counter = new RequestCounter({ model: "m", inputTokens: 777, outputTokens: 9 }, cancelled.signal);
  const sent = counter.watch(() => Promise.reject(new Error("Closed.")))("https://models.example/messages");
  if (isCancelled) cancelled.abort();
  await expect(sent).rejects.toThrow("Closed.");
  expect(counter.end()).toEqual(used);
});
