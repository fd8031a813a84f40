import { expect, test } from "vitest";
import { testAgentEntry } from "../../agents/acp/testing/start-test-agent.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { answer, startWaitingTurn } from "../../features/gateways/testing/waiting-turn.ts";
import { apiOf } from "../../features/tenants/testing/test-tenants.ts";
import type { TestClient } from "../../test/fixtures/test-client.ts";
import { openSession, prompt } from "../../transports/acp/testing/acp-gateway.ts";
import { OfficialClient } from "../../transports/acp/testing/official-client.ts";
import { type ClusterGateway, startTestCluster } from "../testing/test-cluster.ts";

const echo = { runtime: "demo", script: "echo" } as const;

async function startRoles() {
  const cluster = await startTestCluster();
  const start = (env: Record<string, string>, dataDir?: string) => {
    const program = testAgentEntry([], { outlivesGateway: false });
    const catalogue = new AgentCatalogue({ echo, gpu: { ...echo, workerLabels: ["gpu"] }, program });
    return cluster.start({ env: { MAX_RUNNING_AGENTS: "1", DRAIN_DELAY: "0", ...env }, catalogue, ...(dataDir && { dataDir }) });
  };
  return {
    startFront: () => start({ GATEWAY_ROLE: "front" }),
    startWorker: (labels = "", dataDir?: string) => start({ GATEWAY_ROLE: "worker", WORKER_LABELS: labels }, dataDir),
  };
}

const owns = ({ cluster }: ClusterGateway, sessionId: string) => cluster.claims.has(`session/${sessionId}`);

async function waitingTurns({ url }: ClusterGateway, labels = ""): Promise<number> {
  const text = await (await fetch(`${url}/metrics`)).text();
  return Number(new RegExp(`waiting_turns{labels="${labels}"} (\\d+)`).exec(text)?.[1]);
}

/** Starts a turn, and waits for an event of it. */
async function begin(client: TestClient, sessionId: string, text: string, until: "agent.starting" | "text_delta") {
  await client.join(sessionId);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text }, "ack");
  return { sessionId, turnId, event: await client.next(until, (one) => one.turnId === turnId) };
}

async function endOf(front: ClusterGateway, { sessionId, turnId }: { sessionId: string; turnId: string }) {
  const client = await front.connect();
  await client.join(sessionId, { afterSeq: 0 });
  return client.turnEnd(turnId);
}

test("turns wait for a worker with their labels, also across the replacement of a front", async () => {
  const { startFront, startWorker } = await startRoles();
  const old = await startFront();
  const client = await old.connect();
  const sessionId = await client.createSession("gpu");
  const stopped = await begin(client, sessionId, "First", "agent.starting");
  expect(stopped.event).toMatchObject({ isWaiting: true, workerLabels: ["gpu"], output: "waiting for a worker with the label gpu" });
  await client.ask({ type: "stop_turn", sessionId });
  expect((await client.turnEnd(stopped.turnId)).type).toBe("turn_stopped");
  expect(await client.refusal({ type: "list_files", sessionId })).toBe("OWNER_UNAVAILABLE");
  const turn = await begin(client, sessionId, "Second", "agent.starting");
  await old.close();

  const front = await startFront();
  const api = apiOf(front.url, "dev");
  await expect.poll(() => waitingTurns(front, "gpu")).toBe(1);
  expect((await api("POST", `sessions/${sessionId}/processes`, {})).body.detail).toContain("label gpu");
  expect((await api("DELETE", `sessions/${(await api("POST", "sessions", { agentType: "gpu" })).body.id}`)).status).toBe(204);
  const call = api("POST", "turns", { agentType: "echo", text: "Called" });
  const thread = { threadId: "one", runId: "one", messages: [{ id: "one", role: "user", content: "Streamed" }] };
  const post = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(thread) };
  const run = await fetch(`${front.url}/api/v1/ag-ui?agentType=echo`, post);
  await expect.poll(() => waitingTurns(front)).toBe(2);
  const plain = await startWorker();
  expect(await call).toMatchObject({ status: 200, body: { text: "Called" } });
  expect(await run.text()).toMatch(/"delta":"Streamed".*RUN_FINISHED/s);
  const editor = await OfficialClient.connect(front.url);
  const ofEditor = await openSession(editor, "echo");
  expect(await prompt(editor, ofEditor, "Edited")).toMatchObject({ stopReason: "end_turn" });
  expect(owns(plain, ofEditor)).toBe(true);
  expect(owns(front, sessionId)).toBe(true);
  expect([(await plain.request("GET", "/ready")).status, (await plain.request("GET", "/api/v1/sessions")).status]).toEqual([200, 404]);

  const watcher = await front.connect();
  await watcher.join(sessionId);
  const gpu = await startWorker("gpu,linux");
  expect(await watcher.closed).toMatchObject({ code: 1001 });
  expect(await endOf(front, turn)).toMatchObject({ type: "turn_complete", finalText: "Second" });
  expect(owns(gpu, sessionId)).toBe(true);

  const { sessionId: original } = (await call).body;
  expect(owns(gpu, (await api("POST", `sessions/${original}/fork`, { agentType: "gpu" })).body.id)).toBe(true);
  await api("POST", `sessions/${original}/conversations`, { agentType: "gpu" });
  await expect.poll(() => owns(gpu, original)).toBe(true);
});

