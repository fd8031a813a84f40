import { expect, onTestFinished, test, vi } from "vitest";
import type { Automation, InboxPage, PermissionOption, RecordedRun, Session } from "../../../generated/gateway/types.ts";
import { type ScriptedTurn, scriptedSettings } from "../../agents/testing/scripted-agents.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { ActivityFeed } from "../../sessions/directory/activity-feed.ts";
import type { Definition } from "./automation.ts";
import { effectivePolicy, fitsOwnSession, repairPermissionsOf, statedPolicy } from "./policy.ts";
import { AUTOMATIONS, AutomatedGateway, RUNS } from "./testing/automated-gateway.ts";

const OPTIONS: PermissionOption[] = (["allow_always", "allow_once", "reject_once"] as const).map((kind) => ({
  optionId: kind,
  name: kind,
  kind,
}));
const WEBHOOK = { triggers: [{ type: "webhook", scheme: "none" }] } as const;
const ATTENDED = { permissions: "ask", questions: "ask", git: "write" };
const READ_ONLY = { permissions: "reject", questions: "dismiss", git: "read" };
const BASE = { session: "new", triggers: [], overlap: "skip", catchUp: "one", timeoutMinutes: 1, report: "never" } satisfies Definition;

const permission = async ({ output }: ScriptedTurn) => (await output.requestPermission({ title: "Publish", options: OPTIONS })).optionId;
const patch = async (acme: AutomatedGateway, id: string, body: object) =>
  (await acme.call<Automation>("PATCH", `${AUTOMATIONS}/${id}`, body)).body;

test("the session of scheduled runs gets no text of strangers, whatever the policy", () => {
  const definition: Definition = stub({ session: "own", triggers: [], policy: { git: "write" } });
  expect([{}, { body: "" }].map((input) => fitsOwnSession({ definition, input }, definition))).toEqual([true, false]);
});

test("text of strangers makes a run read-only, unless the automation says otherwise or is older than policies", () => {
  const former = { ...BASE, ...WEBHOOK };
  expect(effectivePolicy({ ...BASE, policy: {} })).toEqual(ATTENDED);
  expect(effectivePolicy({ ...BASE, policy: {} }, { body: {} })).toEqual(READ_ONLY);
  expect(effectivePolicy({ ...BASE, policy: {}, triggers: [{ type: "event", types: ["turn."] }] })).toEqual(READ_ONLY);
  expect(effectivePolicy({ ...former, policy: { git: "write" } })).toEqual({ ...READ_ONLY, git: "write" });
  expect(effectivePolicy(former, { body: {} })).toEqual(ATTENDED);
  // A change stores the stated policy.
  expect(effectivePolicy({ ...former, policy: statedPolicy(former) })).toEqual(ATTENDED);
  expect(effectivePolicy({ ...former, policy: statedPolicy(BASE) })).toEqual(READ_ONLY);
});

test("the repairs of a run get the default of landings, unless its policy states another value or strangers write its text", () => {
  const permissionsOf = (fields: Partial<Definition>) => repairPermissionsOf({ definition: { ...BASE, ...fields }, input: {} });
  expect(permissionsOf({ policy: {} })).toBe("routine");
  expect(permissionsOf({ policy: { permissions: "ask" } })).toBe("ask");
  expect(permissionsOf({ ...WEBHOOK, policy: {} })).toBe("reject");
  expect(permissionsOf(WEBHOOK)).toBe("ask");
});

test.each([
  [{ policy: { permissions: "allow", questions: "dismiss" } }, "allow_once"],
  [WEBHOOK, "reject_once"],
  [{ steps: [{ type: "agent", name: "work", prompt: "Go" }], policy: { permissions: "allow", questions: "dismiss" } }, "allow_once"],
])("%j answers requests with %s", async (fields, optionId) => {
  const acme = await AutomatedGateway.start();
  await acme.run((await acme.create(fields)).id);
  const turn = await acme.agents.next();
  expect(await permission(turn)).toBe(optionId);
  expect(await turn.output.ask({ question: "Why?" })).toMatchObject({ dismissed: true });
  turn.succeed();
  await acme.until("succeeded");
});

test("a request that the policy is about to answer needs no person", async () => {
  const acme = await AutomatedGateway.start();
  const { id: runId } = await acme.run((await acme.create({ policy: { permissions: "allow" } })).id);
  const turn = await acme.agents.next();
  const { sessionId: id } = await acme.until("running", runId);
  const query = vi.spyOn(ActivityFeed.prototype, "query");
  onTestFinished(() => query.mockRestore());
  const needsPerson = async (type: string) => {
    query.mockResolvedValue([stub({ session: { id }, pendingRequests: [{ type }] })]);
    return (await acme.call<RecordedRun>("GET", `${RUNS}/${runId}`)).body.needsPerson;
  };
  expect([await needsPerson("permission_requested"), await needsPerson("question_requested")]).toEqual([undefined, true]);
  turn.succeed();
});

test("a run needs a person while its session has a pause without an end", async () => {
  const acme = await AutomatedGateway.start();
  const { id: runId } = await acme.run((await acme.create({})).id);
  const turn = await acme.agents.next();
  const { sessionId } = await acme.until("running", runId);
  const needsPerson = async () => (await acme.call<RecordedRun>("GET", `${RUNS}/${runId}`)).body.needsPerson;
  turn.end({ kind: "failed", code: "AGENT_FAILED", message: "Limit.", pause: { reason: "usageLimit" }, limitsSignIn: true });
  await expect.poll(needsPerson).toBe(true);
  await acme.call("POST", `/api/v1/sessions/${sessionId}/pause/resume`, {});
  const resumed = await acme.agents.next();
  expect(await needsPerson()).toBeUndefined();
  resumed.succeed();
  await acme.until("succeeded", runId);
});

