import { expect, test } from "vitest";
import type { AutomationStep, RecordedRun } from "../../../../generated/gateway/types.ts";
import type { ScriptedTurn } from "../../../agents/testing/scripted-agents.ts";
import { AUTOMATIONS, AutomatedGateway, RUNS } from "../testing/automated-gateway.ts";

const agent = (name: string, more: object = {}): AutomationStep => ({ type: "agent", name, prompt: name, ...more });
const approval = (name: string, more: object = {}): AutomationStep => ({ type: "approval", name, question: "Continue?", ...more });

function say(turn: ScriptedTurn, text: string): void {
  turn.output.text(text);
  turn.succeed();
}

async function begin(steps: readonly AutomationStep[], more: object = {}, options = {}) {
  const automated = await AutomatedGateway.start(options);
  const { id } = await automated.create({ steps, ...more });
  const { id: runId } = await automated.run(id);
  return { automated, agents: automated.agents, runId };
}

const statuses = ({ steps = [] }: RecordedRun) => steps.map(({ name, status }) => `${name} ${status}`);

test("parallel steps, a decision and a session that continues: each prompt has the results of the steps before", async () => {
  const { automated, agents, runId } = await begin([
    agent("plan"),
    agent("check", { after: [] }),
    approval("decide", { after: ["plan", "check"], question: "{{steps.plan.result}}, {{steps.check.result}}?" }),
    agent("work", { continues: "plan", prompt: "Now {{steps.decide.result}}: {{steps.plan.result}}" }),
  ]);
  const turns = [await agents.next(), await agents.next()];
  expect(turns.map(({ input }) => input.text).sort()).toEqual(["check", "plan"]);
  for (const turn of turns) say(turn, `${turn.input.text} done`);
  const waiting = await automated.until("waiting", runId);
  expect(statuses(waiting)).toEqual(["plan succeeded", "check succeeded", "decide waiting", "work pending"]);
  expect(waiting.steps?.[2]?.question).toBe("plan done, check done?");
  expect(waiting.steps?.map(({ answer }) => answer)).toEqual(["plan done", "check done", undefined, undefined]);

  const path = `${RUNS}/${runId}/steps/decide/decide`;
  const decided = await automated.call<RecordedRun>("POST", path, { approved: true, comment: "quickly" });
  expect([decided.status, decided.body.status]).toEqual([200, "running"]);
  expect(decided.body.steps?.[2]).toMatchObject({ status: "succeeded", decidedBy: "ada", comment: "quickly" });
  expect(await automated.call("POST", path, { approved: false })).toMatchObject({ status: 409, body: { code: "INVALID_STATE" } });

  const last = await agents.next();
  expect(last.input.text).toBe("Now quickly: plan done");
  say(last, "All done");
  const ended = await automated.until("succeeded", runId);
  expect(ended).toMatchObject({ answer: "All done" });
  expect(ended.steps?.[3]?.sessionId).toBe(ended.steps?.[0]?.sessionId);
  expect(ended.steps?.[1]?.sessionId).not.toBe(ended.steps?.[0]?.sessionId);
});

test("questions and errors that quote a private session are hidden from those who cannot see it", async () => {
  const steps = [agent("plan"), approval("decide", { question: "{{steps.plan.result}}?" }), agent("work")];
  const { automated, agents, runId } = await begin(steps);
  const path = `${RUNS}/${runId}`;
  const asBob = (method: string, to: string, body?: object) => automated.call<RecordedRun>(method, to, body, "acme~bob");
  say(await agents.next(), "payroll");
  const waiting = await automated.until("waiting", runId);
  expect((await asBob("GET", path)).body.steps?.[1]?.question).toBe("payroll?");
  await automated.call("PATCH", `/api/v1/sessions/${waiting.steps?.[0]?.sessionId}`, { visibility: "private" });
  const decided = await asBob("POST", `${path}/steps/decide/decide`, { approved: true });
  await automated.fail("payslip");
  expect(JSON.stringify(await automated.until("failed", runId))).toMatch(/payroll.*payslip/);
  for (const { status, body } of [decided, await asBob("GET", path)]) {
    expect(status).toBe(200);
    expect(JSON.stringify(body)).not.toMatch(/payroll|payslip/);
  }
});

test("a rejected step cancels the run, and what follows it is skipped", async () => {
  const { automated, runId } = await begin([approval("decide"), agent("work")]);
  await automated.until("waiting", runId);
  await automated.call("POST", `${RUNS}/${runId}/steps/decide/decide`, { approved: false });
  const ended = await automated.until("cancelled", runId);
  expect([ended.rejected, ...statuses(ended)]).toEqual([true, "decide rejected", "work skipped"]);
});

