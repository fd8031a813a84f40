import { expect, onTestFinished, test, vi } from "vitest";
import type { EnsembleAgent } from "../../../generated/gateway/types.ts";
import { startTestGateway, type TestGatewayOptions } from "../../test/fixtures/test-gateway.ts";
import { AgentCatalogue } from "../catalogue.ts";
import { checkLog } from "../testing/session-log.ts";
import type { Reply } from "./testing/model-endpoint.ts";
import { startEndpoint } from "./testing/start-endpoint.ts";

/** Starts a gateway with a session of a model agent, and a client that has joined it. */
async function stage(url: string, fields: Partial<EnsembleAgent> = {}, options: TestGatewayOptions = {}) {
  const catalogue = new AgentCatalogue({ assistant: { runtime: "ensemble", api: "openai", url, model: "m", ...fields } });
  const gateway = await startTestGateway({ catalogue, ...options });
  const client = await gateway.connect();
  const sessionId = await client.createSession("assistant", { name: "Named" });
  await client.join(sessionId);
  return { gateway, client, sessionId };
}

/** A promise that a test resolves. */
const gate = () => Promise.withResolvers<void>();

test("a model agent answers, and its next request holds the conversation, also after a restart of the gateway", async () => {
  const image = { name: "a.png", mimeType: "image/png", data: "cGljdHVyZQ==" };
  const endpoint = await startEndpoint("openai", (_, index) => ({
    steps: [{ thought: "They greet me." }, { text: "Hello" }, { text: ` number ${index}` }],
    usage: { input: 100, cached: 60, output: 7 },
  }));
  const { gateway, client, sessionId } = await stage(endpoint.url);
  const attachments = [image];
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "Hi", attachments }, "ack");
  expect(await client.turnEnd(turnId)).toMatchObject({ type: "turn_complete", finalText: "Hello number 0", stopReason: "end_turn" });
  const events = client.eventsOf(sessionId);
  checkLog(events);
  const tokens = { inputTokens: 100, cachedInputTokens: 60, outputTokens: 7 };
  expect(events).toContainEqual(expect.objectContaining({ type: "usage.updated", ...tokens, models: [{ model: "m", ...tokens }] }));
  expect(events).toContainEqual(expect.objectContaining({ context: { used: tokens.inputTokens + tokens.outputTokens, size: 128_000 } }));
  await gateway.close();

  const catalogue = new AgentCatalogue({ assistant: { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m" } });
  const restarted = await (await startTestGateway({ catalogue, dataDir: gateway.dataDir })).connect();
  await restarted.join(sessionId);
  expect(await restarted.runTurn(sessionId, "And again?")).toMatchObject({ finalText: "Hello number 1" });
  expect(endpoint.requests[1]?.body.messages.slice(1)).toEqual([
    {
      role: "user",
      content: [
        { type: "text", text: "Hi" },
        { type: "image_url", image_url: { url: `data:image/png;base64,${image.data}` } },
        { type: "text", text: "(Attached file: a.png, stored as attachments/a.png)" },
      ],
    },
    { role: "assistant", content: "Hello number 0", reasoning_content: "They greet me." },
    { role: "user", content: "And again?" },
  ]);
});

test("a stopped turn closes the request, and keeps the text so far", async () => {
  const endpoint = await startEndpoint("openai", () => ({ steps: [{ text: "Once" }, { until: new Promise(() => undefined) }] }));
  const { client, sessionId } = await stage(endpoint.url);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "Tell" }, "ack");
  await client.next("text_delta");
  await client.request({ type: "stop_turn", sessionId }, "ack");
  expect(await client.turnEnd(turnId)).toMatchObject({ type: "turn_stopped", partialText: "Once" });
  await endpoint.requests[0]?.closed;
});

test("guidance reaches the model within the turn", async () => {
  const steered = gate();
  const replies: Reply[] = [{ steps: [{ text: "One. " }, { until: steered.promise }] }, { steps: [{ text: "Two." }] }];
  const endpoint = await startEndpoint("openai", (_, index) => replies[index] ?? {});
  const { client, sessionId } = await stage(endpoint.url);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "Count" }, "ack");
  await client.next("text_delta");
  await client.request({ type: "steer", sessionId, content: "Continue" }, "ack");
  steered.resolve();
  expect(await client.turnEnd(turnId)).toMatchObject({ finalText: "One. Two." });
  expect(endpoint.requests[1]?.body.messages.at(-1)).toEqual({ role: "user", content: "Continue" });
});

