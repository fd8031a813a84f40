import { expect, test } from "vitest";
import { RecordingOutput } from "../../testing/recording-output.ts";
import { EventMapper } from "./event-mapper.ts";
import { SubagentSessions } from "./subagent-sessions.ts";
import { parentCallId } from "./tool-calls.ts";
import { UsageMeter } from "./usage-meter.ts";

const subagent = (sessionId: string, fields: object) => ({ sessionUpdate: "subagent_update", sessionId, ...fields });
const say = (text: string) => ({ sessionUpdate: "agent_message_chunk", content: { type: "text", text } });

/** Converts updates, each with its session, to events. */
function map(...updates: [string, object][]): RecordingOutput {
  const [sessions, output] = [new SubagentSessions(), new RecordingOutput()];
  const mapper = new EventMapper({ root: "/ws", output, usage: new UsageMeter(), now: () => 0 });
  for (const [sessionId, update] of updates) for (const converted of sessions.convert(sessionId, update)) mapper.update(converted);
  return output;
}

test("each task of a sub-agent is a tool call that is the parent of its work", () => {
  const output = map(
    ["root", subagent("a", { title: "Explore" })],
    ["a", say("first")],
    ["a", subagent("b", {})],
    ["b", say("nested")],
    ["root", subagent("a", { state: { state: "idle" } })],
    ["a", say("second")],
    ["root", say("answer")],
  );
  const [first, nested, second] = output.of("tool_call_start");
  expect([first?.title, nested?.parentToolCallId, second?.parentToolCallId]).toEqual(["Sub-agent Explore", first?.toolCallId, undefined]);
  expect(output.of("subagent.text").map(({ text, parentToolCallId }) => [text, parentToolCallId])).toEqual([
    ["first", first?.toolCallId],
    ["nested", nested?.toolCallId],
    ["second", second?.toolCallId],
  ]);
  expect(output.saidText).toBe("answer");
});

test("the plan and the context of a sub-agent do not replace those of the agent", () => {
  const output = map(
    ["root", subagent("a", {})],
    ["a", { sessionUpdate: "plan", entries: [] }],
    ["a", { sessionUpdate: "usage_update", used: 1, size: 2 }],
  );
  expect(output.recorded).toEqual([]);
});

test("the requests of a sub-agent add to the tokens of an agent that omits them", () => {
  const [sessions, output] = [new SubagentSessions(() => true), new RecordingOutput()];
  const mapper = new EventMapper({ root: "/ws", output, usage: new UsageMeter(), now: () => 0 });
  sessions.convert("root", subagent("a", {}));
  for (const used of [100, 100, 150]) {
    for (const converted of sessions.convert("a", { sessionUpdate: "usage_update", used, size: 1000 })) mapper.update(converted);
  }
  const usage = { inputTokens: 10, outputTokens: 5 };
  mapper.promptUsage({ usage, _meta: { quota: { model_usage: [{ model: "small", token_count: usage }] } } });
  const tokens = { inputTokens: 260, outputTokens: 5, cachedInputTokens: 100 };
  expect(output.of("usage.updated").at(-1)).toEqual({ type: "usage.updated", ...tokens, models: [{ model: "small", ...tokens }] });
});

test("the failure of a sub-agent becomes a notice", () => {
  const failed = subagent("a", { title: "Explore", state: { state: "idle", error: { message: "Overloaded" } } });
  expect(new SubagentSessions().convert("root", failed)).toEqual([
    { sessionUpdate: "notice", severity: "error", title: "Sub-agent Explore failed.", description: "Overloaded" },
  ]);
});

test("Qwen Code names the call that has started its sub-agent", () => {
  expect(parentCallId({ _meta: { parentToolCallId: "call-1" } })).toBe("call-1");
});