test("with ask, the creator is notified and answers", async () => {
  const acme = await AutomatedGateway.start({ config: { reminderMs: 1 } });
  const { id: runId } = await acme.run((await acme.create({ ...WEBHOOK, policy: { permissions: "ask" } })).id);
  const turn = await acme.agents.next();
  const asked = permission(turn);
  const inbox = async () => (await acme.call<InboxPage>("GET", "/api/v1/inbox")).body.items;
  await expect.poll(inbox).toHaveLength(1);
  const { sessionId = "" } = await acme.until("running", runId);
  const [{ requestId } = { requestId: "" }] = (await acme.watcher.join(sessionId)).pendingRequests;
  const needsPerson = async () => (await acme.call<RecordedRun>("GET", `${RUNS}/${runId}`)).body.needsPerson;
  await expect.poll(needsPerson).toBe(true);
  await acme.call("POST", `/api/v1/sessions/${sessionId}/answers`, { requestId, optionId: "allow_always" });
  expect(await asked).toBe("allow_always");
  await expect.poll(needsPerson).toBeUndefined();
  turn.succeed();
});

test("a changed policy applies to queued runs, and other limits begin another session", async () => {
  const acme = await AutomatedGateway.start();
  const { id } = await acme.create({ session: "own", overlap: "queue", policy: { permissions: "allow" } });
  const finish = async (turn: ScriptedTurn) => {
    const optionId = await permission(turn);
    turn.succeed();
    const { sessionId } = await acme.until("succeeded");
    return { optionId, sessionId, restrictions: (await acme.call<Session>("GET", `/api/v1/sessions/${sessionId}`)).body.restrictions };
  };
  await acme.run(id);
  const running = await acme.agents.next();
  await acme.run(id);
  await patch(acme, id, { policy: { permissions: "reject" } });
  const first = await finish(running);
  expect(first).toMatchObject({ optionId: "allow_once", restrictions: undefined });
  expect(await finish(await acme.agents.next())).toEqual({ ...first, optionId: "reject_once" });

  expect(await patch(acme, id, WEBHOOK)).toMatchObject({ policy: { permissions: "reject" }, effectivePolicy: READ_ONLY });
  await acme.run(id);
  const restricted = await finish(await acme.agents.next());
  expect(restricted).toMatchObject({ sessionId: expect.not.stringMatching(first.sessionId ?? ""), restrictions: { git: "read" } });
  await acme.run(id);
  expect(await finish(await acme.agents.next())).toEqual(restricted);
  const fork = await acme.call<Session>("POST", `/api/v1/sessions/${restricted.sessionId}/fork`, {});
  expect(fork.body.restrictions).toEqual({ git: "read" });
});

test("each step and each run begins in its mode, whatever the session had before", async () => {
  const acme = await AutomatedGateway.start();
  let mode = "ask";
  acme.agents.firstSettings = scriptedSettings();
  acme.agents.onSet = async (context, _setting, value) => {
    mode = String(value);
    context.settingsChanged(scriptedSettings(mode));
  };
  const modeOfNext = async (leftIn?: string) => {
    const turn = await acme.agents.next();
    const found = mode;
    if (leftIn !== undefined && acme.agents.context !== undefined) await acme.agents.onSet(acme.agents.context, "mode", leftIn);
    turn.succeed();
    return found;
  };
  const steps = [
    { type: "agent", name: "plan", prompt: "Plan", settings: { modeId: "plan" } },
    { type: "agent", name: "work", prompt: "Work", continues: "plan" },
  ];
  await acme.run((await acme.create({ steps, settings: { modeId: "auto" } })).id);
  expect([await modeOfNext(), await modeOfNext()]).toEqual(["plan", "auto"]);
  await acme.until("succeeded");

  mode = "ask";
  const { id } = await acme.create({ session: "own", settings: { modeId: "plan" } });
  for (let count = 0; count < 2; count++) {
    await acme.run(id);
    expect(await modeOfNext("auto")).toBe("plan");
    await acme.until("succeeded");
  }
  await patch(acme, id, { settings: { modeId: "fast" } });
  await acme.run(id);
  expect((await acme.until("failed")).error?.message).toMatch(/"fast".*plan/);
});

test.each([
  [{ policy: { permission: "allow" } }, /"permission" is not a known field/],
  [{ settings: { model: "large" } }, /"model" is not a known field/],
  [{ policy: { hosts: ["https://github.com"] } }, /invalid entry/],
  [{ policy: { hosts: ["host"] } }, /omit the list/],
  [{ policy: { hosts: ["github.com"] } }, /cannot be enforced, because the agent "scripted" runs without a sandbox/],
  [
    { settings: { modeId: "plan" }, agentType: null, steps: [{ type: "agent", name: "a", prompt: "Go", agentType: "scripted" }] },
    /its own settings/,
  ],
])("%j is rejected", async (fields, reason) => {
  const acme = await AutomatedGateway.start();
  const created = await acme.create();
  const { status, body } = await acme.call("PATCH", `${AUTOMATIONS}/${created.id}`, fields);
  expect([status, JSON.stringify(body).replaceAll('\\"', '"')]).toEqual([400, expect.stringMatching(reason)]);
  expect((await acme.call("GET", `${AUTOMATIONS}/${created.id}`)).body).toEqual(created);
});
