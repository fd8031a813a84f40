import { expect, test } from "vitest";
import type { AgentEvent, TurnOutput } from "../../agents/runtime/agent-runtime.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";

const VALUE = "mk-5d81-f3c9e2a7";
const toolCallId = "call";
const terminalId = "terminal";

/** Prints the value in two pieces. */
function inPieces(print: (piece: string) => void): void {
  for (const piece of [`the value is ${VALUE.slice(0, 5)}`, `${VALUE.slice(5)} or so`]) print(piece);
}

/** Puts the value into everything that an agent can put out. */
function printEverywhere(output: TurnOutput): void {
  const emit = (event: AgentEvent) => output.emit(event);
  inPieces((piece) => output.thought(piece));
  inPieces((piece) => output.text(piece));
  inPieces((piece) => {
    output.text(piece);
    emit({ type: "plan.updated", entries: [{ content: VALUE, priority: "high", status: "pending" }] });
  });
  emit({ type: "tool_call_start", toolCallId, toolName: `run ${VALUE}` });
  inPieces((delta) => emit({ type: "tool_call_delta", toolCallId, delta }));
  emit({ type: "tool_call", toolCallId, toolName: "run", input: { env: { [VALUE]: [VALUE] }, line: encodeURIComponent(`${VALUE}/`) } });
  inPieces((data) => emit({ type: "terminal.stream", terminalId, stream: "stdout", data }));
  emit({ type: "terminal.complete", terminalId, exitCode: 0 });
  emit({ type: "tool_call_update", toolCallId, output: { text: VALUE.slice(0, 12) } });
  emit({ type: "tool_error", toolCallId, message: `${VALUE} is wrong` });
}

test("a value that an agent prints in any way is in no event", async () => {
  const agents = new ScriptedAgents(["GITLAB_TOKEN"]);
  const gateway = await useGateway({ catalogue: agents.catalogue });
  await gateway.request("PUT", "/api/v1/credentials/GITLAB_TOKEN", { body: { value: VALUE } });
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);
  const ended = client.runTurn(sessionId, "go");
  const { output, complete } = await agents.next();
  agents.context?.commandsChanged([{ name: "show", description: VALUE }]);
  printEverywhere(output);
  await agents.context?.memory.write(`I have ${VALUE} in mind.`);
  expect(await agents.context?.memory.read()).toBe("I have [redacted] in mind.");
  const asked = output.ask({ question: `Is it ${VALUE}?` });
  await client.next("question_requested");
  void asked;
  complete();
  await ended;
  const events = await (await gateway.request("GET", `/api/v1/sessions/${sessionId}/events?limit=200`)).text();
  expect(events).not.toContain(VALUE);
  expect(events).not.toContain(VALUE.slice(5));
  expect(events.match(/the value is \[redacted\] or so/g)?.length).toBeGreaterThanOrEqual(4);
});