test("sessions spread over the slots and stay on their disks, and only a first turn moves to a free slot", async () => {
  const { startFront, startWorker } = await startRoles();
  const [front, one, two] = await Promise.all([startFront(), startWorker(), startWorker()]);
  const api = apiOf(front.url, "dev");
  const create = async (agentType: string): Promise<string> => (await api("POST", "sessions", { agentType })).body.id;
  const ids = await Promise.all([create("program"), create("program")]);
  expect([one, two].map((worker) => ids.filter((id) => owns(worker, id)).length)).toEqual([1, 1]);
  const client = await front.connect();
  await Promise.all(ids.map((id) => begin(client, id, "work", "text_delta")));
  expect(client.heard.filter((event) => "isWaiting" in event)).toEqual([]);

  const watcher = await front.connect();
  const third = await begin(watcher, await create("program"), "say hi", "agent.starting");
  await expect.poll(() => waitingTurns(front)).toBe(1);
  const [full, freed] = owns(one, third.sessionId) ? [one, two] : [two, one];
  const first = ids.find((id) => owns(freed, id)) ?? "";
  await client.ask({ type: "stop_turn", sessionId: first });
  await watcher.closed;
  expect(await endOf(front, third)).toMatchObject({ finalText: "hi" });
  expect(owns(freed, third.sessionId)).toBe(true);

  const stays = ids.find((id) => id !== first) ?? "";
  await full.close();
  const restarted = await startWorker("", full.dataDir);
  restarted.cluster.placement.reserve("another");
  await api("GET", `sessions/${stays}`);
  expect(owns(restarted, stays)).toBe(true);
});

test("a session that no worker fits can get another agent", async () => {
  const { startFront, startWorker } = await startRoles();
  const [front, worker] = await Promise.all([startFront(), startWorker()]);
  const api = apiOf(front.url, "dev");
  const sessionId = (await api("POST", "sessions", { agentType: "gpu" })).body.id;
  expect(await api("POST", `sessions/${sessionId}/conversations`, { agentType: "echo" })).toMatchObject({ status: 202 });
  await expect.poll(() => owns(worker, sessionId)).toBe(true);
  const { turnId } = (await api("POST", `sessions/${sessionId}/turns`, { text: "Switched" })).body;
  expect(await endOf(front, { sessionId, turnId })).toMatchObject({ finalText: "Switched" });
});

test("the last front keeps its clients, and the queued turns of the last worker wait for the next", async () => {
  const cluster = await startTestCluster();
  const start = (role: string) => cluster.start({ env: { GATEWAY_ROLE: role, DRAIN_DELAY: "0" } });
  const [old, worker] = await Promise.all([start("front"), start("worker")]);
  const client = await old.connect();
  const turn = await startWaitingTurn(client);
  const { sessionId } = turn;
  old.app.drain.begin();
  await expect.poll(() => old.cluster.isDraining).toBe(true);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "/plan", whenBusy: "queue" }, "ack");
  const front = await start("front");
  await old.app.drain.done;

  worker.app.drain.begin();
  await expect.poll(() => worker.cluster.isDraining).toBe(true);
  const moved = await front.connect();
  await moved.join(sessionId, { afterSeq: turn.seq });
  await answer(moved, turn);
  expect((await moved.turnEnd(turn.turnId)).type).toBe("turn_complete");
  await worker.app.drain.done;
  await expect.poll(() => waitingTurns(front)).toBe(1);
  const next = await start("worker");
  await expect.poll(() => owns(next, sessionId)).toBe(true);
  expect((await endOf(front, { sessionId, turnId })).type).toBe("turn_complete");
});
