import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { testAgentEntry } from "../../agents/acp/testing/start-test-agent.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";

const MINUTE = 60_000;
const BACKGROUND = `background ${JSON.stringify({ command: "sh", args: ["-c", "echo up; sleep 60"] })}`;

/** Starts a turn in a new session, and waits for an event of it. */
async function begin(client: TestClient, text: string, until: Parameters<TestClient["next"]>[0], agentType = "test") {
  const sessionId = await client.createSession(agentType);
  await client.join(sessionId);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text }, "ack");
  const event = await client.next(until, (one) => "turnId" in one && one.turnId === turnId);
  return { sessionId, turnId, event };
}

/** Returns the numbers of running and waiting agents, and the limit. */
async function gauges({ url }: { url: string }): Promise<number[]> {
  const text = await (await fetch(`${url}/metrics`)).text();
  return [...text.matchAll(/^diminuendo_(?:running_agents|waiting_agents|agent_limit) (\d+)/gm)].map(([, value]) => Number(value));
}

async function startWithOneSlot() {
  const clock = { ahead: 0 };
  const catalogue = new AgentCatalogue({ test: testAgentEntry([], { outlivesGateway: false }), echo: { runtime: "demo", script: "echo" } });
  const gateway = await startTestGateway({
    catalogue,
    withTokens: true,
    env: { MAX_RUNNING_AGENTS: "1" },
    now: () => Date.now() + clock.ahead,
  });
  return { gateway, clock, client: await gateway.connect("acme~ada") };
}

test("a turn waits until it is stopped or deleted, or nothing has moved for an hour", async () => {
  const { gateway, clock, client } = await startWithOneSlot();
  await begin(client, "work", "text_delta");
  await begin(client, "needs no slot", "turn_complete", "echo");
  for (const type of ["stop_turn", "delete_session"]) {
    const { sessionId, event } = await begin(client, "say hi", "agent.starting");
    expect(event).toMatchObject({ isWaiting: true });
    expect(await gauges(gateway)).toEqual([1, 1, 1]);
    expect(await client.ask({ type, sessionId })).not.toHaveProperty("code");
    expect(await gauges(gateway)).toEqual([1, 0, 1]);
  }
  const { turnId } = await begin(client, "say hi", "agent.starting");
  clock.ahead = 60 * MINUTE;
  expect(await client.turnEnd(turnId)).toMatchObject({ retryable: true, message: expect.stringContaining("MAX_RUNNING_AGENTS") });
});

test("turns that agents wait for run beyond the limit, and their agents then exit", async () => {
  const { gateway, client } = await startWithOneSlot();
  const { event } = await begin(client, `${`delegate ${gateway.url} acme~ada `.repeat(2)}say hi`, "turn_complete");
  expect(event).toMatchObject({ finalText: "hi" });
  await expect.poll(() => gauges(gateway)).toEqual([1, 0, 1]);
});

test("a check waits too, and an agent without an answer gives way", async () => {
  const { gateway, clock, client } = await startWithOneSlot();
  const asking = await begin(client, "permission", "permission_requested");
  const check = gateway.request("GET", "/api/v1/agents/test/settings", { token: "acme~ada" });
  await expect.poll(() => gauges(gateway)).toEqual([1, 1, 1]);
  clock.ahead = 30 * MINUTE;
  expect(await client.turnEnd(asking.turnId)).toMatchObject({ message: expect.stringContaining("without an answer") });
  expect((await check).status).toBe(200);
  expect(await gauges(gateway)).toEqual([0, 0, 1]);
});

test("an agent with background work gives way after 30 minutes", async () => {
  const { clock, client } = await startWithOneSlot();
  await begin(client, BACKGROUND, "turn_complete");
  const { turnId, event } = await begin(client, "say hi", "agent.starting");
  expect(event).toMatchObject({ isWaiting: true });
  clock.ahead = 30 * MINUTE;
  expect(await client.turnEnd(turnId)).toMatchObject({ finalText: "hi" });
});

test("a session with queued turns gives way to another tenant, and then continues", async () => {
  const { gateway, client } = await startWithOneSlot();
  const other = await gateway.connect("other~bob");
  const { sessionId } = await begin(client, "work", "text_delta");
  await client.request({ type: "run_turn", sessionId, text: "permission", whenBusy: "queue" }, "ack");
  const { turnId } = await begin(other, "say hi", "agent.starting");
  await client.ask({ type: "stop_turn", sessionId });
  expect(await other.turnEnd(turnId)).toMatchObject({ finalText: "hi" });
  await client.next("permission_requested");
});

test("after a kill, agents count and a turn still waits; in a drain it replaces the agent without background work", async () => {
  const folder = await temporaryFolder();
  const env = { AGENTS_FILE: join(folder, "agents.json"), MAX_RUNNING_AGENTS: "2" };
  await writeFile(env.AGENTS_FILE, JSON.stringify({ test: testAgentEntry() }));
  const gateway = await GatewayProcess.start({ dataDir: join(folder, "data"), env });
  const former = await TestClient.connect(gateway.url);
  const kept = await begin(former, BACKGROUND, "turn_complete");
  const working = await begin(former, "work", "text_delta");
  const waiting = await begin(former, "say hi", "agent.starting");
  await former.request({ type: "run_turn", sessionId: working.sessionId, text: "say later", whenBusy: "queue" }, "ack");
  await gateway.kill();
  await gateway.restart();

  const client = await TestClient.connect(gateway.url);
  for (const { sessionId } of [kept, working, waiting]) await client.join(sessionId);
  expect(await gauges(gateway)).toEqual([2, 1, 2]);
  const drained = gateway.end("SIGQUIT");
  await expect.poll(async () => (await fetch(`${gateway.url}/ready`)).status).toBe(503);
  await client.ask({ type: "stop_turn", sessionId: working.sessionId });
  expect(await client.next("session_state", ({ reason }) => reason === "idle")).toMatchObject({ sessionId: working.sessionId });
  expect(await client.turnEnd(waiting.turnId)).toMatchObject({ finalText: "hi" });
  expect(await drained).toBe(0);
});