test("80 turns that fail or are stopped leave no unhandled rejection, and no trace of the key", async () => {
  const unhandled: unknown[] = [];
  const note = (reason: unknown) => unhandled.push(reason);
  process.on("unhandledRejection", note);
  onTestFinished(() => void process.off("unhandledRejection", note));
  vi.stubEnv("TEST_MODEL_KEY", "marker-77ab01");
  const replies: readonly Reply[] = [
    { status: 401, body: '{"error":{"message":"marker-77ab01"}}' },
    { status: 400, body: '{"error":{"message":"marker-77ab01"}}' },
    { steps: [{ text: "a" }, { error: "marker-77ab01" }] },
    { steps: [{ text: "a" }, { until: new Promise(() => undefined) }] },
  ];
  let turn = 0;
  const endpoint = await startEndpoint("openai", () => replies[turn % replies.length] ?? {});
  const lines: string[] = [];
  const logging: TestGatewayOptions = { logLevel: "trace", logTo: (line) => lines.push(line) };
  const staged = await stage(endpoint.url, { apiKey: "TEST_MODEL_KEY" }, logging);
  const { gateway, sessionId } = staged;
  let { client } = staged;
  for (; turn < 80; turn++) {
    // A connection may send 60 messages in 10 s.
    if (turn % 20 === 0) {
      client = await gateway.connect();
      await client.join(sessionId);
    }
    const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "Go" }, "ack");
    if (turn % replies.length === replies.length - 1) {
      await client.next("text_delta", (event) => event.turnId === turnId);
      await client.request({ type: "stop_turn", sessionId }, "ack");
    }
    expect(["turn_error", "turn_stopped"]).toContain((await client.turnEnd(turnId)).type);
  }
  expect(unhandled).toEqual([]);
  expect(endpoint.requests[0]?.headers.authorization).toBe("Bearer marker-77ab01");
  expect(JSON.stringify(client.eventsOf(sessionId)) + lines.join("")).not.toContain("marker-77ab01");
});

test("rejected content fails only its own turn, and does not open the circuit breaker", async () => {
  const image = { name: "a.png", mimeType: "image/png", data: "cGljdHVyZQ==" };
  const endpoint = await startEndpoint("openai", ({ body }) => {
    const sent = JSON.stringify(body);
    if (sent.includes(image.data)) return { status: 500, headers: { "retry-after": "0" } };
    if (sent.includes("Forbidden words")) return { status: 400, body: '{"error":{"message":"The prompt was filtered."}}' };
    return { steps: [{ text: "Hello" }] };
  });
  const { client, sessionId } = await stage(endpoint.url);
  const lastSent = () => JSON.stringify(endpoint.requests.at(-1)?.body.messages);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "What is this?", attachments: [image] }, "ack");
  expect(await client.turnEnd(turnId)).toMatchObject({ type: "turn_error" });
  expect(await client.runTurn(sessionId, "Never mind")).toMatchObject({ finalText: "Hello" });
  expect(lastSent()).toMatch(/What is this\?.*An image was omitted/);
  expect(await client.runTurn(sessionId, "Forbidden words")).toMatchObject({ message: expect.stringContaining("was filtered") });
  expect(await client.runTurn(sessionId, "Other words")).toMatchObject({ finalText: "Hello" });
  expect(lastSent()).toMatch(/Never mind.*Other words/);
  const before = endpoint.requests.length;
  expect(await client.runTurn(sessionId, "More words")).toMatchObject({ finalText: "Hello" });
  expect(endpoint.requests).toHaveLength(before + 1);
});

