import type { ModelMessage } from "ai";
import { afterAll, expect, test } from "vitest";
import type { TokenCounts } from "../../runtime/token-counts.ts";
import { portableCallId, resultMessages } from "../model-messages.ts";
import type { ModelAnswer, ModelPart, ModelRequest } from "../model-request.ts";
import { ModelClient } from "../requests/model-client.ts";
import type { Api, ReceivedRequest, Reply, Step } from "../testing/model-endpoint.ts";
import { startEndpoint } from "../testing/start-endpoint.ts";

const APIS: readonly Api[] = ["openai", "anthropic", "ensemble"];
/** Part of everything that must not appear in an error. */
const KEY = "marker-4f1c9e";
const NEVER = new Promise<never>(() => undefined);
const TOOL = { name: "read_file", description: "Reads a file.", inputSchema: { type: "object" } } as const;

/** All tests share one thread. Each endpoint has its own address. */
const client = new ModelClient();
afterAll(() => client.close());

/** Returns an answer. `arrived` resolves when the first text has been read. */
type ReplyAfter = (arrived: Promise<void>) => Reply;

interface Exchange {
  readonly answer: ModelAnswer | null;
  readonly error: unknown;
  readonly parts: readonly ModelPart[];
  readonly used: readonly TokenCounts[];
  readonly requests: readonly ReceivedRequest[];
}

/** Sends a request to an endpoint that always gives the same answer. */
async function exchange(
  api: Api,
  reply: Reply | ReplyAfter,
  { silenceMs = 600_000, ...fields }: Partial<ModelRequest> & { silenceMs?: number } = {},
): Promise<Exchange> {
  const arrived = Promise.withResolvers<void>();
  const endpoint = await startEndpoint(api, () => (typeof reply === "function" ? reply(arrived.promise) : reply));
  const parts: ModelPart[] = [];
  const request: ModelRequest = {
    endpoint: { api, url: endpoint.url, model: "m", key: KEY, silenceMs },
    instructions: "Be brief.",
    messages: [{ role: "user", content: "Hello" }],
    tools: [TOOL],
    outputTokens: null,
    ...fields,
  };
  const read = (next: readonly ModelPart[]) => {
    parts.push(...next);
    arrived.resolve();
  };
  const used: TokenCounts[] = [];
  const reader = { read, count: (steps: readonly TokenCounts[]) => void used.push(...steps), ready: async () => undefined };
  const settled = await client.request(request, reader, new AbortController().signal).then(
    (answer) => ({ answer, error: null }),
    (error: unknown) => ({ answer: null, error }),
  );
  return { ...settled, parts, used, requests: endpoint.requests };
}

const textOf = (parts: readonly ModelPart[], type: "text" | "thought") =>
  parts.flatMap((part) => (part.type === type ? [part.text] : [])).join("");

/** Pairs each case with each API. */
const onAll = <Case>(cases: readonly Case[]) => APIS.flatMap((api) => cases.map((one) => [api, one] as const));

test.each(APIS)("%s: an answer arrives whole in pieces of one byte, with reasoning, parallel calls and usage", async (api) => {
  const { answer, parts, used } = await exchange(api, {
    pieceBytes: 1,
    steps: [
      { thought: "Überlegen …" },
      { text: "Grüße 🎵" },
      { call: "one", name: "read_file", input: '{"path":"a.txt"}' },
      { call: "two", name: "read_file", input: '{"path":"ß.txt"}' },
    ],
    usage: { input: 120, cached: 100, output: 9 },
  });
  expect(textOf(parts, "thought")).toBe("Überlegen …");
  expect(textOf(parts, "text")).toBe("Grüße 🎵");
  expect(answer?.calls.map(({ name, input }) => [name, input])).toEqual([
    ["read_file", { path: "a.txt" }],
    ["read_file", { path: "ß.txt" }],
  ]);
  expect(used).toEqual([{ inputTokens: 120, cachedInputTokens: 100, outputTokens: 9 }]);
});

test.each(APIS)("%s: the next request repeats the answer, and gives each call its result", async (api) => {
  const { answer } = await exchange(api, {
    steps: [{ thought: "Hm." }, { text: "I look." }, { call: "x", name: "read_file", input: '{"path":"a"}' }],
  });
  const call = answer?.calls[0] ?? expect.fail("There is no call.");
  const result = resultMessages([{ call: { ...call, id: call.providerId }, result: { text: "content of a", images: [], isError: false } }]);
  const messages: ModelMessage[] = [{ role: "user", content: "Hello" }, ...(answer?.messages ?? []), ...result];
  const { requests } = await exchange(api, { steps: [{ text: "Done." }] }, { messages });
  const sent = JSON.stringify(requests[0]?.body);
  // Each exchange has its own endpoint, which does not know the IDs of another.
  expect(sent.split(portableCallId("f", 1))).toHaveLength(3);
  for (const text of ["Be brief.", "I look.", "content of a"]) expect(sent).toContain(text);
});

