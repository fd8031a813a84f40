import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { TurnRequest } from "../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { startTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";
import { AT_ONCE, answer, COUNT, run, token } from "./testing/run-turn.ts";

const KEY = { "idempotency-key": "once" };
const UNKNOWN = "00000000-0000-4000-8000-000000000000";
const GO = { agentType: "scripted", text: "Count" };
const OPTIONS = (["allow_always", "allow_once", "reject_always", "reject_once"] as const).map((kind) => ({
  optionId: kind,
  name: kind,
  kind,
}));

async function scripted() {
  const agents = new ScriptedAgents();
  return { agents, gateway: await useGateway({ withTokens: true, catalogue: agents.catalogue }) };
}

async function send(gateway: TestGateway, method: string, path: string, body?: object) {
  return (await (await gateway.request(method, `/api/v1/${path}`, { token, body })).json()) as Record<string, unknown>;
}

test("one request creates a session, and returns the last message, the usage and the changed files", async () => {
  const gateway = await useGateway({ withTokens: true });
  const first = await run(gateway, { agentType: "coding-agent", text: "Greet" });
  expect(first).toMatchObject({
    httpStatus: 200,
    status: "completed",
    text: "Done: `hello.mjs` greets world. Run it with `node hello.mjs`.",
    stopReason: "end_turn",
    usage: { inputTokens: expect.toSatisfy((count) => count > 0) },
    changedFiles: [{ path: "hello.mjs", change: "created" }],
    rejectedPermissions: [expect.stringContaining("hello.mjs")],
  });
  const { sessionId } = first;
  expect(await run(gateway, { sessionId, text: "/plan" })).toMatchObject({ sessionId, changedFiles: [], rejectedPermissions: [] });
});

test("a usage limit in a correction fails the call, and leaves no work to continue", async () => {
  const { agents, gateway } = await scripted();
  const { id: sessionId } = await send(gateway, "POST", "sessions", { agentType: "scripted" });
  const result = run(gateway, { sessionId: String(sessionId), text: "Count", outputSchema: COUNT });
  answer(await agents.next(), "Three");
  (await agents.next()).end({ kind: "failed", code: "AGENT_FAILED", message: "Limit.", pause: { reason: "usageLimit" } });
  expect(await result).toMatchObject({ code: "AGENT_FAILED" });
  expect(await send(gateway, "GET", `sessions/${sessionId}/queue`)).toEqual({ items: [] });
});

test("a call whose prompt leads to nothing fails", async () => {
  const { agents, gateway } = await scripted();
  const result = run(gateway, GO);
  (await agents.next()).complete();
  expect(await result).toMatchObject({ httpStatus: 422, code: "OUTPUT_INVALID" });
});

test.each([
  ["reject", OPTIONS, "reject_once"],
  ["allow", OPTIONS, "allow_once"],
  ["allow", OPTIONS.filter(({ kind }) => kind !== "allow_once"), "reject_once"],
  ["reject", OPTIONS.filter(({ kind }) => kind !== "reject_once"), undefined],
] as const)("the policy %s never chooses a permanent option", async (permissions, options, optionId) => {
  const { agents, gateway } = await scripted();
  const result = run(gateway, { ...GO, permissions });
  const turn = await agents.next();
  expect((await turn.output.requestPermission({ title: "Publish", options: [...options] })).optionId).toBe(optionId);
  expect(await turn.output.ask({ question: "Why?" })).toMatchObject({ dismissed: true });
  turn.complete();
  expect(await result).toMatchObject({ text: "", rejectedPermissions: optionId === "allow_once" ? [] : ["Publish"] });
});

test("with ask, a person answers; the policy of a queued call does not answer for the turn before it", async () => {
  const { agents, gateway } = await scripted();
  const { sessionId } = await run(gateway, { ...GO, permissions: "ask" }, AT_ONCE);
  const turn = await agents.next();
  expect(await run(gateway, { sessionId, text: "Next" })).toMatchObject({ httpStatus: 409, code: "TURN_IN_PROGRESS" });
  await run(gateway, { sessionId, text: "Next", whenBusy: "queue", permissions: "allow" }, AT_ONCE);
  const client = await gateway.connect(token);
  await client.join(sessionId);
  const asked = turn.output.requestPermission({ title: "Publish", options: OPTIONS });
  const { requestId } = await client.next("permission_requested");
  await send(gateway, "POST", `sessions/${sessionId}/answers`, { requestId, optionId: "reject_always" });
  expect(await asked).toMatchObject({ optionId: "reject_always" });
});