test("images return to the model after a failure that only happened to end without them", async () => {
  const image = { name: "a.png", mimeType: "image/png", data: "cGljdHVyZQ==" };
  let failures = 0;
  const endpoint = await startEndpoint("openai", () =>
    failures-- > 0 ? { status: 500, headers: { "retry-after": "0" } } : { steps: [{ text: "Hello" }] },
  );
  const { client, sessionId } = await stage(endpoint.url);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "What is this?", attachments: [image] }, "ack");
  await client.turnEnd(turnId);
  for (const count of [3, 0, 3, 0]) {
    failures = count;
    expect(await client.runTurn(sessionId, "And?")).toMatchObject({ finalText: "Hello" });
    expect(JSON.stringify(endpoint.requests.at(-1)?.body).includes(image.data)).toBe(count === 0);
  }
  const notice = { severity: "warning", description: expect.stringContaining("omitted: images.") };
  expect(client.eventsOf(sessionId).filter(({ type }) => type === "agent.notice")).toMatchObject([notice, notice]);
});

test("a prompt that exceeds the context is sent once, to the only model, which the session has named", async () => {
  const message = "request (5140 tokens) exceeds the available context size (4096 tokens), try increasing it";
  const body = (code: number) => JSON.stringify({ error: { code, message, type: "exceed_context_size_error" } });
  const replies: Reply[] = [{ status: 400, body: body(400) }, { status: 500, body: body(500) }, { steps: [{ error: message }] }];
  const endpoint = await startEndpoint("openai", (_, index) => replies[index] ?? {});
  const { client } = await stage(endpoint.url, { contextTokens: 4_096, tools: [] });
  for (const index of replies.keys()) {
    const sessionId = await client.createSession("assistant", { name: "Named", settings: { options: { model: "m" } } });
    await client.join(sessionId);
    expect(await client.runTurn(sessionId, "word ".repeat(5_000))).toMatchObject({ message: expect.stringContaining(message) });
    expect(endpoint.requests).toHaveLength(index + 1);
  }
});

test("results of tools are sized for the chosen model", async () => {
  const read = { call: "x", name: "read_file", input: '{"path":"attachments/a.bin"}' };
  const endpoint = await startEndpoint("openai", (_, index) => ({ steps: [index % 2 === 0 ? read : { text: "Done." }] }));
  const { client, sessionId } = await stage(endpoint.url, { contextTokens: 8_000, models: [{ model: "large", contextTokens: 100_000 }] });
  const text = "A line\n".repeat(1_000);
  const attachments = [{ name: "a.bin", mimeType: "application/zip", data: Buffer.from(text).toString("base64") }];
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "Read", attachments }, "ack");
  await client.turnEnd(turnId);
  expect(endpoint.requests[1]?.body.messages.at(-1).content).toContain("Continue at line");
  await client.ask({ type: "set_option", sessionId, optionId: "model", value: "large" });
  await client.runTurn(sessionId, "Again");
  expect(endpoint.requests[3]?.body.messages.at(-1).content).toBe(text);
});

test("a turn waits beyond the silence limit, and its next request has the guidance and the text so far", async () => {
  const replies: Reply[] = [
    { status: 429, headers: { "retry-after": "3" }, body: '{"error":{"message":"Slow down."}}' },
    { steps: [{ text: "Once " }, { call: "x", name: "read_file", input: "{}" }, { error: "Busy", type: "overloaded_error" }] },
    { steps: [{ text: "upon a time." }] },
  ];
  const endpoint = await startEndpoint("anthropic", (_, index) => replies[index] ?? {});
  // Loads the thread of the models, which may take longer than the silence limit.
  const other = await startEndpoint("openai", () => ({ steps: [{ text: "OK" }] }));
  const catalogue = new AgentCatalogue({
    other: { runtime: "ensemble", api: "openai", url: other.url, model: "m" },
    assistant: { runtime: "ensemble", api: "anthropic", url: endpoint.url, model: "m", silenceMs: 2500 },
  });
  const { client, sessionId } = await stage(endpoint.url, {}, { catalogue });
  const otherId = await client.createSession("other", { name: "Named" });
  await client.join(otherId);
  await client.runTurn(otherId, "Hi");
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "Tell" }, "ack");
  expect(await client.next("agent.retrying")).toMatchObject({ reason: "rate_limited", message: "Slow down." });
  await client.request({ type: "steer", sessionId, content: "A fairy tale" }, "ack");
  expect(await client.turnEnd(turnId)).toMatchObject({ type: "turn_complete", finalText: "Once upon a time." });
  expect(JSON.stringify(endpoint.requests.at(-1)?.body.messages)).toMatch(/Tell.*Once .*Continue exactly.*A fairy tale/);
  expect(endpoint.requests).toHaveLength(3);
  const events = client.eventsOf(sessionId);
  checkLog(events);
  expect(events).toContainEqual(expect.objectContaining({ type: "tool_error", message: expect.stringContaining("was not run") }));
});

