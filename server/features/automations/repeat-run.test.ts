import { expect, test } from "vitest";
import type { InboxPage, RecordedRun } from "../../../generated/gateway/types.ts";
import { isOverload } from "./limits/finish-run.ts";
import { AUTOMATIONS, AutomatedGateway, RUNS } from "./testing/automated-gateway.ts";

const HOOKED = { prompt: "{{body.title}} at {{time}}", triggers: [{ type: "webhook", scheme: "none" }] };
const send = async (url = "") =>
  (await fetch(url, { method: "POST", headers: { "idempotency-key": "one" }, body: '{"title":"Login fails"}' })).status;
const retry = (acme: AutomatedGateway, id: string, token?: string) =>
  acme.call<RecordedRun>("POST", `${RUNS}/${id}/retry`, undefined, token);

test("only its creator repeats a failed run, once, with its input and the repaired prompt", async () => {
  const acme = await AutomatedGateway.start();
  await acme.watcher.request({ type: "manage_members", action: "add", userId: "bob", role: "admin" }, "member_list");
  const { id, webhookUrl } = await acme.create(HOOKED);
  await send(webhookUrl);
  const prompt = await acme.fail();
  const failed = await acme.until("failed");
  expect([failed.retryable, (await retry(acme, failed.id, "acme~bob")).status]).toEqual([true, 403]);
  await acme.call("PATCH", `${AUTOMATIONS}/${id}`, { prompt: `Again: ${HOOKED.prompt}` });
  const answers = await Promise.all([retry(acme, failed.id), retry(acme, failed.id)]);
  expect(answers.map(({ status }) => status).sort()).toEqual([202, 409]);
  const turn = await acme.agents.next();
  expect(turn.input.text).toBe(`Again: ${prompt}`);
  turn.succeed();
  const repeated = await acme.until("succeeded");
  expect((await retry(acme, repeated.id)).body).toMatchObject({ code: "INVALID_STATE" });
  expect(await send(webhookUrl)).toBe(202);
  expect((await acme.runs(id)).map((run) => [run.retryOf, run.retriedBy, run.retryable])).toEqual([
    [undefined, repeated.id, undefined],
    [failed.id, undefined, undefined],
  ]);
});

test("redeliveries repeat a run once after each failure, and not after it was cancelled", async () => {
  const acme = await AutomatedGateway.start();
  const { id, webhookUrl } = await acme.create(HOOKED);
  for (const count of [1, 2]) {
    expect(await Promise.all([send(webhookUrl), send(webhookUrl), send(webhookUrl)])).toEqual([202, 202, 202]);
    expect(await acme.runs(id)).toHaveLength(count);
    expect(await acme.fail()).toMatch(/^Login fails/);
    await acme.until("failed");
  }
  await send(webhookUrl);
  await acme.agents.next();
  await acme.call("POST", `${RUNS}/${(await acme.until("running")).id}/cancel`);
  await send(webhookUrl);
  expect((await acme.runs(id)).map(({ status }) => status)).toEqual(["failed", "failed", "cancelled"]);
});

test("a workflow continues at the step that failed, and repeats what follows a changed step", async () => {
  const acme = await AutomatedGateway.start();
  const steps = (prompt: string) => [
    { type: "agent", name: "plan", prompt },
    { type: "approval", name: "decide", question: "{{steps.plan.result}}" },
    { type: "agent", name: "work", continues: "plan", prompt: "{{steps.plan.result}} {{steps.decide.result}}" },
  ];
  const { id } = await acme.create({ steps: steps("Plan") });
  const first = await acme.run(id);
  const plan = await acme.agents.next();
  plan.output.text("Rename it.");
  plan.succeed();
  await acme.until("waiting", first.id);
  await acme.call("POST", `${RUNS}/${first.id}/steps/decide/decide`, { approved: true, comment: "Yes." });
  await acme.fail();
  const { steps: failed = [] } = await acme.until("failed", first.id);
  const { body: second } = await retry(acme, first.id);
  expect(await acme.fail()).toBe("Rename it. Yes.");
  expect((await acme.until("failed", second.id)).steps?.[2]?.sessionId).toBe(failed[0]?.sessionId);
  await acme.call("PATCH", `${AUTOMATIONS}/${id}`, { steps: steps("Plan better") });
  const { body: third } = await retry(acme, second.id);
  const again = await acme.agents.next();
  expect(again.input.text).toBe("Plan better");
  again.succeed();
  await acme.until("waiting", third.id);
});

test("an overload repeats a run five times with growing delays, and only the last failure is reported", async () => {
  let ahead = 0;
  const acme = await AutomatedGateway.start({ now: () => Date.now() + ahead });
  const { id } = await acme.create();
  await acme.run(id);
  for (const seconds of [5, 16, 52, 164, 525]) {
    await acme.fail("API Error: 529 Overloaded");
    const { retriedBy } = await acme.until("failed");
    expect((await acme.runs(id)).at(-1)).toMatchObject({ id: retriedBy, status: "queued", heldBy: "overload" });
    ahead += seconds * 1000;
    // A change wakes the job, whose timer does not know that the clock has jumped.
    await acme.call("PATCH", `${AUTOMATIONS}/${id}`, { name: `After ${seconds} s` });
  }
  await acme.fail("API Error: 529 Overloaded");
  const last = await acme.until("failed");
  expect(last.retryable).toBe(true);
  const runs = await acme.runs(id);
  const waits = runs.slice(1).map(({ plannedAt, startedAt = "" }) => Date.parse(startedAt) - Date.parse(plannedAt));
  expect(waits.filter((ms) => ms >= 4000)).toHaveLength(5);
  await acme.watcher.next("inbox_item");
  expect((await acme.call<InboxPage>("GET", "/api/v1/inbox")).body.items).toMatchObject([{ subject: `automation-runs/${last.id}` }]);
});

test.each([
  ["The model's endpoint is overloaded or unavailable.", true],
  ["The model's endpoint has reached its rate limit.", true],
  ['Step plan: Internal error: API Error: 529 {"type":"overloaded_error"}', true],
  ["exceeded retry limit, last status: 429 Too Many Requests", true],
  ["The model backend hit a transient error (HTTP 5xx).", true],
  ["The model's endpoint has failed with HTTP status 502.", true],
  ["Step rate_limit: The key has expired.", false],
  ["Error 429: insufficient_quota", false],
  ["The model's endpoint does not accept the key.", false],
  ["The agent's program failed in line 503.", false],
])("%s is an overload: %s", (message, expected) => {
  expect(isOverload({ code: "AGENT_FAILED", message })).toBe(expected);
});
