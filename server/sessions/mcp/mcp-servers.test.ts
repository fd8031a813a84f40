import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { McpServerPage, Session } from "../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { TransferClient } from "../../features/import-export/testing/transfer-client.ts";
import { apiOf, filesWith, OPERATOR, whenPurged } from "../../features/tenants/testing/test-tenants.ts";
import { type SharedGatewayOptions, useGateway } from "../../test/fixtures/shared-gateway.ts";

const SECRET = "s3cr3t-of-the-server";
const PROGRAM = { command: "tickets", args: [`--key=${SECRET}`], env: { TICKETS_TOKEN: SECRET } };
const REMOTE = { url: `http://127.0.0.1:9/${SECRET}`, headers: { Authorization: `Bearer ${SECRET}` } };
const OF_AGENT = "agents/scripted/mcp-servers";

async function stage({ config, ...options }: SharedGatewayOptions = {}) {
  const agents = new ScriptedAgents();
  agents.catalogue.add({
    codex: { runtime: "acp", command: "codex-acp", mcpServers: { shared: { ...PROGRAM, command: "./bin/tickets" } } },
    reader: { runtime: "ensemble", api: "openai", model: "m", tools: ["files", "mcp"] },
  });
  const networks = { webhookNetworks: ["127.0.0.1"], integrationNetworks: ["127.0.0.1"] };
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue, config: { ...networks, ...config }, ...options });
  const call = (method: string, path: string, body?: unknown, token = "acme~ada") =>
    gateway.request(method, `/api/v1/${path}`, { token, body });
  const create = async (body: object) =>
    ((await (await call("POST", "sessions", { agentType: "scripted", ...body })).json()) as Session).id;
  const client = await gateway.connect("acme~ada");
  /** Runs a turn, and returns the names of the servers that its agent has. */
  const turn = async (sessionId: string, during: () => Promise<unknown> = async () => undefined) => {
    await client.join(sessionId);
    const running = client.runTurn(sessionId, "Go");
    const started = await agents.next();
    await during();
    started.complete();
    expect(await running).toMatchObject({ type: "turn_complete" });
    return agents.context?.launchSettings.mcpServers?.map(({ name }) => name);
  };
  return { gateway, agents, client, call, create, turn };
}

test("servers survive a rewind, a restart and a fork, and their secrets stay encrypted", async () => {
  const first = await stage({ isPrivate: true });
  await first.call("PUT", `${OF_AGENT}/docs`, REMOTE);
  await first.call("PUT", `${OF_AGENT}/tickets`, REMOTE);
  const sessionId = await first.create({ mcpServers: { tickets: PROGRAM } });
  await first.turn(sessionId);
  const turnId = first.client.eventsOf(sessionId).find((event) => event.type === "turn_started")?.turnId;
  expect((await first.call("POST", `sessions/${sessionId}/rewind`, { turnId })).status).toBe(202);
  await first.gateway.close();
  expect(await readFile(join(first.gateway.dataDir, "tenants/acme/registry.db"), "latin1")).not.toContain(SECRET);

  const { agents, call, turn } = await stage({ dataDir: first.gateway.dataDir });
  const withoutMcp = await call("POST", `sessions/${sessionId}/fork`, { agentType: "echo" });
  expect(await withoutMcp.text()).toContain("cannot use the session's MCP server tickets");
  const fork = (await (await call("POST", `sessions/${sessionId}/fork`, {})).json()) as Session;
  expect(await turn(sessionId)).toEqual(["docs", "tickets"]);
  expect((await call("DELETE", `sessions/${sessionId}`)).status).toBe(204);
  await turn(fork.id);
  expect(agents.context?.launchSettings).toMatchObject({
    secrets: [SECRET, SECRET],
    mcpServers: [
      { name: "docs", type: "http", url: REMOTE.url, headers: [{ name: "Authorization", value: `Bearer ${SECRET}` }] },
      { name: "tickets", command: "tickets", args: PROGRAM.args, env: [{ name: "TICKETS_TOKEN", value: SECRET }] },
    ],
  });
  expect(((await (await call("GET", `sessions/${fork.id}/mcp-servers`)).json()) as McpServerPage).items).toEqual([
    { name: "docs", type: "http", source: "agent", origin: "http://127.0.0.1:9", secretNames: ["Authorization"] },
    { name: "tickets", type: "stdio", source: "session", command: "tickets", secretNames: ["TICKETS_TOKEN"] },
  ]);
  for (const path of ["journal", "audit", `sessions/${fork.id}/export`]) {
    const response = await call("GET", path);
    expect([response.status, (await response.text()).includes(SECRET)]).toEqual([200, false]);
  }
  expect(await (await call("GET", OF_AGENT, undefined, "other~eve")).json()).toMatchObject({ items: [] });
});

