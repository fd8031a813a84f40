import type { RunAgentParameters } from "@ag-ui/client";
import { expect, test } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { httpAgent, TestPage } from "./testing/test-page.ts";

const ADA = "acme~ada";
const OPTIONS = [
  { optionId: "always", name: "Always", kind: "allow_always" },
  { optionId: "yes", name: "Yes", kind: "allow_once" },
  { optionId: "no", name: "No", kind: "reject_once" },
] as const;

async function setUp(agentType = "scripted") {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const client = await gateway.connect(ADA);
  const sessionId = await client.createSession(agentType);
  await client.join(sessionId);
  const path = `/api/v1/sessions/${sessionId}/ag-ui`;
  /** Opens a page: a client without any state. */
  const open = (token = ADA, suffix = "") => {
    const { agent, events, shown } = new TestPage(httpAgent(() => gateway, path + suffix, token));
    const say = (content: string, parameters?: RunAgentParameters) => {
      agent.addMessage({ id: crypto.randomUUID(), role: "user", content });
      return agent.runAgent(parameters);
    };
    const resolve = (payload: unknown) =>
      agent.runAgent({ resume: agent.pendingInterrupts.map(({ id }) => ({ interruptId: id, status: "resolved", payload })) });
    return { agent, events, say, resolve, shown };
  };
  const post = async (body: object, token = ADA) => {
    const response = await gateway.request("POST", path, { token, body: { threadId: "t", runId: "r", messages: [], ...body } });
    return response.ok ? await response.text() : await response.json();
  };
  return { agents, gateway, client, sessionId, open, post };
}

test("a whole turn of the demo agent runs with its interrupts, and a new page shows the same messages", async () => {
  const { open } = await setUp("coding-agent");
  const page = open();
  await page.say("Add a test");
  const [permission] = page.agent.pendingInterrupts;
  const calls = page.agent.messages.flatMap((message) => (message.role === "assistant" ? (message.toolCalls ?? []) : []));
  expect(permission).toMatchObject({ reason: "tool_call", toolCallId: calls.at(-1)?.id });
  await page.resolve({ approved: true });
  const [question] = page.agent.pendingInterrupts;
  expect(question?.reason).toBe("input_required");
  await page.agent.runAgent({ resume: [{ interruptId: question?.id ?? "", status: "cancelled" }] });
  expect(page.events.at(-1)).toMatchObject({ type: "RUN_FINISHED", outcome: { type: "success" }, result: { stopReason: "end_turn" } });
  expect(page.events).toContainEqual(expect.objectContaining({ type: "CUSTOM", name: "plan.updated" }));
  expect(new Set(page.agent.messages.map(({ role }) => role))).toEqual(new Set(["user", "reasoning", "assistant", "tool"]));
  const reloaded = open();
  await reloaded.agent.runAgent();
  expect(reloaded.agent.messages).toEqual(page.agent.messages);
});

test.each(["a reload", "a lost connection"])("after %s in the middle of a message, nothing is lost or repeated", async (cause) => {
  const { agents, client, open } = await setUp();
  const page = open();
  const running = page.say("Count");
  const turn = await agents.next();
  turn.output.thought("Easy.");
  turn.output.text("one ");
  await expect.poll(page.shown).toContain("assistant: one ");
  page.agent.abortRun();
  await running;
  turn.output.text("two ");
  await expect.poll(async () => (await client.next("text_delta")).text).toBe("two ");
  const next = cause === "a reload" ? open() : page;
  const resumed = next.agent.runAgent();
  await expect.poll(next.shown).toContain("assistant: one two ");
  turn.output.text("three");
  turn.complete();
  await resumed;
  expect(next.shown()).toEqual(["user: Count", "reasoning: Easy.", "assistant: one two three"]);
});