test.each(APIS)("%s: invalid input of a call is an object in the next request", async (api) => {
  const { answer } = await exchange(api, { steps: [{ call: "x", name: "unknown", input: '{"path":' }] });
  expect(answer?.calls).toMatchObject([{ name: "unknown", input: '{"path":' }]);
  expect(answer?.messages).toMatchObject([{ content: [{ type: "tool-call", input: { input: '{"path":' } }] }]);
});

test.each(onAll(["max_tokens", "refusal"] as const))("%s: an answer that ends by %s says so", async (api, end) => {
  expect((await exchange(api, { steps: [{ text: "Well" }], end })).answer).toMatchObject({ end });
});

/** Returns an answer that begins with text. */
const after =
  (text: string, ...steps: readonly Step[]): ReplyAfter =>
  (arrived) => ({ steps: [{ text }, { until: arrived }, ...steps] });

const FAILURES: readonly { does: string; reply: Reply | ReplyAfter; failure: object; requests?: number; text?: string }[] = [
  {
    does: "rejects the key",
    reply: { status: 401, body: `{"error":{"message":"Bad key ${KEY}"}}` },
    failure: { code: "AGENT_UNAVAILABLE" },
  },
  { does: "forbids the model", reply: { status: 403, body: `{"error":"${KEY}"}` }, failure: { code: "AGENT_UNAVAILABLE" } },
  {
    does: "does not know the model",
    reply: { status: 404, body: `{"error":{"message":"no model m for ${KEY}"}}` },
    failure: { code: "AGENT_FAILED", message: expect.stringContaining("no model m for [redacted]") },
  },
  { does: "limits the rate", reply: { status: 429, headers: { "retry-after": "0" } }, failure: { code: "AGENT_FAILED" } },
  { does: "is overloaded", reply: { status: 503, headers: { "retry-after": "0" } }, failure: { code: "AGENT_UNAVAILABLE" } },
  {
    does: "explains its failure",
    reply: { status: 500, headers: { "retry-after": "0" }, body: `{"error":{"message":"no memory for ${KEY}"}}` },
    failure: { code: "AGENT_UNAVAILABLE", message: expect.stringContaining("Reason: no memory for [redacted]") },
    requests: 3,
  },
  {
    does: "rejects content with status 500",
    reply: { status: 500, body: `{"error":{"message":"image input is not supported for ${KEY}"}}` },
    failure: { code: "AGENT_FAILED", message: expect.stringContaining("image input is not supported for [redacted]") },
  },
  { does: "redirects", reply: { status: 307, headers: { location: "/elsewhere" } }, failure: { code: "AGENT_UNAVAILABLE" } },
  { does: "cuts its answer", reply: after("Once upon ", { cut: true }), failure: { code: "AGENT_FAILED" }, text: "Once upon " },
  {
    does: "reports an error in its answer",
    reply: after("Once upon ", { error: `${KEY} broke` }),
    failure: { code: "AGENT_FAILED" },
    text: "Once upon ",
  },
];

test.each(APIS)("%s: each failure of an endpoint has its error, and none contains the key", async (api) => {
  await Promise.all(
    FAILURES.map(async ({ does, reply, failure, requests: count = 1, text = "" }) => {
      const { error, parts, requests } = await exchange(api, reply);
      expect(error, does).toMatchObject({ failure });
      expect([requests.length, textOf(parts, "text")], does).toEqual([count, text]);
      expect((error as Error).message, does).not.toContain(KEY);
    }),
  );
});

test.each(APIS)("%s: an endpoint that becomes silent times out", async (api) => {
  const silent = async (silenceMs: number): Promise<Exchange> => {
    const result = await exchange(api, after("Once upon ", { until: NEVER }), { silenceMs });
    expect(result.error).toMatchObject({ failure: { code: "UPSTREAM_TIMEOUT" }, message: expect.not.stringContaining(KEY) });
    // On a busy machine the time can be over before the answer begins.
    return result.parts.length === 0 ? silent(silenceMs * 2) : result;
  };
  const { parts, requests } = await silent(500);
  expect([requests.length, textOf(parts, "text")]).toEqual([1, "Once upon "]);
});

test.each(APIS)("%s: a conversation that is too long is told apart from other rejected requests", async (api) => {
  const rejected = (message: string) => exchange(api, { status: 400, body: JSON.stringify({ error: { message } }) });
  expect((await rejected("This model's maximum context length is 4096 tokens.")).error).toMatchObject({ isTooLong: true });
  expect((await rejected("The model does not support images.")).error).toMatchObject({ isTooLong: false });
});