test("a change reaches the next turn, and does not disturb the running one", async () => {
  const { agents, call, create, turn } = await stage();
  const sessionId = await create({});
  const path = `sessions/${sessionId}/mcp-servers/tickets`;
  expect(await turn(sessionId, () => call("PUT", path, PROGRAM))).toEqual([]);
  expect(await turn(sessionId)).toEqual(["tickets"]);
  expect(await turn(sessionId)).toEqual(["tickets"]);
  expect((await call("DELETE", path)).status).toBe(204);
  expect([await turn(sessionId), agents.started]).toEqual([[], 3]);
});

test("a server that is invalid, or that the caller or the agent may not use, is rejected", async () => {
  const { call, create } = await stage();
  for (const [agentType, docs, field] of [
    ["scripted", {}, "command"],
    ["scripted", { ...PROGRAM, ...REMOTE }, "command"],
    ["scripted", { ...PROGRAM, env: { "A=B": "" } }, "env"],
    ["scripted", { ...PROGRAM, args: ["\0"] }, "args"],
    ["scripted", { url: "file:///docs" }, "url"],
    ["scripted", { url: "http://127.0.0.2:9" }, "url"],
    ["scripted", { ...REMOTE, headers: { A: "b\r\nC: d" } }, "headers"],
    ["echo", PROGRAM, "command"],
    ["reader", PROGRAM, "command"],
    ["codex", { ...REMOTE, type: "sse" }, "url"],
  ] as const) {
    const created = await call("POST", "sessions", { agentType, mcpServers: { docs } });
    expect(await created.json()).toMatchObject({ code: "INVALID_MESSAGE", details: [{ path: `/body/mcpServers/docs/${field}` }] });
    const written = await call("PUT", `agents/${agentType}/mcp-servers/docs`, docs);
    expect(await written.json()).toMatchObject({ code: "INVALID_MESSAGE", details: [{ path: `/body/${field}` }] });
  }
  expect((await call("POST", "sessions", { agentType: "scripted", mcpServers: { "a b": PROGRAM } })).status).toBe(400);
  expect(await (await call("GET", "sessions")).json()).toMatchObject({ items: [] });
  expect((await call("PUT", "agents/reader/mcp-servers/docs", REMOTE)).status).toBe(200);
  expect((await call("DELETE", "agents/codex/mcp-servers/shared")).status).toBe(404);
  expect(await (await call("GET", "agents/codex/mcp-servers")).json()).toMatchObject({
    items: [{ name: "shared", source: "catalogue", command: "tickets" }],
  });
  const misspelt = await call("PUT", `${OF_AGENT}/docs`, { url: REMOTE.url, header: REMOTE.headers });
  expect(await misspelt.json()).toMatchObject({ code: "INVALID_MESSAGE", detail: expect.stringContaining('"header" is not a known') });

  const { key } = (await (await call("POST", "api-keys", { name: "Creates", permissions: ["session:create"] })).json()) as { key: string };
  expect((await call("POST", "sessions", { agentType: "scripted" }, key)).status).toBe(201);
  expect((await call("POST", "sessions", { agentType: "scripted", mcpServers: { docs: PROGRAM } }, key)).status).toBe(403);

  const mcpServers = Object.fromEntries(Array.from({ length: LIMITS.mcpServers }, (_, index) => [`s${index}`, PROGRAM]));
  expect((await call("POST", "sessions", { agentType: "scripted", mcpServers: { ...mcpServers, more: PROGRAM } })).status).toBe(400);
  const full = `sessions/${await create({ mcpServers })}/mcp-servers`;
  expect([(await call("PUT", `${full}/s0`, REMOTE)).status, (await call("PUT", `${full}/more`, REMOTE)).status]).toEqual([200, 400]);
});