test("the last message is the one with the last ID, or the last text before a final tool call", async () => {
  const { agents, gateway } = await scripted();
  const result = run(gateway, GO);
  const { output, complete } = await agents.next();
  output.text("I look.", { messageId: "1" });
  output.text("There are", { messageId: "2" });
  output.text(" three.", { messageId: "2" });
  output.emit({ type: "tool_call", toolCallId: "t", toolName: "todo", input: {} });
  output.text("\n", { messageId: "2" });
  complete();
  expect((await result).text).toBe("There are three.");
});

test("an invalid answer is corrected, and usage and files are those of all turns", async () => {
  const { agents, gateway } = await scripted();
  const result = run(gateway, { ...GO, outputSchema: COUNT }, KEY);
  const first = await agents.next();
  expect(first.input.text).toContain(JSON.stringify(COUNT));
  await writeFile(join(agents.context?.workspace ?? "", "a.txt"), "one");
  answer(first, "Three.");
  const second = await agents.next();
  expect(second.input.text).toContain("contains no JSON");
  await writeFile(join(agents.context?.workspace ?? "", "a.txt"), "three");
  answer(second, '{"count":"3"}');
  const third = await agents.next();
  expect(third.input.text).toContain("/count must be integer");
  answer(third, 'Sorry:\n```json\n{"count":3}\n```');
  expect(await result).toMatchObject({
    output: { count: 3 },
    corrections: 2,
    usage: { inputTokens: 30, outputTokens: 3, cost: { amount: "0.75", currency: "USD" } },
    changedFiles: [{ path: "a.txt", change: "created", iteration: 2 }],
  });
  expect(await run(gateway, { ...GO, outputSchema: COUNT }, KEY)).toEqual(await result);
});

test("after the last correction the call fails with the problem, the answer and the usage", async () => {
  const { agents, gateway } = await scripted();
  const result = run(gateway, { ...GO, outputSchema: COUNT, maxCorrections: 1 });
  answer(await agents.next(), "{}");
  answer(await agents.next(), '{"count":1.5}');
  expect(await result).toMatchObject({
    httpStatus: 422,
    code: "OUTPUT_INVALID",
    detail: "The answer does not match outputSchema after 1 correction: /count must be integer",
    turn: { status: "failed", text: '{"count":1.5}', corrections: 1, usage: { inputTokens: 20 } },
  });
});

test("instructions are part of the session, and of its fork", async () => {
  const { agents, gateway } = await scripted();
  const instructions = "Be brief.";
  const { id } = await send(gateway, "POST", "sessions", { agentType: "scripted", instructions });
  expect(await send(gateway, "PATCH", `sessions/${id}`, { instructions: "Other." })).toMatchObject({ code: "INVALID_MESSAGE" });
  const fork = await send(gateway, "POST", `sessions/${id}/fork`, {});
  expect(fork).toMatchObject({ instructions });
  await run(gateway, { sessionId: String(fork["id"]), text: "Go" }, AT_ONCE);
  await agents.next();
  expect(agents.context?.launchSettings.instructions).toBe(instructions);
});

test.each<[Partial<TurnRequest>, string, string]>([
  [{ outputSchema: { type: "text" } }, "INVALID_MESSAGE", "The output schema is invalid"],
  [{ outputSchema: { type: "object", def: { shape: {} } } }, "INVALID_MESSAGE", "convert it to JSON Schema"],
  [{ outputSchema: { $ref: "other.json" } }, "INVALID_MESSAGE", "other.json"],
  [{ outputSchema: { $ref: "#" } }, "INVALID_MESSAGE", "refers to itself"],
  [{ sessionId: UNKNOWN }, "INVALID_MESSAGE", ""],
  [{ agentType: "none" }, "AGENT_NOT_FOUND", ""],
  [{ attachments: [{ name: "a", mimeType: "text/plain", fileId: UNKNOWN }] }, "FILE_NOT_FOUND", ""],
])("a rejected request leaves no session: %j", async (fields, code, detail) => {
  const { gateway } = await scripted();
  expect(await run(gateway, { ...GO, ...fields }, KEY)).toMatchObject({ code, detail: expect.stringContaining(detail) });
  expect(await send(gateway, "GET", "sessions")).toMatchObject({ items: [] });
  expect(await run(gateway, { agentType: "echo", text: "Again" }, KEY)).toMatchObject({ text: "Again" });
});

