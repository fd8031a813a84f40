import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { AgentEvent } from "../runtime/agent-runtime.ts";
import { eventChecker } from "../testing/event-schema.ts";
import { RecordingOutput } from "../testing/recording-output.ts";
import { mapMessage } from "./event-mapper.ts";
import { readMessage } from "./podium-messages.ts";
import { PodiumTurn } from "./podium-turn.ts";

const violation = eventChecker();
const map = (message: unknown) => {
  const read = readMessage(JSON.stringify(message));
  return read === null ? null : mapMessage(read, [{ content: "One", priority: "medium", status: "pending" }]);
};

/** Returns the output of a turn with these messages. */
function play(messages: readonly unknown[]): RecordingOutput {
  const output = new RecordingOutput();
  const turn = new PodiumTurn(output, "", () => undefined);
  for (const message of messages) turn.receive(typeof message === "string" ? message : JSON.stringify(message));
  return output;
}

test.each([
  ["in messageType", { messageType: "tool.call_start", content: { tool_call_id: "a", tool_name: "read" } }],
  ["in type", { type: "tool_call_start", content: { tool_call_id: "a", tool_name: "read" } }],
  ["beside an update", { type: "update", event_type: "tool_call_start", content: { tool_call_id: "a", tool_name: "read" } }],
  ["in the content", { messageType: "update", content: { event_type: "tool.call_start", tool_call_id: "a", tool_name: "read" } }],
])("the event type is found %s", (_, message) => {
  expect(map(message)).toEqual([{ kind: "event", event: { type: "tool_call_start", toolCallId: "a", toolName: "read" } }]);
});

test.each([
  ["created", {}, []],
  ["update", { text: "a" }, [{ kind: "text", text: "a" }]],
  ["update", { text: "" }, []],
  ["thinking_update", { text: "a" }, [{ kind: "thought", text: "a" }]],
  ["thinking.progress", { text: "" }, []],
  ["tool.call_start", {}, [{ kind: "event", event: { type: "tool_call_start", toolCallId: "tool", toolName: "" } }]],
  ["tool.result", { tool_call_id: "a" }, [{ kind: "event", event: { type: "tool_result", toolCallId: "a", output: null } }]],
  [
    "terminal.stream",
    { data: "x", stream: "stderr" },
    [{ kind: "event", event: { type: "terminal.stream", terminalId: "terminal", stream: "stderr", data: "x" } }],
  ],
  ["sandbox.removed", { sandbox_id: "b" }, [{ kind: "event", event: { type: "sandbox.removed", sandboxId: "b" } }]],
  [
    "plan.step_completed",
    { index: 0 },
    [{ kind: "event", event: { type: "plan.updated", entries: [{ content: "One", priority: "medium", status: "completed" }] } }],
  ],
  ["tool.approval_resolved", { request_id: "r" }, [{ kind: "resolved", requestId: "r" }]],
  ["error", {}, [{ kind: "end", outcome: { kind: "failed", code: "AGENT_FAILED", message: "The agent has failed." }, text: "" }]],
  ["stream_end", {}, [{ kind: "end", outcome: { kind: "complete", stopReason: "end_turn" }, text: "" }]],
  ["memory.extracted", { text: "a" }, []],
  ["toString", { text: "a" }, []],
])("%s with %j", (type, content, expected) => {
  expect(map({ messageType: type, content })).toEqual(expected);
});

test("an option of unknown effect is no permission", () => {
  const options = [{ id: "a", kind: "allow_once" }, { id: "b", kind: "sudo" }, "c"];
  const [asked] = map({ type: "permission_requested", content: { request_id: "r", options } }) ?? [];
  expect(asked).toMatchObject({ permission: { options: [{ kind: "allow_once" }, { kind: "reject_once" }, { kind: "reject_once" }] } });
});

test("a tool call starts first and ends once, also if its ID is used again", () => {
  const call = (type: string) => ({ messageType: `tool.${type}`, content: { tool_call_id: "a", tool_name: "run" } });
  const { recorded } = play(["result", "result", "call_start", "call_start", "call", "call", "error", "call"].map(call));
  expect(recorded.map((event) => ("toolCallId" in event ? `${event.type} ${event.toolCallId}` : event.type))).toEqual([
    "tool_call_start a",
    "tool_result a",
    "tool_call_start a (1)",
    "tool_call a (1)",
    "tool_error a (1)",
    "tool_call_start a (2)",
    "tool_call a (2)",
  ]);
});

test("whatever a coordinator sends, the events are valid", async () => {
  const turns = JSON.parse(readFileSync(new URL("testing/coordinator-messages.json", import.meta.url), "utf8")) as Record<string, object[]>;
  const names = Object.values(turns)
    .flat()
    .flatMap((step) => ["messageType", "event_type", "type"].map((field) => (step as Record<string, unknown>)[field]));
  const fields = [
    "text",
    "tool_call_id",
    "tool_name",
    "request_id",
    "options",
    "steps",
    "fields",
    "input",
    "index",
    "terminal_id",
    "exit_code",
    "usage",
    "sandbox_id",
  ];
  const message = fc.record({
    messageType: fc.constantFrom(...names.filter((name) => typeof name === "string")),
    content: fc.oneof(fc.dictionary(fc.constantFrom(...fields), fc.jsonValue({ maxDepth: 2 })), fc.jsonValue({ maxDepth: 1 })),
  });
  await fc.assert(
    fc.property(fc.array(message, { maxLength: 8 }), (messages) => {
      for (const event of play(messages).recorded) {
        if (["text", "thought", "question", "permission"].includes(event.type)) continue;
        expect(violation(event as AgentEvent)).toBeNull();
      }
    }),
    { numRuns: 300 },
  );
});
