import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { allowEverything, CWD, cancelled, type Fields, shareAgents, textOf } from "../testing/tck-agent.ts";

/*
 * The mandatory requirements of the official Technology Compatibility Kit for agents of version 1, each as a test of its name, held
 * against a fresh bridge process on standard input and output. Where a capability is not advertised, the test says so, and what
 * the protocol then demands. It is checked at the end of each that all the agent has written is valid.
 */

const start = shareAgents();

test("ACP-TRANSPORT-001: every line of standard output is one message of JSON-RPC", async () => {
  const agent = await start();
  const { sessionId } = await agent.newSession();
  await agent.prompt(sessionId, "Several\nlines");
  agent.bridge.write("{broken\n");
  await agent.bridge.answerTo(null);
  for (const line of agent.bridge.lines) expect(JSON.parse(line)).toMatchObject({ jsonrpc: "2.0" });
  await agent.finish();
});

test("ACP-TRANSPORT-002: standard output is UTF-8", async () => {
  const agent = await start();
  const { sessionId } = await agent.newSession();
  const chunks: Buffer[] = [];
  agent.bridge.child.stdout?.on("data", (chunk: Buffer) => chunks.push(chunk));
  await agent.prompt(sessionId, "ä€😀 \u2028");
  new TextDecoder("utf-8", { fatal: true }).decode(Buffer.concat(chunks));
  expect(textOf(agent)).toBe("ä€😀 \u2028");
  await agent.finish();
});

test.each([
  ["an integer", "42", 42],
  ["a large integer", "9007199254740993", null],
  ["a string", '"request-1"', "request-1"],
  ["a string that looks like a number", '"42"', "42"],
])("ACP-JSONRPC-001: an id that is %s is given back as it is", async (_what, text, id) => {
  const agent = await start();
  agent.bridge.write(`{"jsonrpc":"2.0","id":${text},"method":"session/new","params":{"cwd":"${CWD}","mcpServers":[]}}\n`);
  const answer = await agent.bridge.next((message) => message.result !== undefined);
  if (id !== null) expect(answer.id).toBe(id);
  expect(agent.bridge.lines.some((line) => line.includes(`"id":${text}`))).toBe(true);
  await agent.finish();
});

test("ACP-JSONRPC-002: an answer has either a result or an error, which has a code and a message", async () => {
  const agent = await start();
  const { sessionId } = await agent.newSession();
  const answers = [await agent.prompt(sessionId), await agent.call("session/prompt", {}), await agent.call("nothing")];
  for (const { result, error } of answers) {
    expect([result, error].filter((value) => value !== undefined)).toHaveLength(1);
    if (error !== undefined) expect(error).toMatchObject({ code: expect.any(Number), message: expect.any(String) });
  }
  await agent.finish();
});

test("ACP-JSONRPC-003: notifications are not answered", async () => {
  const agent = await start();
  const { sessionId } = await agent.newSession();
  agent.bridge.notify("session/cancel", { sessionId });
  agent.bridge.notify("session/cancel", { sessionId: randomUUID() });
  agent.bridge.notify("session/cancel", {});
  agent.bridge.notify("$/cancel_request", { requestId: "none" });
  agent.bridge.notify("nothing", {});
  await agent.ask("session/list", {});
  expect(agent.messages.filter(({ method }) => method === undefined)).toHaveLength(3);
  await agent.finish();
});

test("ACP-INIT-001: the result of initialize is valid", async () => {
  const agent = await start();
  expect(agent.initialized).toMatchObject({ protocolVersion: 1, agentCapabilities: expect.any(Object) });
  await agent.finish();
});

test("ACP-INIT-002: who asks for version 1 gets version 1", async () => {
  const agent = await start();
  expect(agent.initialized["protocolVersion"]).toBe(1);
  await agent.finish();
});

test("ACP-INIT-003: who asks for a version that is not known gets the latest one that is", async () => {
  const agent = await start("echo", { protocolVersion: 65535, clientCapabilities: {} });
  expect(agent.initialized["protocolVersion"]).toBe(1);
  await agent.finish();
});