test("a decision that nobody makes in time counts as rejected", async () => {
  let passed = 0;
  const { automated, runId } = await begin([approval("decide", { withinHours: 1 })], {}, { now: () => Date.now() + passed });
  const { steps } = await automated.until("waiting", runId);
  expect(Date.parse(steps?.[0]?.decideUntil ?? "") - Date.parse(steps?.[0]?.startedAt ?? "")).toBe(3_600_000);
  passed = 3_600_001;
  // A new job wakes the others, which read the clock.
  await automated.run((await automated.create()).id);
  const ended = await automated.until("cancelled", runId);
  expect(ended.steps?.[0]).toMatchObject({ status: "rejected" });
  expect(ended.steps?.[0]).not.toHaveProperty("decidedBy");
});

test("a failed step fails the run once the others have ended", async () => {
  const { automated, agents, runId } = await begin([agent("a"), agent("b", { after: [] }), agent("c", { after: ["a", "b"] })]);
  const first = await agents.next();
  const second = await agents.next();
  agents.crash();
  first.succeed();
  const ended = await automated.until("failed", runId);
  expect(statuses(ended).sort().at(-1)).toBe("c skipped");
  expect(ended.error).toMatchObject({ code: "AGENT_FAILED", message: `Step ${second.input.text}: The agent crashed.` });
});

test("cancelling a run stops all agents that work", async () => {
  const { automated, agents, runId } = await begin([agent("a"), agent("b", { after: [] }), agent("c", { after: ["a"] })]);
  const turns = [await agents.next(), await agents.next()];
  expect((await automated.call("POST", `${RUNS}/${runId}/cancel`)).status).toBe(200);
  await Promise.all(turns.map(({ cancelled }) => cancelled));
  expect(statuses(await automated.until("cancelled", runId))).toEqual(["a cancelled", "b cancelled", "c skipped"]);
});

test("an automation has either a prompt or steps that follow those to which they refer", async () => {
  const automated = await AutomatedGateway.start();
  const rejected: readonly (readonly [field: string, message: RegExp, work: object])[] = [
    ["/prompt", /required/, {}],
    ["/steps", /omitted/, { prompt: "Go", steps: [agent("a")] }],
    ["/steps/1/name", /different/, { steps: [agent("a"), agent("a")] }],
    ["/steps/0/after/0", /"b" is none/, { steps: [agent("a", { after: ["b"] }), agent("b")] }],
    ["/steps/0/prompt", /"a" is none/, { steps: [agent("a", { prompt: "{{ steps.a.result }}" })] }],
    ["/steps/1/continues", /agent/, { steps: [approval("a"), agent("b", { continues: "a" })] }],
    ["/steps/1/agentType", /omitted/, { steps: [agent("a"), agent("b", { continues: "a", agentType: "scripted" })] }],
  ];
  for (const [path, message, work] of rejected) {
    const { status, body } = await automated.call("POST", AUTOMATIONS, { name: "x", ...work });
    expect([status, body], path).toMatchObject([
      400,
      { code: "INVALID_MESSAGE", details: [{ path: `/body${path}`, message: expect.stringMatching(message) }] },
    ]);
  }
  const { id } = await automated.create({ prompt: "Go" });
  const workflow = await automated.call("PATCH", `${AUTOMATIONS}/${id}`, { steps: [agent("a")] });
  expect(workflow.body).toMatchObject({ steps: [{ name: "a" }] });
  expect(workflow.body).not.toHaveProperty("prompt");
  expect((await automated.call("PATCH", `${AUTOMATIONS}/${id}`, { prompt: "Go" })).body).not.toHaveProperty("steps");
});

test("a decision can be made for a week, unless its step names a time", async () => {
  let now: number | undefined;
  const steps = [approval("late", { after: [] }), approval("early", { after: [], withinHours: 167 })];
  const { automated, runId } = await begin(steps, {}, { now: () => now ?? Date.now() });
  const [late] = (await automated.until("waiting", runId)).steps ?? [];
  const end = Date.parse(late?.decideUntil ?? "");
  expect(end - Date.parse(late?.startedAt ?? "")).toBe(7 * 86_400_000);
  // The end of the other step makes the run look at both.
  now = end - 1;
  await automated.run((await automated.create()).id);
  const read = async () => statuses((await automated.call<RecordedRun>("GET", `${RUNS}/${runId}`)).body);
  await expect.poll(read).toEqual(["late waiting", "early rejected"]);
});
