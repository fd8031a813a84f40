import { expect, test, vi } from "vitest";
import type { Automation, RecordedRun, RecordedRunPage } from "../../../generated/gateway/types.ts";
import { ScriptedAgents, scriptedSettings } from "../../agents/testing/scripted-agents.ts";
import { assignSession } from "../../features/automations/steps/step-store.ts";
import { RetentionSweep } from "../../features/retention/retention-sweep.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { type ClusterGateway, startTestCluster } from "../testing/test-cluster.ts";
import { ADA, ask, PATIENT, startTwoGateways } from "./testing/two-gateways.ts";

async function until(gateway: { url: string }, status: string, runId: string): Promise<RecordedRun> {
  const read = () => ask<RecordedRun>(gateway, "GET", `/automation-runs/${runId}`);
  await expect.poll(read, PATIENT).toMatchObject({ status });
  return read();
}

/** Lets an automation continue a session that a gateway owns. */
async function giveSession(gateway: ClusterGateway, automationId: string): Promise<string> {
  const { id } = await ask<{ id: string }>(gateway, "POST", "/sessions", { agentType: "scripted" });
  const statement = { sql: "UPDATE automations SET session_id = ? WHERE id = ?", params: [id, automationId] };
  await gateway.cluster.storage.transact({ kind: "registry", tenantId: "acme" }, [statement]);
  return id;
}

test("a run works in a session of another gateway: it ends, is cancelled, and follows the session when that gateway shuts down", async () => {
  const agents = new ScriptedAgents();
  const { owner, worker } = await startTwoGateways({ catalogue: agents.catalogue });
  const client = await owner.connect(ADA);
  const { id } = await ask<Automation>(worker, "POST", "/automations", {
    name: "Review",
    prompt: "Go",
    agentType: "scripted",
    session: "own",
  });
  const sessionId = await giveSession(owner, id);
  const run = async () => (await ask<RecordedRun>(worker, "POST", `/automations/${id}/run`)).id;

  const first = await run();
  const turn = await agents.next();
  expect(owner.cluster.claims.keys).toContain(`session/${sessionId}`);
  expect(await until(worker, "running", first)).toMatchObject({ sessionId, turnId: expect.any(String) });
  turn.output.text("Fine");
  turn.complete();
  expect(await until(owner, "succeeded", first)).toMatchObject({ answer: "Fine" });
  await client.next("automation_run", ({ status }) => status === "succeeded");

  const second = await run();
  const { cancelled } = await agents.next();
  await ask(owner, "POST", `/automation-runs/${second}/cancel`);
  await cancelled;
  await client.next("automation_run", ({ status }) => status === "cancelled");
  expect(client.heard.filter((event) => event.type === "automation_run" && event.status === "succeeded")).toHaveLength(1);

  const third = await run();
  await agents.next();
  await owner.close();
  const repeated = await agents.next();
  repeated.output.text("Again");
  repeated.complete();
  expect(await until(worker, "succeeded", third)).toMatchObject({ answer: "Again", sessionId });
});

test("a failure pauses the queue, another gateway repeats the run and resumes the queue, and the agent ends there", async () => {
  const agents = new ScriptedAgents();
  const { owner, worker } = await startTwoGateways({ catalogue: agents.catalogue });
  const body = { name: "Review", prompt: "Go", agentType: "scripted", session: "own", overlap: "queue", maxFailures: 1, maxRunsPerDay: 9 };
  const { id } = await ask<Automation>(worker, "POST", "/automations", body);
  const sessionId = await giveSession(owner, id);
  const run = async () => (await ask<RecordedRun>(worker, "POST", `/automations/${id}/run`)).id;
  const [first, second] = [await run(), await run()];
  (await agents.next()).end({ kind: "failed", code: "AGENT_FAILED", message: "The key has expired." });
  await expect.poll(() => ask(owner, "GET", `/automation-runs/${second}`), PATIENT).toMatchObject({ heldBy: "pause" });
  const repeated = await ask<RecordedRun>(owner, "POST", `/automation-runs/${first}/retry`);
  (await agents.next()).succeed();
  await until(owner, "succeeded", repeated.id);
  await ask(owner, "POST", `/automations/${id}/resume`);
  (await agents.next()).succeed();
  await until(owner, "succeeded", second);
  await expect.poll(() => ask(owner, "GET", `/sessions/${sessionId}`), PATIENT).toMatchObject({ status: "inactive" });
});

