import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type AgentContext, emptyContext } from "../../agents/runtime/agent-runtime.ts";
import { ScriptedAgents, scriptedSettings } from "../../agents/testing/scripted-agents.ts";
import { memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { AccessTenant, type ApiRequest } from "../../test/fixtures/access-tenant.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import type { TestClient } from "../../test/fixtures/test-client.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { RawClient } from "../../transports/acp/testing/raw-client.ts";
import { SessionHomes } from "../homes/session-homes.ts";
import { ConversationsService } from "./conversations-service.ts";

/** Runs a turn, and returns what its agent knew. The agent stores the prompt as its memory, and as the name of a file. */
async function runTurn(agents: ScriptedAgents, client: TestClient, sessionId: string, text: string) {
  const ended = client.runTurn(sessionId, text);
  const { output, complete } = await agents.next();
  const { conversation, memory, launchSettings, workspace } = agents.context as AgentContext;
  const prompts = (await conversation.events(0, 1e6)).flatMap((event) => (event.type === "turn_started" ? [event.text] : []));
  expect([await conversation.count(), (await conversation.newest(1e6)).length]).toEqual([prompts.length * 2, prompts.length * 2]);
  const known = { prompts, memory: await memory.read(), instructions: launchSettings.instructions, report: emptyContext(launchSettings) };
  await Promise.all([memory.write(text), writeFile(join(workspace, text), "")]);
  output.emit({ type: "usage.updated", inputTokens: 7, outputTokens: 1, context: { used: 8, size: 100 } });
  complete();
  return { ...known, workspace, end: await ended };
}

async function openSession(fields: Record<string, unknown> = {}) {
  const agents = new ScriptedAgents();
  agents.firstSettings = scriptedSettings();
  const tenant = await AccessTenant.open({ catalogue: agents.catalogue });
  const client = await tenant.gateway.connect("acme~ada");
  const sessionId = await client.createSession("scripted", fields);
  await client.join(sessionId);
  const path = `sessions/${sessionId}`;
  const start = (body: object = {}): ApiRequest => [`POST ${path}/conversations`, body];
  return { agents, tenant, client, sessionId, path, start, run: (text: string, id = sessionId) => runTurn(agents, client, id, text) };
}

test("the agent of a new conversation has the files and the summary, and forks and rewinds have the conversation of their time", async () => {
  const { tenant, client, sessionId, path, start, run } = await openSession({ instructions: "Be brief." });
  await run("mango");
  const { end } = await run("lychee");
  await client.request({ type: "set_mode", sessionId, modeId: "plan" }, "ack");
  await tenant.ok("ada", ...start({ summary: "Fruit" }));
  expect((await (await tenant.gateway.connect("acme~eve")).join(sessionId)).context).toBeUndefined();
  const instructions = expect.stringMatching(/^Be brief.*Fruit/s);
  const first = await run("papaya");
  expect(first).toMatchObject({ prompts: [], memory: null, instructions, report: { how: "lost", leftOut: 4, isIntended: true } });
  expect(existsSync(join(first.workspace, "mango"))).toBe(true);
  expect(await tenant.ok("ada", `GET ${path}/settings`)).toMatchObject({ modes: { currentModeId: "plan" } });
  expect(await tenant.ok("ada", `POST ${path}/conversations/summary`)).toEqual({ summary: "Fruit\n\nUser: papaya", source: "plain" });

  const exported = async () => (await tenant.call("ada", `GET ${path}/export?format=markdown`)).text;
  expect(await exported()).toMatch(/mango.*lychee.*## New conversation with scripted.*Fruit.*papaya/s);
  for (const word of ["mango", "papaya"])
    await expect.poll(async () => (await tenant.call("ada", `GET search?q=${word}`)).text).toContain('"message"');

  const inFork = async (body: object) => {
    const { id } = await tenant.ok("ada", `POST ${path}/fork`, body);
    await client.join(id);
    return run("fork", id);
  };
  expect(await inFork({})).toMatchObject({ prompts: ["papaya"], instructions });
  expect(await inFork({ seq: end.seq })).toMatchObject({ prompts: ["mango", "lychee"], instructions: "Be brief." });
  await tenant.ok("ada", `POST ${path}/rewind`, { turnId: first.end.turnId });
  expect(await run("again")).toMatchObject({ prompts: [], instructions });
  await tenant.ok("ada", `POST ${path}/rewind`, { turnId: end.turnId });
  expect(await run("back")).toMatchObject({ prompts: ["mango"], instructions: "Be brief.", report: null });
  expect(await exported()).not.toContain("New conversation");
});

test("another agent starts without the settings of the former one, and each is accounted for its own turns", async () => {
  const { tenant, client, sessionId, path, start, run } = await openSession({ settings: { modeId: "auto" } });
  await run("one");
  await tenant.ok("ada", ...start({ agentType: "echo" }));
  await client.next("session_updated", ({ session }) => session.agentType === "echo");
  expect(await tenant.ok("ada", `GET ${path}/settings`)).toMatchObject({ modes: null });
  expect(await client.runTurn(sessionId, "two")).toMatchObject({ finalText: expect.stringContaining("two") });
  await tenant.ok("ada", ...start({ agentType: "scripted", settings: { modeId: "plan" } }));
  await run("three");
  expect(await tenant.ok("ada", `GET ${path}/settings`)).toMatchObject({ modes: { currentModeId: "plan" } });

  const turnsBy = async (group: string) => {
    const items: { key: string; turns: number }[] = (await tenant.ok("ada", `GET billing/usage?by=${group}`)).items;
    return items.map(({ key, turns }) => `${key ?? ""} ${turns}`).sort();
  };
  expect([await turnsBy("agent"), await turnsBy("model")]).toEqual([["echo 1", "scripted 2"], [" 3"]]);
  expect((await tenant.call("ada", "GET audit")).text).toContain("session.conversation_started");
});

test("a request that is rejected leaves the conversation and its agent alone", async () => {
  const { agents, tenant, client, sessionId, path, start, run } = await openSession({ mcpServers: { tool: { command: "env" } } });
  const codeOf = async (body: object) => (await tenant.call("ada", ...start(body))).body.code;
  const ended = client.runTurn(sessionId, "one");
  const turn = await agents.next();
  expect(await codeOf({})).toBe("TURN_IN_PROGRESS");
  turn.complete();
  await ended;
  expect([await codeOf({ agentType: "nobody" }), await codeOf({ agentType: "echo" })]).toEqual(["AGENT_NOT_FOUND", "INVALID_MESSAGE"]);
  expect(await codeOf({ settings: { modeId: "plan" } })).toBe("INVALID_MESSAGE");
  expect([(await run("two")).prompts, agents.started]).toEqual([["one"], 1]);
  await tenant.ok("ada", `POST ${path}/archive`);
  expect(await codeOf({})).toBe("SESSION_ARCHIVED");
});

test("choosing another agent needs session:create", async () => {
  const { tenant, path, start } = await openSession();
  await tenant.expectNeeds(["session:create"], start({ agentType: "echo" }), path);
  await tenant.limitBob("session:create");
  await tenant.ok("bob", ...start({ agentType: "echo" }));
});

test.each([
  [{ before: "narrow" }, /^CONFLICT.*has a sandbox/],
  [{ after: "narrow" }, /passed/],
  [{ before: "wide", after: "narrow", terminals: [{}] }, /^CONFLICT.*terminals/],
  [{ before: "wide", after: "narrow", terminals: [{ exitCode: 0 }] }, /passed/],
  [{ before: "wide", after: "wide", terminals: [{}] }, /passed/],
  [{ folder: "/project", runtime: "podium" }, /^CONFLICT.*editor/],
  [{ folder: "/project", runtime: "acp" }, /passed/],
])("another agent takes over a workspace only if no rule is lost: %j", async (given: Record<string, unknown>, expected) => {
  const ignore = () => undefined;
  const service = new ConversationsService(
    stub({
      approvers: { admit: ignore },
      catalogues: { of: () => ({ check: ignore, entries: new Map([["after", given]]) }) },
      sandboxPolicy: { isolationOf: (agentType: string) => given[agentType] },
      hosts: { processesOf: () => ({ sessions: new Map([["id", { items: given["terminals"] }]]) }) },
      mcpServers: { checkAgent: pass },
    }),
  );
  const session = { assertBetweenTurns: ignore, record: { id: "id", agentType: "before", inPlaceFolder: given["folder"] ?? null } };
  expect(await outcomeOf(() => service.start({ agentType: "after" }, stub({ session, membership: memberWithout() })))).toMatch(expected);
});

test("a home loses the sign-in of an agent that is replaced, and keeps other files", async () => {
  const layout = new Layout(await temporaryFolder());
  const id = crypto.randomUUID();
  const paths = [".claude.json", ".bash_history"].map((name) => join(layout.home(id), name));
  await mkdir(layout.home(id), { recursive: true });
  for (const path of paths) await writeFile(path, "");
  const homes = new SessionHomes(
    stub({ layout, env: {}, catalogue: { driven: () => ({ entry: { runtime: "acp", command: "claude-agent-acp" } }) } }),
  );
  for (const isReplaced of [false, true]) {
    await homes.removeConversations(id, "claude", "", isReplaced);
    expect(paths.map(existsSync)).toEqual([!isReplaced, true]);
  }
});

test("the next gateway has the agent and the summary, and discards the memory that a crash has left", async () => {
  const agents = new ScriptedAgents();
  const options = { catalogue: agents.catalogue, dataDir: await temporaryFolder() };
  const first = await startTestGateway(options);
  const before = await first.connect();
  const sessionId = await before.createSession("echo");
  await before.join(sessionId);
  const { seq } = await before.runTurn(sessionId, "mango");
  await before.request({ type: "start_conversation", sessionId, agentType: "scripted", summary: "Fruit" }, "ack");
  await first.close();
  // The state directly after the commit of the event.
  const layout = new Layout(options.dataDir);
  await mkdir(layout.restoring(sessionId));
  await writeFile(join(layout.restoring(sessionId), "plan.json"), JSON.stringify({ afterSeq: seq, forgetsAgent: true, targets: [] }));
  await writeFile(layout.agentMemory(sessionId), "mango");

  const client = await (await startTestGateway(options)).connect();
  await client.join(sessionId);
  expect(await runTurn(agents, client, sessionId, "next")).toMatchObject({
    prompts: [],
    memory: null,
    instructions: expect.stringContaining("Fruit"),
  });
});

test("/clear of an editor starts a conversation instead of a turn", async () => {
  const { tenant, sessionId, run } = await openSession();
  await run("mango");
  const editor = await RawClient.initialized(tenant.gateway.url, { token: "acme~ada" });
  await editor.result("session/load", { sessionId, cwd: "/", mcpServers: [] });
  const clear = (summary: string) => ({ sessionId, prompt: [{ type: "text", text: `/clear ${summary}` }] });
  expect(await editor.refusal("session/prompt", clear("a".repeat(20_001)))).toBe("INVALID_MESSAGE");
  expect(await editor.result("session/prompt", clear("Fruit"))).toEqual({ stopReason: "end_turn" });
  await editor.next((message) => /agent_message_chunk.*New conversation.*Fruit/.test(JSON.stringify(message)));
  expect(await run("next")).toMatchObject({ prompts: [], instructions: expect.stringContaining("Fruit") });
});