test("servers outlast a rotation of keys, lend their secrets to no other, and end with their tenant", async () => {
  const [old, next] = [keyNamed("old"), keyNamed("new")];
  const first = await stage({ config: { encryptionKeys: [old] } });
  const { dataDir } = first.gateway;
  await first.call("PUT", `${OF_AGENT}/docs`, REMOTE);
  const sessionId = await first.create({});
  const own = `sessions/${sessionId}/mcp-servers`;
  expect((await first.call("PUT", `${own}/zqtickets`, PROGRAM, "acme~bob")).status).toBe(200);
  expect((await first.call("PUT", `${own}/docs`, { url: "http://127.0.0.1:9/bob" }, "acme~bob")).status).toBe(200);
  expect((await first.call("PUT", `${OF_AGENT}/docs`, { url: "http://127.0.0.1:9/bob" }, "acme~bob")).status).toBe(403);
  await first.gateway.close();

  const second = await stage({ dataDir, config: { encryptionKeys: [next, old] } });
  expect(await (await second.call("POST", "credentials/rotate", {})).json()).toMatchObject({ reencrypted: 3, unreadable: 0 });
  await second.gateway.close();

  const { gateway, agents, turn } = await stage({ dataDir, config: { encryptionKeys: [next], operators: ["olga"] } });
  await turn(sessionId);
  expect(agents.context?.launchSettings.mcpServers).toMatchObject([{ url: "http://127.0.0.1:9/bob", headers: [] }, { args: PROGRAM.args }]);
  expect((await new TransferClient(gateway).export()).problems).toEqual([
    "warning agents/scripted/ MCP servers are not exported. Set them again after an import: docs.",
    `warning sessions/${sessionId}/ MCP servers are not exported. Set them again after an import: docs, zqtickets.`,
  ]);

  const operator = apiOf(gateway.url, OPERATOR);
  expect(filesWith(dataDir, "zqtickets")).not.toEqual([]);
  expect(await operator("POST", "tenants/acme/purge", { name: "acme" })).toMatchObject({ status: 202 });
  await whenPurged(operator, "acme");
  expect(filesWith(dataDir, "zqtickets")).toEqual([]);
});

function keyNamed(id: string) {
  return { id, value: randomBytes(32).toString("base64") };
}

test("an agent has its servers again after an idle exit, and is asked for its settings without them", async () => {
  const { agents, client, call, create, turn } = await stage();
  const driven = agents.catalogue.driven.bind(agents.catalogue);
  agents.catalogue.driven = (agentType) => ({ ...driven(agentType), idleMs: 50 });
  await call("PUT", `${OF_AGENT}/docs`, REMOTE);
  const sessionId = await create({ mcpServers: { tickets: PROGRAM } });
  await turn(sessionId);
  await expect.poll(() => client.eventsOf(sessionId).at(-1)).toMatchObject({ status: "inactive" });
  expect([await turn(sessionId), agents.started]).toEqual([["docs", "tickets"], 2]);
  expect((await call("GET", "agents/scripted/settings")).status).toBe(200);
  expect(agents.context?.launchSettings.mcpServers).toEqual([]);
});

test("a session has the servers of the tenant that it names, as they are when its agent starts", async () => {
  const { agents, client, call, create, turn } = await stage();
  const fork = async (id: string, body: object) => ((await (await call("POST", `sessions/${id}/fork`, body)).json()) as Session).id;
  const credentials = { Authorization: "DOCS_TOKEN" };
  await call("PUT", "mcp-servers/tickets", REMOTE);
  await call("PUT", "mcp-servers/docs", REMOTE);
  const sessionId = await create({ mcpServerNames: ["docs"] });
  await call("PUT", "mcp-servers/docs", { url: REMOTE.url, credentials });
  await client.join(sessionId);
  expect(await client.runTurn(sessionId, "Go")).toMatchObject({ message: expect.stringContaining("needs the credential DOCS_TOKEN") });
  await call("PUT", "credentials/DOCS_TOKEN", { value: "of-the-tenant" });
  expect(await turn(sessionId)).toEqual(["docs"]);
  expect(agents.context?.launchSettings).toMatchObject({
    secrets: expect.arrayContaining(["of-the-tenant"]),
    mcpServers: [{ headers: [{ name: "Authorization", value: "Bearer of-the-tenant" }] }],
  });
  const view = { name: "docs", type: "http", origin: "http://127.0.0.1:9" };
  expect(((await (await call("GET", `sessions/${sessionId}/mcp-servers`)).json()) as McpServerPage).items).toEqual([
    { ...view, source: "session", ofTenant: true, secretNames: ["Authorization"] },
  ]);
  expect(((await (await call("GET", "mcp-servers")).json()) as McpServerPage).items[0]).toEqual({ ...view, secretNames: [], credentials });
  expect(await turn(await create({}))).toEqual([]);
  expect(await turn(await fork(sessionId, {}))).toEqual(["docs"]);
  expect(await turn(await fork(sessionId, { mcpServerNames: ["tickets"] }))).toEqual(["tickets"]);
  const later = await fork(sessionId, {});
  expect((await call("DELETE", "mcp-servers/docs")).status).toBe(204);
  expect(await turn(later)).toEqual([]);
});