test("a summary waits out an overload, and is made in a later turn if the wait is too long or stopped", async () => {
  const failures: Reply[] = [
    { status: 529, headers: { "retry-after": "3600" } },
    { status: 529, headers: { "retry-after": "300" } },
    { steps: [{ text: "Half" }, { error: "Busy", type: "overloaded_error" }] },
  ];
  const endpoint = await startEndpoint("anthropic", ({ body }) =>
    JSON.stringify(body).includes("<conversation>") ? (failures.shift() ?? { steps: [{ text: "Gist." }] }) : { steps: [{ text: "OK" }] },
  );
  const { client, sessionId } = await stage(endpoint.url, { api: "anthropic", contextTokens: 2_000, tools: [] });
  await client.runTurn(sessionId, "word ".repeat(1_200));
  expect(await client.runTurn(sessionId, "Fails")).toMatchObject({ type: "turn_error", message: expect.stringContaining("in 60 min") });
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "Stops" }, "ack");
  await client.next("agent.retrying");
  await client.request({ type: "stop_turn", sessionId }, "ack");
  expect(await client.turnEnd(turnId)).toMatchObject({ type: "turn_stopped" });
  expect(await client.runTurn(sessionId, "Works")).toMatchObject({ type: "turn_complete", finalText: "OK" });
  expect(client.eventsOf(sessionId).filter(({ type }) => type === "agent.retrying")).toHaveLength(2);
  expect(client.eventsOf(sessionId).filter(({ type }) => type === "agent.notice")).toMatchObject([
    { title: "Older messages were replaced by a summary." },
  ]);
  const sent = JSON.stringify(endpoint.requests.at(-1)?.body.messages);
  expect(sent).toMatch(/Gist\..*Works/);
  expect(sent).not.toMatch(/Half|word|left out/);
});

test("overload does not open the circuit breaker, and a wait that cannot help fails the turn at once", async () => {
  let reply: Reply = { status: 503, headers: { "retry-after": "3600" }, body: '{"error":{"message":"Maintenance."}}' };
  const endpoint = await startEndpoint("openai", () => reply);
  const { client, sessionId } = await stage(endpoint.url);
  for (let turn = 0; turn < 6; turn++) {
    expect(await client.runTurn(sessionId, "Go")).toMatchObject({ message: expect.stringMatching(/in 60 min\. Reason: Maintenance/) });
  }
  reply = { status: 429, body: '{"error":{"message":"No credit.","code":"insufficient_quota"}}' };
  expect(await client.runTurn(sessionId, "Go")).toMatchObject({ message: expect.stringMatching(/quota.*Reason: No credit/) });
  expect(endpoint.requests).toHaveLength(7);
});

test("/ready names a model whose endpoint has failed several times, and the gateway stays ready", async () => {
  const endpoint = await startEndpoint("openai", () => ({ status: 500, headers: { "retry-after": "0" } }));
  const { gateway, client, sessionId } = await stage(endpoint.url);
  const stateOf = async () => {
    const response = await gateway.request("GET", "/ready");
    const { checks } = (await response.json()) as { checks: { name: string; status: string }[] };
    return [response.status, checks.find(({ name }) => name === "model of assistant")?.status];
  };
  expect(await stateOf()).toEqual([200, "ok"]);
  for (let turn = 0; turn < 2; turn++) expect(await client.runTurn(sessionId, "Go")).toMatchObject({ code: "AGENT_UNAVAILABLE" });
  expect(endpoint.requests).toHaveLength(5);
  await expect.poll(stateOf).toEqual([200, "failed"]);
});
