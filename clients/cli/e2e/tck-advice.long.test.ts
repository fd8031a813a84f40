import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { BARE, busy, CWD, shareAgents, shareStrictGateway } from "../testing/tck-agent.ts";

/* The advisory and informational requirements of the kit; see `tck.long.test.ts`. */

const start = shareAgents();
const strictGateway = shareStrictGateway();

// ADVISORY

test("ACP-JSONRPC-004: a method that is not known is rejected as such", async () => {
  const agent = await start();
  expect((await agent.call("session/unknown", {})).error).toMatchObject({ code: -32601 });
  await agent.finish();
});

test("ACP-JSONRPC-005: the connection outlives an error", async () => {
  const agent = await start();
  await agent.call("session/prompt", { sessionId: 5 });
  await agent.newSession();
  await agent.finish();
});

test("ACP-INIT-004: the agent says who it is", async () => {
  const agent = await start();
  expect(agent.initialized["agentInfo"]).toMatchObject({ name: "diminuendo", version: expect.stringMatching(/^\d/) });
  await agent.finish();
});

test("ACP-PROMPT-003: links to resources are taken", async () => {
  const agent = await start();
  const { sessionId } = await agent.newSession();
  const link = { type: "resource_link", name: "a.txt", uri: "file:///project/a.txt" };
  expect((await agent.prompt(sessionId, "See this:", [link])).result).toMatchObject({ stopReason: "end_turn" });
  await agent.finish();
});

test("ACP-LOAD-003: the result of session/load is an object", async () => {
  const agent = await start();
  const { sessionId } = await agent.newSession();
  expect(await agent.ask("session/load", { sessionId, cwd: CWD, mcpServers: [] })).toEqual(expect.any(Object));
  await agent.finish();
});

test("ACP-DELETE-002: deleting a session that is not there succeeds", async () => {
  const agent = await start();
  expect(await agent.ask("session/delete", { sessionId: randomUUID() })).toEqual({});
  expect(await agent.ask("session/delete", { sessionId: "no such session" })).toEqual({});
  await agent.finish();
});

test("ACP-AUTH-001: a method of authentication that was not offered is rejected", async () => {
  const agent = await start();
  expect((await agent.call("authenticate", { methodId: "no-such-method" })).error).toBeDefined();
  await agent.finish();
});

test("ACP-AUTH-005: a token that is not valid is rejected, and one may try again", async () => {
  const agent = await start("echo", BARE, strictGateway());
  for (const token of ["bad", "worse"]) {
    expect((await agent.call("authenticate", { methodId: "token", _meta: { token } })).error).toBeDefined();
  }
  await agent.finish();
});

test("ACP-META-001: what stands in _meta is no reason to reject anything", async () => {
  const agent = await start("echo", { ...BARE, _meta: { "example.com/x": [1], traceparent: "00-0-0-00" } });
  const { sessionId } = await agent.newSession({ _meta: { "example.com/x": { deep: null } } });
  const prompt = [{ type: "text", text: "Hello", _meta: { y: 1 } }];
  expect((await agent.call("session/prompt", { sessionId, prompt, _meta: null })).result).toMatchObject({ stopReason: "end_turn" });
  await agent.finish();
});

test("ACP-ERROR-001: errors have codes of the protocol and one sentence", async () => {
  const agent = await start();
  const invalid = [
    await agent.call("session/new", { cwd: CWD }),
    await agent.call("session/new", { cwd: "relative", mcpServers: [] }),
    await agent.call("session/new", { cwd: 5, mcpServers: [] }),
    await agent.call("session/new", { cwd: null, mcpServers: [] }),
    await agent.call("session/prompt", { sessionId: 5, prompt: [] }),
  ];
  for (const { error } of invalid) {
    expect(error?.code).toBe(-32602);
    expect(error?.message).toMatch(/^[A-Z].*\.$/);
  }
  await agent.finish();
});

test("ACP-SHUTDOWN-001: the agent ends when its input does", async () => {
  const agent = await start("coding-agent");
  const { turn } = await busy(agent);
  turn.catch(() => undefined);
  expect(await agent.bridge.finish()).toBe(0);
});

test("ACP-SCHEMA-002: no message has a custom field beside those of the protocol", async () => {
  const agent = await start();
  const { sessionId } = await agent.newSession();
  await agent.prompt(sessionId);
  for (const message of agent.messages) {
    expect(["jsonrpc", "id", "method", "params", "result", "error"]).toEqual(expect.arrayContaining(Object.keys(message)));
  }
  const fields = ["sessionId", "modes", "configOptions", "_meta"];
  expect(fields).toEqual(expect.arrayContaining(Object.keys(await agent.newSession())));
  await agent.finish();
});

// INFORMATIONAL

test("ACP-STDERR-001: standard error is empty while all is well", async () => {
  const agent = await start();
  const { sessionId } = await agent.newSession();
  await agent.prompt(sessionId);
  await agent.finish();
  expect(agent.bridge.errors).toBe("");
});

test("ACP-INFO-PARSE-001: what is no JSON is answered as a parse error without an id", async () => {
  const agent = await start();
  agent.bridge.write("{not json\n");
  expect((await agent.bridge.answerTo(null)).error).toMatchObject({ code: -32700 });
  await agent.finish();
});

test("ACP-INFO-INVALIDREQ-001: what is JSON but no request is answered as such", async () => {
  const agent = await start();
  agent.bridge.write('{"jsonrpc":"2.0","id":"x","foo":1}\n');
  expect((await agent.bridge.answerTo("x")).error).toMatchObject({ code: -32600 });
  agent.bridge.write("[]\n");
  expect((await agent.bridge.answerTo(null)).error).toMatchObject({ code: -32600 });
  await agent.finish();
});

test.each(["session/prompt", "session/load", "session/resume", "session/close", "session/set_mode"])(
  "ACP-INFO-UNKNOWNSESSION-001: %s of a session that is not there is rejected",
  async (method) => {
    const agent = await start();
    const params = { sessionId: randomUUID(), cwd: CWD, mcpServers: [], prompt: [{ type: "text", text: "x" }], modeId: "m" };
    expect((await agent.call(method, params)).error).toMatchObject({ code: -32002 });
    await agent.finish();
  },
);
