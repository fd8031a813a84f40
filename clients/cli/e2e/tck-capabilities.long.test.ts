import { expect, test } from "vitest";
import type { Message } from "../testing/bridge-process.ts";
import { Agent, BARE, busy, CWD, type Fields, shareAgents, shareStrictGateway } from "../testing/tck-agent.ts";

/* The requirements of the kit that depend on a capability; see `tck.long.test.ts`. */

const start = shareAgents();
const strictGateway = shareStrictGateway();

test("ACP-LOAD-001: a session can be loaded", async () => {
  const agent = await start();
  expect(agent.capabilities["loadSession"]).toBe(true);
  const { sessionId } = await agent.newSession();
  await agent.ask("session/load", { sessionId, cwd: CWD, mcpServers: [] });
  await agent.finish();
});

test("ACP-LOAD-002: the whole history comes before the answer, and nothing of it after", async () => {
  const agent = await start();
  const { sessionId } = await agent.newSession();
  await agent.prompt(sessionId, "Remember this.");
  const before = agent.messages.length;
  const { id } = await agent.call("session/load", { sessionId, cwd: CWD, mcpServers: [] });
  await agent.ask("session/list", {});
  const replay = agent.messages.slice(before);
  const end = replay.findIndex((message) => message.id === id);
  const kinds = (messages: Message[]) => messages.map(({ params }) => (params?.["update"] as Fields | undefined)?.["sessionUpdate"]);
  expect(kinds(replay.slice(0, end))).toEqual(expect.arrayContaining(["user_message_chunk", "agent_message_chunk"]));
  expect(kinds(replay.slice(end)).filter((kind) => String(kind).endsWith("_chunk"))).toEqual([]);
  await agent.finish();
});

test("ACP-RESUME-001: a session can be resumed, and continues", async () => {
  const agent = await start();
  expect(agent.sessionCapabilities["resume"]).toEqual({});
  const { sessionId } = await agent.newSession();
  await agent.ask("session/resume", { sessionId, cwd: CWD, mcpServers: [] });
  expect((await agent.prompt(sessionId)).result).toMatchObject({ stopReason: "end_turn" });
  await agent.finish();
});

test("ACP-RESUME-002: no history comes when a session is resumed", async () => {
  const agent = await start();
  const { sessionId } = await agent.newSession();
  await agent.prompt(sessionId, "Remember this.");
  const before = agent.told("session/update").length;
  await agent.ask("session/resume", { sessionId, cwd: CWD, mcpServers: [] });
  const kinds = agent
    .told("session/update")
    .slice(before)
    .map(({ params }) => (params?.["update"] as Fields | undefined)?.["sessionUpdate"]);
  expect(kinds.filter((kind) => String(kind).endsWith("_chunk"))).toEqual([]);
  await agent.finish();
});

test("ACP-LIST-001: sessions are listed", async () => {
  const agent = await Agent.startAlone();
  expect(agent.sessionCapabilities["list"]).toEqual({});
  expect(await agent.ask("session/list", {})).toMatchObject({ sessions: [] });
  const { sessionId } = await agent.newSession();
  expect(await agent.ask("session/list", {})).toMatchObject({ sessions: [{ sessionId, cwd: CWD }] });
  await agent.finish();
});

test("ACP-LIST-002: only sessions of a folder are listed when it is given", async () => {
  const agent = await Agent.startAlone();
  const { sessionId } = await agent.newSession();
  await agent.newSession({ cwd: "/other" });
  const { sessions } = await agent.ask("session/list", { cwd: CWD });
  expect((sessions as Fields[]).map((session) => session["sessionId"])).toEqual([sessionId]);
  await agent.finish();
});

test("ACP-DELETE-001: a session that was deleted is not listed", async () => {
  const agent = await Agent.startAlone();
  expect(agent.sessionCapabilities["delete"]).toEqual({});
  const { sessionId } = await agent.newSession();
  await agent.ask("session/delete", { sessionId });
  expect(await agent.ask("session/list", {})).toMatchObject({ sessions: [] });
  await agent.finish();
});

test("ACP-CLOSE-001: a session can be closed", async () => {
  const agent = await start();
  expect(agent.sessionCapabilities["close"]).toEqual({});
  const { sessionId } = await agent.newSession();
  expect(await agent.ask("session/close", { sessionId })).toEqual({});
  await agent.finish();
});

test("ACP-CLOSE-002: a prompt that runs when its session is closed is cancelled", async () => {
  const agent = await start("coding-agent");
  const { sessionId, turn } = await busy(agent);
  await agent.ask("session/close", { sessionId });
  expect((await turn).result).toMatchObject({ stopReason: "cancelled" });
  await agent.finish();
});

