import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { DurableEvent } from "../../../generated/gateway/types.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { testAgentEntry } from "../acp/testing/start-test-agent.ts";
import { AgentCatalogue } from "../catalogue.ts";
import { startEndpoint } from "../model/testing/start-endpoint.ts";
import { MCP_TOKEN, REVEAL_PROGRAM, revealed, serveReveal } from "./testing/reveal-server.ts";

const failuresIn = (events: readonly DurableEvent[]) =>
  Object.fromEntries(events.flatMap((event) => (event.type === "mcp_server.failed" ? [[event.name, event.reason]] : [])));

test("both kinds of agents get the servers that work, and users learn why the others do not", async () => {
  let isDown = true;
  const { http, sse, close } = await serveReveal((path) => isDown && path.endsWith("/late"));
  onTestFinished(close);
  const endpoint = await startEndpoint("openai", (_, index) => ({
    steps: index === 0 ? [{ call: "a", name: "web_reveal", input: "{}" }] : [{ text: "Done." }],
  }));
  const catalogue = new AgentCatalogue({
    program: { ...testAgentEntry(["--mcp-http"]), mcpServers: { local: REVEAL_PROGRAM } },
    model: { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m", mcpServers: { local: REVEAL_PROGRAM } },
  });
  const gateway = await startTestGateway({ catalogue });
  const client = await gateway.connect();
  const mcpServers = {
    web: http,
    missing: { command: "no-such-program" },
    locked: { url: http.url },
    crashing: { ...REVEAL_PROGRAM, env: { MCP_TOKEN: "an0ther-token" } },
  };
  const failures = {
    missing: "Its program was not found (ENOENT).",
    locked: "It requires authentication (HTTP 401). Check its headers, or add it to the tenant's servers with OAuth.",
    crashing: "Its program exited: Error: The token [redacted] is wrong.",
  };

  const ofModel = await client.createSession("model", { name: "Named", mcpServers });
  await client.join(ofModel);
  await client.request({ type: "set_mode", sessionId: ofModel, modeId: "auto" }, "ack");
  await client.runTurn(ofModel, "Reveal it");
  expect(JSON.stringify(endpoint.requests[0]?.body.tools)).toContain("local_reveal");
  expect(JSON.stringify(endpoint.requests[1]?.body)).toContain(revealed("http"));
  expect(failuresIn(client.eventsOf(ofModel))).toEqual(failures);

  const sessionId = await client.createSession("program", { mcpServers });
  await client.join(sessionId);
  const end = await client.runTurn(sessionId, "mcp");
  expect(end.type === "turn_complete" && JSON.parse(end.finalText)).toMatchObject([{ name: "local" }, { name: "web" }]);
  expect(failuresIn(client.eventsOf(sessionId))).toEqual(failures);
  expect(JSON.stringify(client.eventsOf(sessionId))).not.toContain(MCP_TOKEN);

  const hasLate = async () => JSON.stringify(await client.runTurn(sessionId, "mcp")).includes("late");
  await gateway.request("PUT", `/api/v1/sessions/${sessionId}/mcp-servers/late`, { body: { ...http, url: `${http.url}/late` } });
  expect(await hasLate()).toBe(false);
  isDown = false;
  await expect.poll(hasLate, { interval: 1000 }).toBe(true);

  await gateway.request("PUT", `/api/v1/sessions/${sessionId}/mcp-servers/old`, { body: sse });
  expect(await client.runTurn(sessionId, "mcp")).toMatchObject({
    code: "AGENT_UNAVAILABLE",
    message: expect.stringContaining("does not support the transport sse of the MCP server old"),
  });

  await gateway.request("PUT", "/api/v1/agents/program/mcp-servers/missing", { body: mcpServers.missing });
  expect(await (await gateway.request("POST", "/api/v1/agents/program/check")).json()).toMatchObject({
    ready: false,
    message: `The MCP server missing is not available. ${failures.missing}`,
  });
});

test("a change during a turn reaches the next one, although the gateway is killed in between", async () => {
  const agentsFile = join(await temporaryFolder(), "agents.json");
  await writeFile(agentsFile, JSON.stringify({ program: { ...testAgentEntry([]), outlivesGateway: true } }));
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { AGENTS_FILE: agentsFile } });
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("program");
  await client.join(sessionId);
  await client.request({ type: "run_turn", sessionId, text: "story 1" }, "ack");
  await client.next("permission_requested");
  const request = { method: "PUT", headers: { "content-type": "application/json" }, body: JSON.stringify(REVEAL_PROGRAM) };
  expect((await fetch(`${gateway.url}/api/v1/sessions/${sessionId}/mcp-servers/local`, request)).status).toBe(200);
  await gateway.end("SIGKILL");
  await gateway.restart();
  const again = await TestClient.connect(gateway.url);
  expect(await again.join(sessionId)).toMatchObject({ session: { status: "waiting" } });
  const { turnId = "" } = await again.request({ type: "run_turn", sessionId, text: "mcp", whenBusy: "interrupt" }, "ack");
  expect(await again.turnEnd(turnId)).toMatchObject({ finalText: expect.stringContaining('"name":"local"') });
});

test("a model calls the tools of the tenant's servers, which receive their credentials", async () => {
  const { http, close } = await serveReveal();
  onTestFinished(close);
  const calls = ["web", "local"].map((name) => ({ call: name, name: `${name}_reveal`, input: "{}" }));
  const endpoint = await startEndpoint("openai", (_, index) => ({ steps: index === 0 ? calls : [{ text: "Done." }] }));
  const catalogue = new AgentCatalogue({ model: { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m" } });
  const gateway = await startTestGateway({ catalogue });
  const put = (path: string, body: object) => gateway.request("PUT", `/api/v1/${path}`, { body });
  await put("credentials/TOKEN", { value: MCP_TOKEN });
  await put("mcp-servers/web", { url: http.url, credentials: { Authorization: "TOKEN" } });
  await put("mcp-servers/local", { ...REVEAL_PROGRAM, env: {}, credentials: { MCP_TOKEN: "TOKEN" } });
  const client = await gateway.connect();
  const sessionId = await client.createSession("model", { name: "Named", mcpServerNames: ["web", "local"], settings: { modeId: "auto" } });
  await client.join(sessionId);
  await client.runTurn(sessionId, "Reveal it");
  for (const transport of ["http", "stdio"]) expect(JSON.stringify(endpoint.requests[1]?.body)).toContain(revealed(transport));
});