test("a drain gives a run back while its turn continues, and a run that no gateway has is cancelled with its turn", async () => {
  const agents = new ScriptedAgents();
  const { cluster, owner, worker } = await startTwoGateways({ catalogue: agents.catalogue });
  const body = { name: "Review", prompt: "Go", agentType: "scripted", session: "own" };
  const { id } = await ask<Automation>(worker, "POST", "/automations", body);
  const sessionId = await giveSession(owner, id);
  const { id: runId } = await ask<RecordedRun>(worker, "POST", `/automations/${id}/run`);
  const { cancelled } = await agents.next();
  await worker.cluster.beginDrain();
  const jobs = await owner.cluster.storage.query({ kind: "registry", tenantId: "acme" }, "SELECT state, attempt FROM jobs", []);
  expect(jobs).toEqual([{ state: "queued", attempt: 0 }]);
  await ask(owner, "POST", `/automation-runs/${runId}/cancel`);
  expect(await ask(owner, "GET", `/sessions/${sessionId}`)).toMatchObject({ status: "running" });
  await cluster.start({ withTokens: true, catalogue: agents.catalogue });
  await cancelled;
});

test("a run whose turn is queued on a drained gateway follows the session before that gateway exits", async () => {
  const agents = new ScriptedAgents();
  const { owner, worker } = await startTwoGateways({ catalogue: agents.catalogue, config: { drainDelay: 0 } });
  const body = { name: "Review", prompt: "Go", agentType: "scripted", session: "own" };
  const { id } = await ask<Automation>(worker, "POST", "/automations", body);
  const sessionId = await giveSession(owner, id);
  await ask(owner, "POST", `/sessions/${sessionId}/turns`, { text: "First" });
  const first = await agents.next();
  const { id: runId } = await ask<RecordedRun>(worker, "POST", `/automations/${id}/run`);
  await expect.poll(() => ask(worker, "GET", `/automation-runs/${runId}`), PATIENT).toHaveProperty("turnId", expect.any(String));
  owner.app.drain.begin();
  await expect.poll(() => owner.cluster.isDraining, PATIENT).toBe(true);
  first.complete();
  const queued = await agents.next();
  queued.output.text("Fine");
  queued.complete();
  expect(await until(worker, "succeeded", runId)).toMatchObject({ answer: "Fine" });
  expect(worker.cluster.claims.keys).toContain(`session/${sessionId}`);
});

test("the limit of a workflow counts what an agent spends on another gateway", async () => {
  const agents = new ScriptedAgents();
  // 1000 tokens cost a credit.
  agents.catalogue.pricing = () => ({ reserve: "5", outputTokens: "1" });
  const { owner, worker } = await startTwoGateways({ catalogue: agents.catalogue, config: { creditGrants: "tenant" } });
  await ask(worker, "POST", "/billing/grants", { amount: "100" });
  const steps = [
    { type: "approval", name: "decide", question: "Continue?" },
    { type: "agent", name: "work", prompt: "work" },
  ];
  const { id } = await ask<Automation>(worker, "POST", "/automations", { name: "Dear", agentType: "scripted", maxCost: "2", steps });
  const { id: runId } = await ask<RecordedRun>(worker, "POST", `/automations/${id}/run`);
  await until(worker, "waiting", runId);
  const { id: sessionId } = await ask<{ id: string }>(owner, "POST", "/sessions", { agentType: "scripted" });
  await owner.cluster.storage.transact({ kind: "registry", tenantId: "acme" }, [assignSession(runId, 1, sessionId)]);
  await ask(worker, "POST", `/automation-runs/${runId}/steps/decide/decide`, { approved: true });
  const turn = await agents.next();
  turn.output.emit({ type: "usage.updated", inputTokens: 0, outputTokens: 2001 });
  await turn.cancelled;
  expect(await until(worker, "failed", runId)).toMatchObject({ cost: "2.001", error: { code: "BUDGET_EXCEEDED" } });
  expect(owner.cluster.claims.has(`session/${sessionId}`)).toBe(true);
});

