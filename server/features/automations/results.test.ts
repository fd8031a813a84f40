import { mkdir } from "node:fs/promises";
import { expect, test } from "vitest";
import type { ScriptedTurn } from "../../agents/testing/scripted-agents.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { FailedPushes } from "../../repositories/remotes/session-pushes.ts";
import { AutomatedGateway } from "./testing/automated-gateway.ts";

/** Narrates, uses a tool, and answers. */
function thinkAloud(turn: ScriptedTurn, answer: string): void {
  turn.output.text("I will look at the build first.");
  turn.output.emit({ type: "tool_call", toolCallId: "a", toolName: "read", input: {} });
  turn.output.emit({ type: "tool_result", toolCallId: "a", output: "ok" });
  turn.output.text(answer);
  turn.succeed();
}

test.each([
  ["max_tokens", "token limit"],
  ["max_turn_requests", "limit of requests"],
  ["refusal", "refused"],
] as const)("a turn that ends with %s fails its run, and stays complete", async (stopReason, reason) => {
  const acme = await AutomatedGateway.start();
  await acme.run((await acme.create({ report: "findings" })).id);
  const turn = await acme.agents.next();
  turn.output.text("NOTHING_TO_REPORT");
  turn.end({ kind: "complete", stopReason });
  const run = await acme.until("failed");
  expect(run.error).toEqual({ code: "OUTPUT_INVALID", message: expect.stringContaining(reason) });
  expect(run.nothingToReport).toBeUndefined();
  expect(await acme.watcher.next("inbox_item")).toMatchObject({ kind: "automationFailed", text: expect.stringContaining(reason) });
  const { body } = await acme.call<{ items: object[] }>("GET", `/api/v1/sessions/${run.sessionId}/events`);
  expect(body.items).toContainEqual(expect.objectContaining({ type: "turn_complete", stopReason }));
});

test("a failed push fails its run, but not the next one in the same session", async () => {
  const acme = await AutomatedGateway.start();
  const { id } = await acme.create({ session: "own" });
  await acme.run(id);
  const turn = await acme.agents.next();
  const [{ sessionId = "", turnId } = {}] = await acme.runs(id);
  const layout = new Layout(acme.gateway.dataDir);
  await mkdir(layout.session(sessionId), { recursive: true });
  await new FailedPushes(layout, async () => turnId).set("acme", sessionId, { reason: "Rejected." });
  thinkAloud(turn, "Pushed.");
  const error = { code: "OUTPUT_INVALID", message: "A push of the agent has failed. Rejected." };
  expect(await acme.until("failed")).toMatchObject({ answer: "Pushed.", error });
  await acme.run(id);
  (await acme.agents.next()).succeed();
  expect(await acme.until("succeeded")).toMatchObject({ sessionId });
});

test("the answer and the report are the last message, and a shortened answer is marked", async () => {
  const acme = await AutomatedGateway.start();
  await acme.run((await acme.create({ report: "always" })).id);
  const answer = `The build is red.${"😀".repeat(300)}`;
  thinkAloud(await acme.agents.next(), answer);
  expect((await acme.until("succeeded")).answer).toMatch(/^The build is red\.😀+…$/u);
  expect(await acme.watcher.next("inbox_item")).toMatchObject({ kind: "report", text: answer });
});

test("an agent that finishes without a word is not taken for one without findings", async () => {
  const acme = await AutomatedGateway.start();
  await acme.run((await acme.create({ report: "findings" })).id);
  const turn = await acme.agents.next();
  turn.output.emit({ type: "tool_call", toolCallId: "a", toolName: "read", input: {} });
  turn.complete();
  expect(await acme.watcher.next("inbox_item")).toMatchObject({ kind: "report", text: "The agent finished without writing an answer." });
});

test("a run whose prompt leads to nothing fails with the agent's last notice", async () => {
  const acme = await AutomatedGateway.start();
  await acme.run((await acme.create()).id);
  const turn = await acme.agents.next();
  turn.output.emit({ type: "agent.notice", severity: "warning", title: "Blocked by a hook" });
  turn.complete();
  expect((await acme.until("failed")).error).toMatchObject({
    code: "OUTPUT_INVALID",
    message: expect.stringContaining("Blocked by a hook"),
  });
});

test("a step passes on its last message, a person sees all of it, and a step that is cut off fails the workflow", async () => {
  const acme = await AutomatedGateway.start();
  const steps = [
    { type: "agent", name: "plan", prompt: "Plan" },
    { type: "approval", name: "decide", question: "{{steps.plan.result}} Shall we?" },
    { type: "agent", name: "work", prompt: "Do: {{steps.plan.result}}" },
  ];
  const { id } = await acme.run((await acme.create({ steps })).id);
  const plan = "Rename it. ".repeat(2000);
  thinkAloud(await acme.agents.next(), plan);
  expect((await acme.until("waiting", id)).steps?.[1]?.question).toBe(`${plan} Shall we?`);
  await acme.call("POST", `/api/v1/automation-runs/${id}/steps/decide/decide`, { approved: true });
  (await acme.agents.next()).end({ kind: "complete", stopReason: "max_tokens" });
  expect((await acme.until("failed", id)).error).toEqual({
    code: "OUTPUT_INVALID",
    message: expect.stringMatching(/^Step work: .*token limit/),
  });
});