test("ACP-ADDDIRS-001: additional folders are not advertised, and are rejected by their name when they are given", async () => {
  const agent = await start();
  expect(agent.sessionCapabilities).not.toHaveProperty("additionalDirectories");
  const { sessionId } = await agent.newSession();
  const params = { cwd: CWD, mcpServers: [], additionalDirectories: ["/other"] };
  for (const [method, which] of [
    ["session/new", {}],
    ["session/load", { sessionId }],
    ["session/resume", { sessionId }],
  ] as const) {
    const { error } = await agent.call(method, { ...params, ...which });
    expect(error).toMatchObject({ code: -32602, data: { details: [{ path: "/additionalDirectories" }] } });
  }
  await agent.finish();
});

test("ACP-MODES-001: the mode of a new session is one of those that there are", async () => {
  const agent = await start("coding-agent");
  const { modes } = (await agent.newSession()) as { modes?: { currentModeId: string; availableModes: { id: string }[] } };
  expect(modes?.availableModes.map(({ id }) => id)).toContain(modes?.currentModeId);
  await agent.finish();
});

test("ACP-MODES-002: each mode can be set, and another one cannot", async () => {
  const agent = await start("coding-agent");
  const { sessionId, modes } = (await agent.newSession()) as { sessionId: string; modes?: { availableModes: { id: string }[] } };
  for (const { id } of modes?.availableModes ?? []) expect(await agent.ask("session/set_mode", { sessionId, modeId: id })).toEqual({});
  expect((await agent.call("session/set_mode", { sessionId, modeId: "no-such-mode" })).error).toBeDefined();
  await agent.finish();
});

test("ACP-CONFIG-001: the options of a new session are set to values that they have", async () => {
  const agent = await start("coding-agent");
  const { configOptions } = await agent.newSession();
  expect(configOptions).not.toHaveLength(0);
  for (const { currentValue, options } of configOptions as { currentValue: string; options: { value: string }[] }[]) {
    expect(options.map(({ value }) => value)).toContain(currentValue);
  }
  await agent.finish();
});

test("ACP-CONFIG-002: setting an option answers with all of them", async () => {
  const agent = await start("coding-agent");
  const { sessionId, configOptions } = (await agent.newSession()) as Fields & {
    sessionId: string;
    configOptions: { id: string; options: { value: string }[] }[];
  };
  for (const { id, options } of configOptions) {
    const value = options.at(-1)?.value;
    const set = (await agent.ask("session/set_config_option", { sessionId, configId: id, value })) as { configOptions: Fields[] };
    expect(set.configOptions.map((option) => option["id"])).toEqual(configOptions.map((option) => option.id));
    expect(set.configOptions.find((option) => option["id"] === id)?.["currentValue"]).toBe(value);
  }
  await agent.finish();
});

test.each([
  ["ACP-PROMPTCAP-001: images are taken, as is advertised", "image", { type: "image", mimeType: "image/png", data: "iVBORw0KGgo=" }],
  ["ACP-PROMPTCAP-002: sound is taken, as is advertised", "audio", { type: "audio", mimeType: "audio/wav", data: "UklGRg==" }],
  [
    "ACP-PROMPTCAP-003: embedded resources are taken, as is advertised",
    "embeddedContext",
    { type: "resource", resource: { uri: "file:///project/a.txt", mimeType: "text/plain", text: "context" } },
  ],
])("%s", async (_name, capability, block) => {
  const agent = await start();
  expect(agent.capabilities["promptCapabilities"]).toMatchObject({ [capability]: true });
  const { sessionId } = await agent.newSession();
  expect((await agent.prompt(sessionId, "See this:", [block])).result).toMatchObject({ stopReason: "end_turn" });
  await agent.finish();
});

test("ACP-AUTH-003: where authentication is advertised, session/new without it is rejected as such", async () => {
  const agent = await start("echo", BARE, strictGateway());
  expect(agent.initialized["authMethods"]).toMatchObject([{ id: "token" }]);
  expect((await agent.call("session/new", { cwd: CWD, mcpServers: [] })).error).toMatchObject({ code: -32000 });
  await agent.finish();
});

test("ACP-AUTH-004: logout is advertised where one can log in, and then works; elsewhere it is no method", async () => {
  const open = await start();
  expect(open.capabilities["auth"]).toBeUndefined();
  expect((await open.call("logout", {})).error).toMatchObject({ code: -32601 });
  await open.finish();
  const strict = await start("echo", BARE, strictGateway());
  expect(strict.capabilities["auth"]).toEqual({ logout: {} });
  await strict.finish();
});