test("a turn that fails, is stopped, takes too long or loses its session fails the call", async () => {
  const { agents, gateway } = await scripted();
  const crashing = run(gateway, GO);
  await agents.next();
  agents.crash();
  expect(await crashing).toMatchObject({ httpStatus: 502, code: "AGENT_FAILED", turn: { status: "failed" } });

  const sessionId = (await crashing).turn?.sessionId ?? "";
  const stopping = run(gateway, { sessionId, text: "Go" });
  (await agents.next()).output.text("So far");
  const late = { sessionId, text: "Queued", whenBusy: "queue", timeLimitMs: 1 } as const;
  expect(await run(gateway, late, KEY)).toMatchObject({ httpStatus: 504, code: "TURN_TIMED_OUT", turn: { text: "" } });
  await send(gateway, "POST", `sessions/${sessionId}/stop`);
  expect(await stopping).toMatchObject({ httpStatus: 409, code: "TURN_STOPPED", turn: { text: "So far" } });
  expect(await run(gateway, late, KEY)).toMatchObject({ code: "TURN_TIMED_OUT" });

  const deleted = run(gateway, { sessionId, text: "Go" });
  await agents.next();
  await gateway.request("DELETE", `/api/v1/sessions/${sessionId}`, { token });
  expect((await deleted).code).toMatch(/^(SESSION_NOT_FOUND|TURN_STOPPED)$/);
});

test("the time limit stops the running turn", async () => {
  const { agents, gateway } = await scripted();
  const result = run(gateway, { ...GO, timeLimitMs: 300 });
  void agents.next();
  expect(await result).toMatchObject({ code: "TURN_TIMED_OUT" });
});

test("a call continues without its client, and requests with its key wait for the same result", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const body = { ...GO, outputSchema: COUNT, permissions: "allow" } as const;
  const leaving = new AbortController();
  const headers = { ...KEY, "content-type": "application/json", authorization: `Bearer ${token}` };
  const init = { method: "POST", headers, body: JSON.stringify(body), signal: leaving.signal };
  const left = fetch(`${gateway.url}/api/v1/turns`, init).catch(() => "left");
  const turn = await agents.next();
  leaving.abort();
  expect(await left).toBe("left");
  expect(await turn.output.requestPermission({ title: "Count", options: OPTIONS })).toMatchObject({ optionId: "allow_once" });
  answer(turn, "Three.");
  const correction = await agents.next();
  expect(await run(gateway, body, { ...KEY, prefer: "respond-async, wait=0" })).toMatchObject({ httpStatus: 202, status: "running" });
  const waiting = run(gateway, body, { ...KEY, prefer: "wait=60" });
  answer(correction, '{"count":3}');

  expect(await waiting).toMatchObject({ output: { count: 3 }, corrections: 1 });
  expect(await send(gateway, "GET", "sessions")).toMatchObject({ items: [{ agentType: "scripted" }] });
});

test("after a restart, a repeated request gets the result, waits for its queued turn, or learns that its turn was cut off", async () => {
  const agents = new ScriptedAgents();
  const options = { withTokens: true, catalogue: agents.catalogue };
  const first = await startTestGateway(options);
  const done = { agentType: "echo", text: "Done", instructions: "Be brief." };
  const result = await run(first, done, { "idempotency-key": "done" });
  const cutOff = run(first, GO, KEY);
  await agents.next();
  const { sessionId } = await run(first, GO, { ...KEY, ...AT_ONCE });
  const queued = { sessionId, text: "Next", whenBusy: "queue", outputSchema: COUNT } as const;
  await run(first, queued, { "idempotency-key": "queued", ...AT_ONCE });
  await first.close();
  expect(await cutOff).toMatchObject({ httpStatus: 503, code: "SHUTTING_DOWN" });

  const second = await startTestGateway({ ...options, dataDir: first.dataDir });
  expect(await run(second, done, { "idempotency-key": "done" })).toEqual(result);
  expect(await send(second, "GET", `sessions/${result.sessionId}`)).toMatchObject({ instructions: "Be brief." });
  expect(await run(second, GO, KEY)).toMatchObject({ code: "GATEWAY_RESTARTED", turn: { sessionId } });
  const resumed = run(second, queued, { "idempotency-key": "queued" });
  answer(await agents.next(), "Three.");
  answer(await agents.next(), '{"count":3}');
  expect(await resumed).toMatchObject({ output: { count: 3 }, corrections: 1 });
});
