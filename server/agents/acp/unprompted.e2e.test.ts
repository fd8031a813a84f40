import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { stoppedClock } from "../../../scripts/test/clock.ts";
import { checkEnds } from "../../sessions/testing/check-ends.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import type { TestGateway } from "../../test/fixtures/test-gateway.ts";
import { openSession, prompt } from "../../transports/acp/testing/acp-gateway.ts";
import { OfficialClient } from "../../transports/acp/testing/official-client.ts";
import { AgentCatalogue } from "../catalogue.ts";
import { checkLog } from "../testing/session-log.ts";
import { testAgentEntry } from "./testing/start-test-agent.ts";

const start = () => useGateway({ catalogue: new AgentCatalogue({ tester: testAgentEntry() }) });

/** Creates the file for which the command `once go` of the test agent waits. */
const release = (gateway: TestGateway, sessionId: string) => writeFile(join(gateway.dataDir, "sessions", sessionId, "workspace", "go"), "");

/** Starts a session of the test agent and a client that has joined it. */
async function stage() {
  const gateway = await start();
  const client = await gateway.connect();
  const sessionId = await client.createSession("tester");
  await client.join(sessionId);
  const ask = (fields: Record<string, unknown>) => client.request({ sessionId, ...fields }, "ack");
  const events = () => {
    const events = client.eventsOf(sessionId);
    checkLog(events);
    checkEnds(events);
    return events;
  };
  /** Makes the agent run a command after its turn has ended. Returns the turn that it starts for that. */
  const unprompted = async (deed: string) => {
    await client.runTurn(sessionId, `once go ${deed}`);
    await release(gateway, sessionId);
    return client.next("turn_started", ({ startedBy }) => startedBy === "agent");
  };
  return { client, sessionId, ask, events, unprompted };
}

test("what an agent says just after its answer belongs to the turn", async () => {
  const { client, sessionId } = await stage();
  const runClock = stoppedClock();
  const ended = client.runTurn(sessionId, "later 20 say the rest");
  await client.next("text_delta");
  runClock(LIMITS.lastWordsQuiet - 1);
  await expect
    .poll(() =>
      client
        .eventsOf(sessionId)
        .map((event) => (event.type === "text_delta" ? event.text : ""))
        .join(""),
    )
    .toContain("rest");
  runClock();
  expect(await ended).toMatchObject({ type: "turn_complete", finalText: "answeredtherest" });
});

test("what it does later is a turn of its own: a person answers it there, and history has no words of nobody", async () => {
  const { client, sessionId, ask, events, unprompted } = await stage();
  const { turnId, text, userId } = await unprompted("permission");
  expect([text, userId]).toEqual(["", "system"]);
  const asked = await client.next("permission_requested");
  expect(asked.turnId).toBe(turnId);
  const runClock = stoppedClock();
  await ask({ type: "answer_question", requestId: asked.requestId, optionId: "yes" });
  await client.next("text_delta", (event) => event.turnId === turnId);
  runClock();
  expect(await client.turnEnd(turnId)).toMatchObject({ type: "turn_complete", finalText: '{"outcome":"selected","optionId":"yes"}' });
  events();
  const { messages } = await client.request({ type: "get_history", sessionId }, "history");
  expect(messages.map(({ role }) => role)).toEqual(["user", "agent", "agent"]);
});

test("whoever just types the next message is not rejected, and does not wait for an agent that only talks", async () => {
  const { client, sessionId, events, unprompted } = await stage();
  // One word, because a pause between two would end the turn.
  const { turnId } = await unprompted("say incidentally");
  const next = client.runTurn(sessionId, "say next");
  expect(await client.turnEnd(turnId)).toMatchObject({ type: "turn_complete", finalText: "incidentally" });
  expect(await next).toMatchObject({ type: "turn_complete", finalText: "next" });
  events();
});

test("a turn that the agent has started can be guided and stopped", async () => {
  const { client, ask, events, unprompted } = await stage();
  const { turnId } = await unprompted("toil");
  await client.next("text_delta", (event) => event.turnId === turnId);
  await ask({ type: "steer", content: "work harder" });
  await client.next("text_delta", (event) => event.turnId === turnId && event.text.includes("harder"));
  await ask({ type: "stop_turn" });
  expect(await client.turnEnd(turnId)).toMatchObject({ type: "turn_stopped" });
  events();
});

test("an editor is shown what an agent does without a prompt, and asked for its permission", async () => {
  const gateway = await start();
  const editor = await OfficialClient.connect(gateway.url);
  const sessionId = await openSession(editor, "tester");
  expect(await prompt(editor, sessionId, "once go permission")).toMatchObject({ stopReason: "end_turn" });
  await release(gateway, sessionId);
  await editor.update(sessionId, "agent_message_chunk", ({ content }) => content.type === "text" && content.text.includes("selected"));
  expect(editor.updates(sessionId).filter(({ sessionUpdate }) => sessionUpdate === "user_message_chunk")).toEqual([]);
});
