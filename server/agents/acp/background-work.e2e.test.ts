import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { checkEnds } from "../../sessions/testing/check-ends.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { AgentCatalogue } from "../catalogue.ts";
import { checkLog } from "../testing/session-log.ts";
import { testAgentEntry } from "./testing/start-test-agent.ts";

/** Starts a session of the test agent, which the gateway takes for Claude Code or another known agent. */
async function stage(fields: Partial<AcpAgent> = {}, known = "claude") {
  const gateway = await useGateway({ catalogue: new AgentCatalogue({ tester: testAgentEntry([known], fields) }) });
  const client = await gateway.connect();
  const sessionId = await client.createSession("tester");
  await client.join(sessionId);
  const pathOf = (name: string) => join(gateway.dataDir, "sessions", sessionId, "workspace", name);
  const release = () => writeFile(pathOf("go"), "");
  const furtherEnd = async () => {
    const end = await client.turnEnd((await client.next("turn_started", ({ startedBy }) => startedBy === "agent")).turnId);
    checkLog(client.eventsOf(sessionId));
    checkEnds(client.eventsOf(sessionId));
    return end;
  };
  const api = async (path: string, body?: object) => {
    const posted = body && { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
    return (await fetch(`${gateway.url}/api/v1${path}`, posted)).json();
  };
  return { client, sessionId, pathOf, release, furtherEnd, api };
}

const PENDING = [{ kind: "command", title: "Slow tests" }];

test("resumed work is one turn with its own tokens, and a prompt waits for its end", async () => {
  const { client, sessionId, release, furtherEnd, api } = await stage();
  expect(await client.runTurn(sessionId, "resume go pause 1300")).toMatchObject({ background: PENDING });
  expect(await client.next("tool_result")).toMatchObject({ inBackground: true });
  expect(await api("/activity")).toMatchObject({ items: [{ activeTurn: null, background: PENDING }] });
  await release();
  await client.next("text_delta", ({ text }) => text.includes("before"));
  const next = client.runTurn(sessionId, "say next");
  const end = await furtherEnd();
  expect(end).toMatchObject({ finalText: "before after", usage: { inputTokens: 30, outputTokens: 5 } });
  expect(end).not.toHaveProperty("background");
  expect(await next).toMatchObject({ finalText: "next" });
});

test("a call returns the result of the resumed work, and answers its requests", async () => {
  const { client, sessionId, release, api } = await stage();
  const result = api("/turns", { sessionId, text: "resume go permission", permissions: "allow" });
  await client.next("turn_complete");
  await release();
  expect(await result).toMatchObject({ status: "completed", text: expect.stringContaining("yes"), usage: { inputTokens: 30 } });
});

test.each([
  ["limit", { pause: { reason: "usageLimit", resumesAt: "2999-01-01T00:00:00.000Z" } }],
  ["error", { message: "The provider refuses." }],
])("a turn fails if the work after its response ends with: %s", async (cause, failure) => {
  const { client, sessionId } = await stage({}, "codex-acp");
  const end = client.runTurn(sessionId, `inquire ${cause}`);
  const { requestId } = await client.next("permission_requested");
  await client.next("text_delta");
  await client.request({ type: "answer_question", sessionId, requestId, optionId: "yes" }, "ack");
  expect(await end).toMatchObject({ type: "turn_error", ...failure });
});

test("the wait for a server ends, and a call keeps its answer", async () => {
  const { client, sessionId, api } = await stage({ backgroundMs: 1 });
  expect(await api("/turns", { sessionId, text: "resume never" })).toMatchObject({
    status: "completed",
    text: "started",
  });
  expect((await client.next("agent.notice")).title).toMatch(/^Still running.*Slow tests$/);
  expect(await client.runTurn(sessionId, "say next")).not.toHaveProperty("background");
});

test("a turn ends although the agent never reports that it is idle", async () => {
  const { client, sessionId, release, furtherEnd } = await stage({ silenceMs: 1000 });
  await client.runTurn(sessionId, "resume go pause 999999");
  await release();
  expect(await furtherEnd()).toMatchObject({ type: "turn_complete", finalText: "before" });
});

test("after a stop, the agent continues for the task of an earlier turn, but not for that of the stopped one", async () => {
  const { client, sessionId, pathOf, release, furtherEnd } = await stage();
  await client.runTurn(sessionId, "resume go say fixed");
  const stopped = client.runTurn(sessionId, "relapse beside");
  await client.next("text_delta", ({ text }) => text === "working");
  await client.request({ type: "stop_turn", sessionId }, "ack");
  expect(await stopped).toMatchObject({ type: "turn_stopped" });
  await expect.poll(() => existsSync(pathOf("idle")), { timeout: 10_000 }).toBe(true);
  expect(existsSync(pathOf("continued"))).toBe(false);
  await release();
  expect(await furtherEnd()).toMatchObject({ type: "turn_complete", finalText: "fixed" });
});

test("work that an agent begins long after a stop is stopped too", async () => {
  const { client, sessionId, release, furtherEnd } = await stage();
  await client.runTurn(sessionId, "once go say again");
  const stopped = client.runTurn(sessionId, "work");
  await client.next("text_delta", ({ text }) => text === "working");
  await client.request({ type: "stop_turn", sessionId }, "ack");
  await stopped;
  await release();
  expect(await furtherEnd()).toMatchObject({ type: "turn_stopped" });
});

test("a stop ends the background work", async () => {
  const { client, sessionId, furtherEnd } = await stage();
  await client.runTurn(sessionId, "resume never");
  await client.request({ type: "stop_turn", sessionId }, "ack");
  expect(await furtherEnd()).toMatchObject({ type: "turn_stopped" });
  await client.next("session_state", ({ status }) => status === "inactive");
});
