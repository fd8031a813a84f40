import { expect, test } from "vitest";
import type { Automation, ProblemDetails } from "../../../generated/gateway/types.ts";
import { AUTOMATIONS, AutomatedGateway, RUNS } from "./testing/automated-gateway.ts";

test("a run is a turn of its owner in a session of its own, and ends with it", async () => {
  const acme = await AutomatedGateway.start();
  const { agents } = acme;
  const { id } = await acme.create({ prompt: "Go at {{time}}" });
  const { id: runId, plannedAt, status } = await acme.run(id);
  expect(status).toBe("queued");
  const turn = await agents.next();
  expect(turn.input.text).toBe(`Go at ${plannedAt}`);
  const running = await acme.until("running", runId);
  turn.succeed();
  const ended = await acme.until("succeeded", runId);
  expect(ended).toMatchObject({ automationId: id, cause: "user", startedAt: running.startedAt, endedAt: expect.any(String) });
  const session = await acme.call("GET", `/api/v1/sessions/${ended.sessionId}`);
  expect(session.body).toMatchObject({ name: "Review", createdBy: "ada", metadata: { automation: { automationId: id, runId } } });
  expect((await acme.call<Automation>("GET", `${AUTOMATIONS}/${id}`)).body.lastRun).toEqual(ended);
});

test("the read-only fields of an automation that is sent back are not stored", async () => {
  const acme = await AutomatedGateway.start();
  const original = await acme.create({ triggers: [{ type: "webhook", scheme: "none" }] });
  const secret = original.webhookUrl?.split("/").at(-1) ?? expect.fail("There is no URL.");
  const copy = await acme.create(original);
  expect(copy.id).not.toBe(original.id);
  const changed = await acme.call<Automation>("PATCH", `${AUTOMATIONS}/${original.id}`, { ...original, triggers: [] });
  expect([changed.status, changed.body.webhookUrl]).toEqual([200, undefined]);
  for (const path of [AUTOMATIONS, "/api/v1/audit"]) {
    const text = JSON.stringify((await acme.call("GET", path)).body);
    expect([text.includes(copy.id), text.includes(secret)], path).toEqual([true, false]);
  }
});

test("the error for a trigger names only what is wrong with its own type", async () => {
  const acme = await AutomatedGateway.start();
  const detailsOf = async (trigger: object) =>
    (await acme.call<ProblemDetails>("POST", AUTOMATIONS, { name: "A", prompt: "Go", triggers: [trigger] })).body.details;
  expect(await detailsOf({ type: "webhook" })).toEqual([{ path: "/body/triggers/0/scheme", message: "is required" }]);
  expect(await detailsOf({ type: "cron" })).toEqual([
    { path: "/body/triggers/0/type", message: "must be one of schedule, interval, event, webhook" },
  ]);
});

test("runs that overlap are skipped, queued or allowed", async () => {
  const acme = await AutomatedGateway.start();
  const { agents } = acme;
  const skipping = await acme.create();
  const first = await acme.run(skipping.id);
  const turn = await agents.next();
  expect((await acme.run(skipping.id)).status).toBe("skipped");
  turn.succeed();
  await acme.until("succeeded", first.id);
  const again = await acme.run(skipping.id);
  expect(again.status).toBe("queued");
  (await agents.next()).succeed();
  await acme.until("succeeded", again.id);

  const queueing = await acme.create({ overlap: "queue" });
  const [one, two] = [await acme.run(queueing.id), await acme.run(queueing.id)];
  const before = await agents.next();
  expect((await acme.call("GET", `${RUNS}/${two.id}`)).body).toMatchObject({ status: "queued" });
  before.succeed();
  await acme.until("succeeded", one.id);
  (await agents.next()).succeed();
  await acme.until("succeeded", two.id);

  const allowing = await acme.create({ overlap: "allow" });
  const runs = [await acme.run(allowing.id), await acme.run(allowing.id)];
  const turns = [await agents.next(), await agents.next()];
  for (const both of turns) both.succeed();
  for (const { id } of runs.toReversed()) await acme.until("succeeded", id);
});

test("all runs continue one session if the automation has its own, until it is archived or made private", async () => {
  const acme = await AutomatedGateway.start();
  const { agents } = acme;
  const { id } = await acme.create({ session: "own" });
  const sessions: unknown[] = [];
  for (let round = 0; round < 4; round++) {
    const { id: runId } = await acme.run(id);
    (await agents.next()).succeed();
    const { sessionId } = await acme.until("succeeded", runId);
    sessions.push(sessionId);
    if (round === 1) await acme.call("POST", `/api/v1/sessions/${sessionId}/archive`);
    if (round === 2) await acme.call("PATCH", `/api/v1/sessions/${sessionId}`, { visibility: "private" });
  }
  expect(sessions.map((sessionId) => sessions.indexOf(sessionId))).toEqual([0, 0, 2, 3]);
});

test("cancelling a run stops its turn, and deleting the automation does, too", async () => {
  const acme = await AutomatedGateway.start();
  const { agents } = acme;
  const { id } = await acme.create();
  const { id: runId } = await acme.run(id);
  const turn = await agents.next();
  expect(await acme.call("POST", `${RUNS}/${runId}/cancel`)).toMatchObject({ status: 200, body: { status: "cancelled" } });
  await turn.cancelled;
  await acme.until("cancelled", runId);
  expect(await acme.call("POST", `${RUNS}/${runId}/cancel`)).toMatchObject({ status: 409, body: { code: "INVALID_STATE" } });
  await acme.run(id);
  const other = await agents.next();
  expect((await acme.call("DELETE", `${AUTOMATIONS}/${id}`)).status).toBe(204);
  await other.cancelled;
  expect((await acme.call("GET", `${AUTOMATIONS}/${id}`)).status).toBe(404);
});

test("a turn that a user stops cancels the run, and one that fails fails it", async () => {
  const acme = await AutomatedGateway.start();
  const { agents } = acme;
  const { id } = await acme.create();
  const stopped = await acme.run(id);
  await agents.next();
  const { sessionId } = await acme.until("running", stopped.id);
  await acme.call("POST", `/api/v1/sessions/${sessionId}/stop`);
  await acme.until("cancelled", stopped.id);
  const failing = await acme.run(id);
  await agents.next();
  agents.crash();
  expect((await acme.until("failed", failing.id)).error).toMatchObject({ code: "AGENT_FAILED" });
});