test("an interrupt survives a reload, a wrong answer changes nothing, and an approval holds only once", async () => {
  const { agents, open, post } = await setUp();
  const running = open().say("Push");
  const turn = await agents.next();
  const answer = turn.output.requestPermission({ title: "May I?", options: [...OPTIONS] });
  await running;
  const page = open();
  await page.agent.runAgent();
  expect(page.agent.pendingInterrupts).toMatchObject([{ reason: "confirmation", message: "May I?" }]);
  const entry = { interruptId: page.agent.pendingInterrupts[0]?.id, status: "resolved", payload: { approved: false } };
  for (const payload of [null, {}, { approved: "yes" }, { optionId: "other" }, { approved: true, editedArgs: {} }]) {
    expect(await post({ resume: [{ ...entry, payload }] })).toMatchObject({ details: [{ path: "/body/resume/0/payload" }] });
  }
  expect(await post({ resume: [entry, { ...entry, interruptId: "other" }] })).toMatchObject({ code: "QUESTION_NOT_FOUND" });
  const resumed = page.resolve({ approved: true });
  expect(await answer).toMatchObject({ optionId: "yes" });
  turn.complete();
  await resumed;
  expect(page.agent.pendingInterrupts).toEqual([]);
  expect(await post({ resume: [entry] })).toMatchObject({ code: "QUESTION_NOT_FOUND" });
  expect(await post({ resume: [{ ...entry, payload: { approved: true } }] })).toContain('"success"');
  expect(await post({ resume: [{ ...entry, status: "cancelled" }] })).toContain('"success"');
});

test("a question takes its fields as the payload, and a new message may come with the answer", async () => {
  const { agents, open } = await setUp();
  const page = open();
  const running = page.say("One");
  const turn = await agents.next();
  const fields = { type: "object", properties: { name: { type: "string" } } };
  const answer = turn.output.ask({ question: "Name?", fields });
  await running;
  expect(page.agent.pendingInterrupts[0]?.responseSchema).toEqual(fields);
  page.agent.addMessage({ id: "x".repeat(100), role: "user", content: [{ type: "text", text: "Two" }] });
  const resumed = page.resolve({ name: "Ada" });
  expect(await answer).toMatchObject({ answers: { name: "Ada" } });
  turn.complete();
  const second = await agents.next();
  second.output.text(second.input.text);
  second.complete();
  await resumed;
  expect(page.shown()).toEqual(["user: One", "user: Two", "assistant: Two"]);
});

test("a busy session rejects a message unless it may interrupt, and the stopped run is cancelled", async () => {
  const { agents, open, post } = await setUp();
  const [first, second] = [open(), open()];
  const running = first.say("One");
  await agents.next();
  expect(await post({ messages: [{ id: "a", role: "user", content: "Two" }] })).toMatchObject({ code: "TURN_IN_PROGRESS" });
  const interrupting = second.say("Two", { forwardedProps: { whenBusy: "interrupt" } });
  await running;
  expect(first.events.at(-1)).toMatchObject({ type: "RUN_FINISHED", outcome: { type: "cancelled" } });
  (await agents.next()).complete();
  await interrupting;
  expect(second.shown()).toEqual(["user: One", "user: Two"]);
});

test("a run ends with the error of its turn", async () => {
  const { agents, post } = await setUp();
  const running = post({ messages: [{ id: "a", role: "user", content: "Go" }] });
  await agents.next();
  agents.crash();
  expect(await running).toMatch(/"RUN_ERROR","code":"AGENT_FAILED".*\n\n$/);
});

test("a run ends if its session is deleted", async () => {
  const { agents, client, sessionId, open } = await setUp();
  const page = open();
  const running = page.say("Go");
  await agents.next();
  await client.ask({ type: "delete_session", sessionId });
  await running;
  expect(page.events.at(-1)).toMatchObject({ type: "RUN_FINISHED", outcome: { type: "cancelled" } });
});

test("the snapshot of a long session has its last 200 prompts and answers", async () => {
  const { open, post } = await setUp("echo");
  for (let count = 0; count <= 100; count++) await post({ messages: [{ id: `m${count}`, role: "user", content: `n${count}` }] });
  const page = open();
  await page.agent.runAgent();
  expect([page.shown().length, page.shown()[0], page.shown().at(-1)]).toEqual([200, "user: n1", "assistant: n100"]);
});

