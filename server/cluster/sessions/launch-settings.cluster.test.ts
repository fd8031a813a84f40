import { expect, test } from "vitest";
import { ScriptedAgents, scriptedSettings } from "../../agents/testing/scripted-agents.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

test("the next owner of a session starts its agent with its MCP servers and its mode", async () => {
  const cluster = await startTestCluster();
  const agents = new ScriptedAgents();
  agents.firstSettings = scriptedSettings("auto");
  const [first, second] = [await cluster.start({ catalogue: agents.catalogue }), await cluster.start({ catalogue: agents.catalogue })];
  const mcpServers = { tickets: { command: "old" } };
  const sessionId = await (await first.connect()).createSession("scripted", { mcpServers, settings: { modeId: "plan" } });
  const body = { command: "new", env: { TOKEN: "s3cr3t-token" } };
  for (const owner of [`sessions/${sessionId}/mcp-servers/tickets`, "agents/scripted/mcp-servers/docs"]) {
    expect((await second.request("PUT", `/api/v1/${owner}`, { body })).status).toBe(200);
  }
  await first.close();

  const client = await second.connect();
  await client.join(sessionId);
  const ended = client.runTurn(sessionId, "Go");
  (await agents.next()).complete();
  expect(await ended).toMatchObject({ type: "turn_complete" });
  const server = { command: "new", env: [{ name: "TOKEN", value: body.env.TOKEN }] };
  expect(agents.context?.launchSettings.mcpServers).toMatchObject([
    { name: "docs", ...server },
    { name: "tickets", ...server },
  ]);
  expect(client.eventsOf(sessionId).findLast(({ type }) => type === "settings.updated")).toMatchObject({
    modes: { currentModeId: "plan" },
  });
});
