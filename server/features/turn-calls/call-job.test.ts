import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { storeJob } from "../../test/fixtures/stored-job.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { CALL_JOB } from "./stored-call.ts";
import { AT_ONCE, answer, COUNT, callJobs, PERMISSION, run, token } from "./testing/run-turn.ts";

const GO = { agentType: "scripted", text: "Secret" };

test("after a restart and without a client, calls answer, correct, time out and delete a session that has no turn", async () => {
  const agents = new ScriptedAgents();
  const options = { withTokens: true, catalogue: agents.catalogue };
  const first = await startTestGateway(options);
  const { sessionId } = await run(first, GO, AT_ONCE);
  await agents.next();
  const queued = { sessionId, text: "Next", whenBusy: "queue", outputSchema: COUNT, permissions: "allow" } as const;
  const late = { ...queued, timeLimitMs: 60_000 };
  await run(first, queued, { "idempotency-key": "queued", ...AT_ONCE });
  await run(first, late, { "idempotency-key": "late", ...AT_ONCE });
  const client = await first.connect(token);
  const [abandoned, given] = [await client.createSession("echo"), await client.createSession("echo")];
  await first.close();
  // As if the gateway was killed between the job and the turn.
  for (const id of [abandoned, given, sessionId]) {
    const input = { sessionId: id, turnId: randomUUID(), userId: "ada", createsSession: id !== given };
    storeJob(first.dataDir, "acme", { type: CALL_JOB, input, runAt: 0 });
  }

  const second = await startTestGateway({ ...options, dataDir: first.dataDir, now: () => Date.now() + 60_000 });
  const turn = await agents.next();
  expect(await turn.output.requestPermission(PERMISSION)).toMatchObject({ optionId: "yes" });
  await expect.poll(() => callJobs(second)).toHaveLength(1);
  answer(turn, "Three.");
  answer(await agents.next(), '{"count":3}');
  await expect.poll(() => callJobs(second)).toEqual([]);
  expect(await run(second, queued, { "idempotency-key": "queued" })).toMatchObject({ output: { count: 3 }, corrections: 1 });
  expect(await run(second, late, { "idempotency-key": "late" })).toMatchObject({ code: "TURN_TIMED_OUT" });
  const statusOf = async (id: string) => (await second.request("GET", `/api/v1/sessions/${id}`, { token })).status;
  expect([await statusOf(abandoned), await statusOf(given)]).toEqual([404, 200]);
});

test("the job shows nothing of its call, cannot be cancelled, and ends with its session", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const { sessionId, turnId } = await run(gateway, { ...GO, visibility: "private", outputSchema: { title: "Secret" } }, AT_ONCE);
  await agents.next();
  await expect.poll(() => callJobs(gateway)).toMatchObject([{ state: "running", userId: "ada" }]);
  const [job] = await callJobs(gateway);
  expect(JSON.stringify(job)).not.toMatch(new RegExp(`Secret|${sessionId}|${turnId}`));
  expect((await gateway.request("POST", `/api/v1/jobs/${job?.id}/cancel`, { token })).status).toBe(409);
  await gateway.request("DELETE", `/api/v1/sessions/${sessionId}`, { token });
  await expect.poll(() => callJobs(gateway)).toEqual([]);
});

test("nothing is corrected for a deleted API key, or after a rewind", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const permissions = ["session:read", "session:write", "session:create"];
  const created = await gateway.request("POST", "/api/v1/api-keys", { token, body: { name: "Script", permissions } });
  const { key, id } = (await created.json()) as { key: string; id: string };
  const [body, headers] = [{ ...GO, outputSchema: COUNT }, { "idempotency-key": "once" }];
  const { sessionId, turnId } = await run(gateway, body, { ...headers, ...AT_ONCE }, key);
  await gateway.request("DELETE", `/api/v1/api-keys/${id}`, { token });
  answer(await agents.next(), "Three.");
  await expect.poll(() => callJobs(gateway)).toEqual([]);
  expect((await gateway.request("POST", `/api/v1/sessions/${sessionId}/rewind`, { token, body: { turnId } })).ok).toBe(true);
  expect(await run(gateway, body, headers)).toMatchObject({ code: "TURN_STOPPED", turn: { corrections: 0 } });
});

test.each([
  ["is removed", "FORBIDDEN"],
  ["loses the session", "SESSION_NOT_FOUND"],
])("the call of a member who %s ends without its text", async (_, code) => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const sessionId = await (await gateway.connect(token)).createSession("scripted");
  const result = run(gateway, { sessionId, text: "Go" }, {}, "acme~bob");
  (await agents.next()).output.text("Secret");
  if (code === "FORBIDDEN") await gateway.request("DELETE", "/api/v1/members/bob", { token });
  else await gateway.request("PATCH", `/api/v1/sessions/${sessionId}`, { token, body: { visibility: "private" } });
  expect(await result).toMatchObject({ code });
  expect(await result).not.toHaveProperty("turn");
  await expect.poll(() => callJobs(gateway)).toEqual([]);
});