test("a change of a tenant's server or of its credential reaches the next turn, and restarts no other agent", async () => {
  const { agents, client, call, create, turn } = await stage();
  const server = { url: REMOTE.url, credentials: { Authorization: "DOCS_TOKEN" } };
  await call("PUT", "credentials/DOCS_TOKEN", { value: "first" });
  await call("PUT", "mcp-servers/docs", server);
  expect(await (await call("GET", "credentials/DOCS_TOKEN")).json()).toMatchObject({ usedBy: ["mcp-servers/docs"] });
  const [sessionId, unaffected] = [await create({ mcpServerNames: ["docs"] }), await create({ mcpServers: { docs: REMOTE } })];
  await turn(unaffected);
  await turn(sessionId);
  for (const [path, body, expected] of [
    ["credentials/DOCS_TOKEN", { value: "second" }, { headers: [{ value: "Bearer second" }] }],
    [
      "agents/mine",
      { api: "openai", url: REMOTE.url, model: "m", apiKey: "DOCS_TOKEN", key: "third" },
      { headers: [{ value: "Bearer third" }] },
    ],
    ["mcp-servers/docs", { ...server, url: `${REMOTE.url}/new` }, { url: `${REMOTE.url}/new` }],
  ] as const) {
    expect((await call("PUT", path, body)).ok).toBe(true);
    await turn(sessionId);
    expect(agents.context?.launchSettings.mcpServers).toMatchObject([expected]);
  }
  await call("DELETE", "credentials/DOCS_TOKEN");
  expect(await client.runTurn(sessionId, "Go")).toMatchObject({ message: expect.stringContaining("needs the credential DOCS_TOKEN") });
  await call("PUT", "mcp-servers/docs", REMOTE);
  expect(await turn(sessionId, () => call("DELETE", "mcp-servers/docs"))).toEqual(["docs"]);
  expect(await turn(sessionId)).toEqual([]);
  const started = agents.started;
  await turn(unaffected);
  expect(agents.started).toBe(started);
});

test("an invalid server of the tenant, or a name that a session cannot use, is rejected", async () => {
  const { client, call, create } = await stage();
  for (const [body, field] of [
    [{}, "command"],
    [{ url: "http://127.0.0.2:9" }, "url"],
    [{ ...REMOTE, credentials: { authorization: "TOKEN" } }, "credentials"],
    [{ ...REMOTE, credentials: { "a b": "TOKEN" } }, "credentials"],
  ] as const) {
    expect(await (await call("PUT", "mcp-servers/docs", body)).json()).toMatchObject({ details: [{ path: `/body/${field}` }] });
  }
  expect((await call("PUT", "mcp-servers/docs", PROGRAM)).status).toBe(403);
  expect(await (await call("GET", "mcp-servers")).json()).toMatchObject({ items: [] });

  await call("PUT", "mcp-servers/docs", REMOTE);
  const chosen = { agentType: "scripted", mcpServerNames: ["docs"] };
  for (const [body, token] of [
    [chosen, "other~eve"],
    [{ ...chosen, agentType: "echo" }, "acme~ada"],
    [{ ...chosen, mcpServers: { docs: REMOTE } }, "acme~ada"],
  ] as const) {
    expect(await (await call("POST", "sessions", body, token)).json()).toMatchObject({ details: [{ path: "/body/mcpServerNames/0" }] });
  }
  const sessionId = await create({ ...chosen, agentType: "codex" });
  await call("PUT", "mcp-servers/docs", { ...REMOTE, type: "sse" });
  await client.join(sessionId);
  expect(await client.runTurn(sessionId, "Go")).toMatchObject({ message: expect.stringContaining("does not support the transport sse") });
});
