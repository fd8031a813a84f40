import { expect, test } from "vitest";
import { knownAgentNamed } from "../known-agents.ts";
import { UnreadGuidance } from "./unread-guidance.ts";

const update = (fields: object) => ({ method: "session/update", params: { update: fields } });
const MESSAGES = {
  text: update({ sessionUpdate: "agent_message_chunk" }),
  toolEnd: update({ sessionUpdate: "tool_call_update", status: "failed" }),
  toolCall: update({ sessionUpdate: "tool_call" }),
  usage: update({ sessionUpdate: "usage_update" }),
  started: { method: "_claude/sdkMessage", params: { message: { type: "command_lifecycle", state: "started" } } },
};

test.each<[string, (keyof typeof MESSAGES | "a" | "b")[], string[]]>([
  ["codex", ["a", "text", "b", "toolEnd"], ["a", "b"]],
  ["codex", ["a", "toolEnd", "b", "text"], ["b"]],
  ["codex", ["a", "text", "usage", "text"], []],
  ["codex", ["a", "toolEnd", "toolCall"], ["a"]],
  ["codex", ["a", "toolEnd", "usage", "toolCall"], []],
  ["other", ["a", "usage", "text"], ["a"]],
  ["claude", ["a", "started", "b", "toolEnd", "text"], ["a", "b"]],
  ["claude", ["started", "a", "b", "started"], ["b"]],
])("%s after %j has not read %j", (agent, steps, expected) => {
  const unread = new UnreadGuidance();
  for (const step of steps) {
    if (step === "a" || step === "b") unread.add(step);
    else unread.notified(MESSAGES[step], knownAgentNamed(agent), () => false);
  }
  expect(unread.take()).toEqual(expected);
});