test("ACP-SCHEMA-001: every message of a whole turn is valid", async () => {
  const agent = await start("coding-agent", { protocolVersion: 1, clientCapabilities: { elicitation: { form: {} } } });
  void allowEverything(agent).catch(() => undefined);
  const { sessionId } = await agent.newSession();
  const turn = agent.prompt(sessionId);
  const { id } = await agent.bridge.request("elicitation/create");
  agent.bridge.send({ id, result: { action: "accept", content: { name: "Ada" } } });
  expect((await turn).result).toMatchObject({ stopReason: "end_turn" });
  expect(agent.told("session/update").length).toBeGreaterThan(10);
  await agent.finish();
});

test("ACP-SESSION-001: session/new gives a session an id", async () => {
  const agent = await start();
  expect((await agent.newSession()).sessionId).not.toBe("");
  await agent.finish();
});

test("ACP-SESSION-002: two sessions have two ids", async () => {
  const agent = await start();
  expect((await agent.newSession()).sessionId).not.toBe((await agent.newSession()).sessionId);
  await agent.finish();
});

test("ACP-PROMPT-001: a prompt ends with a stop reason", async () => {
  const agent = await start();
  const { sessionId } = await agent.newSession();
  expect((await agent.prompt(sessionId)).result).toMatchObject({ stopReason: "end_turn" });
  await agent.finish();
});

test("ACP-PROMPT-002: updates are valid and of the session that was prompted", async () => {
  const agent = await start();
  await agent.newSession();
  const { sessionId } = await agent.newSession();
  const before = agent.told("session/update").length;
  await agent.prompt(sessionId);
  const updates = agent.told("session/update").slice(before);
  expect(updates.length).toBeGreaterThan(0);
  for (const { params } of updates) expect(params?.["sessionId"]).toBe(sessionId);
  await agent.finish();
});

test("ACP-CANCEL-001: a prompt that is cancelled has a result that says so", async () => {
  const agent = await start("coding-agent");
  expect((await cancelled(agent)).result).toMatchObject({ stopReason: "cancelled" });
  await agent.finish();
});

test("ACP-CANCEL-002: no update of the turn follows the answer", async () => {
  const agent = await start("coding-agent");
  const { id } = await cancelled(agent);
  await agent.ask("session/list", {});
  const { messages } = agent;
  const end = messages.findIndex((message) => message.id === id && message.method === undefined);
  const after = messages.slice(end + 1).map(({ params }) => (params?.["update"] as Fields | undefined)?.["_meta"] as Fields | undefined);
  expect(after.filter((meta) => meta?.["turnId"] !== undefined)).toEqual([]);
  await agent.finish();
});

test("ACP-CONFIG-003: no boolean option is offered to a client that did not say it knows them", async () => {
  const agent = await start("coding-agent");
  const { configOptions } = await agent.newSession();
  for (const option of (configOptions ?? []) as Fields[]) expect(option["type"]).not.toBe("boolean");
  await agent.finish();
});

test("ACP-AUTH-002: no authentication in a terminal is offered to a client that did not say it has one", async () => {
  const agent = await start();
  for (const method of agent.initialized["authMethods"] as Fields[]) expect(method["type"]).not.toBe("terminal");
  await agent.finish();
});

test.each([
  ["ACP-CLIENTCAP-001: a client without files is not asked for them", /^fs\//],
  ["ACP-CLIENTCAP-002: a client without terminals is not asked for them", /^terminal\//],
  ["ACP-CLIENTCAP-003: a client without elicitation is not asked so", /^elicitation\//],
])("%s", async (_name, unwanted) => {
  const agent = await start("coding-agent");
  void allowEverything(agent).catch(() => undefined);
  const { sessionId } = await agent.newSession();
  expect((await agent.prompt(sessionId)).result).toMatchObject({ stopReason: "end_turn" });
  expect(agent.messages.filter(({ method }) => method !== undefined && unwanted.test(method))).toEqual([]);
  await agent.finish();
});

test("ACP-EXT-001: a call of an extension that is not known is answered", async () => {
  const agent = await start();
  expect((await agent.call("_vendor.example/unknown", { any: 1 })).error).toMatchObject({ code: -32601 });
  await agent.finish();
});
