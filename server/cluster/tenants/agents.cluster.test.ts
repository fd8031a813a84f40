import { expect, test } from "vitest";
import { startEndpoint } from "../../agents/model/testing/start-endpoint.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

const ENCRYPTION_KEYS = `test:${Buffer.alloc(32).toString("base64")}`;

test("an agent that a tenant stores, replaces or deletes through one gateway applies to the next turn on another", async () => {
  const endpoint = await startEndpoint("openai", () => ({ steps: [{ text: "Hi" }] }));
  const cluster = await startTestCluster();
  const [owner, other] = [await cluster.start({ env: { ENCRYPTION_KEYS } }), await cluster.start({ env: { ENCRYPTION_KEYS } })];
  const store = (model: string) =>
    other.request("PUT", "/api/v1/agents/mine", { body: { api: "openai", url: endpoint.url, model, key: `key-of-${model}` } });
  expect((await store("first")).status).toBe(201);
  const client = await owner.connect();
  const sessionId = await client.createSession("mine", { name: "Named" });
  await client.join(sessionId);
  expect(await client.runTurn(sessionId, "Hello")).toMatchObject({ finalText: "Hi" });
  expect((await store("second")).status).toBe(200);
  expect(await client.runTurn(sessionId, "Hello")).toMatchObject({ finalText: "Hi" });
  expect(endpoint.requests.map(({ body, headers }) => [body.model, headers.authorization])).toEqual([
    ["first", "Bearer key-of-first"],
    ["second", "Bearer key-of-second"],
  ]);
  expect((await other.request("DELETE", "/api/v1/agents/mine")).status).toBe(204);
  expect(await client.runTurn(sessionId, "Hello")).toMatchObject({ type: "turn_error", code: "AGENT_NOT_FOUND" });
});

test("an MCP server that a tenant deletes through one gateway leaves a running agent on another", async () => {
  const cluster = await startTestCluster();
  const agents = new ScriptedAgents();
  const options = { catalogue: agents.catalogue, env: { ENCRYPTION_KEYS } };
  const [owner, other] = [await cluster.start(options), await cluster.start(options)];
  await other.request("PUT", "/api/v1/mcp-servers/docs", { body: { command: "docs" } });
  const client = await owner.connect();
  const sessionId = await client.createSession("scripted", { mcpServerNames: ["docs"] });
  await client.join(sessionId);
  const serversOfTurn = async () => {
    const ended = client.runTurn(sessionId, "Go");
    (await agents.next()).complete();
    await ended;
    return agents.context?.launchSettings.mcpServers;
  };
  expect(await serversOfTurn()).toMatchObject([{ name: "docs" }]);
  expect((await other.request("DELETE", "/api/v1/mcp-servers/docs")).status).toBe(204);
  expect(await serversOfTurn()).toEqual([]);
});