test("a snapshot omits rewound turns", async () => {
  const { gateway, sessionId, open } = await setUp("echo");
  const page = open();
  await page.say("One");
  const { result } = await page.say("Two");
  await gateway.request("POST", `/api/v1/sessions/${sessionId}/rewind`, { token: ADA, body: { turnId: result.turnId } });
  await page.agent.runAgent();
  expect(page.shown()).toEqual(["user: One", "assistant: One"]);
});

test("a prompt that is empty or too long is rejected, and starts no turn", async () => {
  const { agents, post } = await setUp();
  const messages = (content: unknown) => [{ id: "a", role: "user", content }];
  const wrong: [object, string][] = [
    [{ messages: messages("") }, "messages/0/content"],
    [{ messages: messages("a".repeat(100_001)) }, "messages/0/content"],
    [{ messages: messages([]) }, "messages/0/content"],
  ];
  for (const [body, path] of wrong) {
    expect(await post({ messages: messages("Go"), ...body })).toMatchObject({ status: 400, details: [{ path: `/body/${path}` }] });
  }
  expect(agents.started).toBe(0);
});

test("a viewer follows a session but cannot run it, and another tenant does not find it", async () => {
  const { client, open, post } = await setUp("echo");
  await client.request({ type: "manage_members", action: "add", userId: "vic", role: "viewer" }, "member_list");
  await open().say("Hello");
  const viewer = open("acme~vic", "/connect");
  await viewer.agent.runAgent();
  expect(viewer.shown()).toEqual(["user: Hello", "assistant: Hello"]);
  expect(await post({}, "acme~vic")).toMatchObject({ code: "FORBIDDEN" });
  expect(await post({}, "other~eve")).toMatchObject({ code: "SESSION_NOT_FOUND" });
});

test("the page of another member follows a call, and is not asked to run it", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const ada = new TestPage(httpAgent(() => gateway, "/api/v1/ag-ui?agentType=scripted&visibility=tenant"));
  const running = ada.say("Open");
  const turn = await agents.next();
  turn.output.emit({ type: "tool_call", toolCallId: "c", toolName: "openOrder", input: {} });
  const answer = turn.output.ask({ question: "Result?", toolCallId: "c" });
  await running;
  const bob = new TestPage(httpAgent(() => gateway, `/api/v1/sessions/${ada.sessionId}/ag-ui`, "acme~bob"));
  bob.agent.setMessages(ada.agent.messages);
  bob.addResult("of Bob");
  const following = bob.run();
  await expect.poll(() => bob.sessionId).toBeDefined();
  ada.addResult("of Ada");
  const resumed = ada.run();
  expect(await answer).toMatchObject({ answers: { result: "of Ada" } });
  turn.complete();
  await Promise.all([resumed, following]);
  expect(bob.events.at(-1)).toMatchObject({ result: { stopReason: "end_turn" } });
});

test("a late result of a front-end tool starts a turn only for the member whose turn has called it", async () => {
  const { agents, gateway, client, sessionId } = await setUp();
  const pageOf = (token: string) => new TestPage(httpAgent(() => gateway, `/api/v1/sessions/${sessionId}/ag-ui`, token));
  const [ada, bob] = [pageOf(ADA), pageOf("acme~bob")];
  const running = ada.say("Open");
  const turn = await agents.next();
  turn.output.emit({ type: "tool_call", toolCallId: "c", toolName: "openOrder", input: {} });
  void turn.output.ask({ question: "Result?", toolCallId: "c" });
  await running;
  turn.complete();
  await client.next("turn_complete");
  bob.agent.setMessages(ada.agent.messages);
  bob.addResult("of Bob");
  const started = agents.next();
  expect(await Promise.race([started, bob.run().then(() => "no turn")])).toBe("no turn");
  ada.addResult("of Ada");
  const resumed = ada.run();
  const next = await started;
  expect(next.input.text).toContain("returned the result of your last tool call");
  next.complete();
  await resumed;
});
