import { expect, onTestFinished, test } from "vitest";
import type { McpAuthorization } from "../../../generated/gateway/types.ts";
import { HostedServer } from "../../agents/mcp/testing/hosted-server.ts";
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

test("two gateways renew the token of an MCP server once", async () => {
  const [cluster, hosted, agents] = [await startTestCluster(), await HostedServer.start(), new ScriptedAgents()];
  onTestFinished(() => hosted.close());
  const [first, second] = [await cluster.start({ catalogue: agents.catalogue }), await cluster.start({ catalogue: agents.catalogue })];
  const server = { name: "hosted", url: hosted.url };
  await first.request("PUT", "/api/v1/mcp-servers/hosted", { body: { url: hosted.url, oauth: {} } });
  const { url } = (await (await first.request("POST", "/api/v1/me/mcp-connections/hosted/authorize")).json()) as McpAuthorization;
  await second.request("POST", "/api/v1/me/mcp-connections/hosted/complete", { body: await hosted.signIn(url) });
  const contexts = [];
  for (const gateway of [first, second]) {
    const client = await gateway.connect();
    const sessionId = await client.createSession("scripted", { mcpServerNames: ["hosted"] });
    await client.join(sessionId);
    await Promise.all([client.runTurn(sessionId, "Go"), agents.next().then((turn) => turn.complete())]);
    contexts.push(agents.context);
  }
  const former = await contexts[0]?.mcpToken?.(server);
  const rejected = former && "token" in former ? former.token : expect.unreachable();
  const [one, other] = await Promise.all(contexts.map((context) => context?.mcpToken?.({ ...server, rejected })));
  expect([one, other, hosted.refreshes, hosted.revocations]).toEqual([{ token: expect.not.stringContaining(rejected) }, one, 1, 0]);
});