test("a decision at one gateway wakes the workflow on another, and each planned time starts one run", async () => {
  const agents = new ScriptedAgents();
  const { cluster, owner, worker } = await startTwoGateways({ catalogue: agents.catalogue });
  const steps = [
    { type: "agent", name: "slow", prompt: "slow" },
    { type: "approval", name: "decide", question: "Continue?", after: [] },
    { type: "agent", name: "next", prompt: "next", after: ["decide"] },
  ];
  const { id } = await ask<Automation>(worker, "POST", "/automations", { name: "Steps", agentType: "scripted", steps });
  const { id: runId } = await ask<RecordedRun>(owner, "POST", `/automations/${id}/run`);
  const slow = await agents.next();
  await until(owner, "waiting", runId);
  await ask(owner, "POST", `/automation-runs/${runId}/steps/decide/decide`, { approved: true });
  (await agents.next()).succeed();
  slow.succeed();
  await until(owner, "succeeded", runId);

  await cluster.start({ withTokens: true, catalogue: agents.catalogue });
  const triggers = [{ type: "interval", seconds: 1 }];
  const body = { name: "Often", prompt: "Go", agentType: "echo", overlap: "queue", catchUp: "all", triggers };
  const often = await ask<Automation>(worker, "POST", "/automations", body);
  const runs = async () => (await ask<RecordedRunPage>(owner, "GET", `/automations/${often.id}/runs`)).items;
  await expect.poll(async () => (await runs()).filter(({ status }) => status === "succeeded").length, PATIENT).toBeGreaterThan(1);
  await ask(worker, "POST", `/automations/${often.id}/pause`);
  const times = (await runs()).map(({ plannedAt }) => plannedAt);
  expect(times).toEqual([...new Set(times)]);
});

test("the run of a gateway that is killed continues elsewhere, in the same session", async () => {
  const cluster = await startTestCluster();
  const [killed, client] = await cluster.spawn().then(async (gateway) => [gateway, await TestClient.connect(gateway.url)] as const);
  const { id } = await ask<Automation>(killed, "POST", "/automations", { name: "Greet", prompt: "/hello Ada", agentType: "coding-agent" });
  const { id: runId } = await ask<RecordedRun>(killed, "POST", `/automations/${id}/run`);
  await client.next("automation_run", ({ status }) => status === "running");
  const survivor = await cluster.start();
  await survivor.app.opened;
  const read = () => ask<RecordedRun>(survivor, "GET", `/automation-runs/${runId}`);
  await expect.poll(read, PATIENT).toHaveProperty("turnId");
  const { sessionId = "", turnId } = await read();

  await killed.kill();
  await cluster.declareGone(killed);
  await survivor.cluster.membership.refresh();
  await expect.poll(async () => (await read()).turnId, PATIENT).not.toBe(turnId);
  const watcher = await survivor.connect();
  const { pendingRequests } = await watcher.join(sessionId);
  const { requestId } = pendingRequests[0] ?? (await watcher.next("permission_requested"));
  await watcher.request({ type: "answer_question", sessionId, requestId, dismissed: true }, "ack");
  expect(await until(survivor, "succeeded", runId)).toMatchObject({ sessionId });
});

test("the owner of a session applies the mode and the policy of a run that another gateway has", async () => {
  const agents = new ScriptedAgents();
  agents.firstSettings = scriptedSettings();
  const modes: unknown[] = [];
  const { onSet } = agents;
  agents.onSet = (context, setting, value) => onSet(context, setting, value).then(() => void modes.push(value));
  const { owner, worker } = await startTwoGateways({ catalogue: agents.catalogue });
  const terms = { settings: { modeId: "plan" }, policy: { permissions: "allow" } };
  const { id } = await ask<Automation>(worker, "POST", "/automations", {
    name: "Review",
    prompt: "Go",
    agentType: "scripted",
    session: "own",
    ...terms,
  });
  const sessionId = await giveSession(owner, id);
  const run = await ask<RecordedRun>(worker, "POST", `/automations/${id}/run`);
  const { output, complete } = await agents.next();
  const answer = await output.requestPermission({ title: "Clone", options: [{ optionId: "yes", name: "Yes", kind: "allow_once" }] });
  expect([modes, answer.optionId]).toEqual([["plan"], "yes"]);
  complete();
  expect(await until(worker, "succeeded", run.id)).toMatchObject({ sessionId });
});

test("the gateway that applies retention also deletes the sessions of another one", async () => {
  let ahead = 0;
  const sweeps = vi.spyOn(RetentionSweep.prototype, "run");
  const cluster = await startTestCluster();
  const start = () => cluster.start({ withTokens: true, now: () => Date.now() + ahead });
  const [owner, worker] = await Promise.all([start(), start()]);
  for (const gateway of [owner, worker]) await ask(gateway, "POST", "/sessions", { agentType: "echo" });
  await ask(owner, "PATCH", "/settings", { settings: { "retention.deleteAfterDays": 1 } });
  await Promise.all([owner, worker].flatMap(({ app, cluster: { membership } }) => [app.opened, membership.refresh()]));
  ahead = 2 * 86_400_000;
  expect(await ask(worker, "POST", "/retention/preview", {})).toMatchObject({ deleteCount: 2 });
  await (sweeps.mock.contexts[0] as RetentionSweep).run(["acme"]);
  expect(await ask(worker, "GET", "/sessions")).toMatchObject({ items: [] });
});
