import { expect, test } from "vitest";
import { anthropicViolation, chatViolation, type MessagesBody, signatureOf } from "./message-rules.ts";

const user = { role: "user", content: "Go" };
const use = { type: "tool_use", id: "a" };
const result = { role: "user", content: [{ type: "tool_result", tool_use_id: "a" }] };
const thinking = { type: "thinking", thinking: "Hm", signature: signatureOf({ model: "m", messages: [user] }, "Hm") };
const signed = { role: "assistant", content: [thinking, use] };
const marked = { type: "text", text: "Go", cache_control: { type: "ephemeral" } };

test.each<[string | undefined, MessagesBody["messages"]]>([
  [undefined, [user, signed, result]],
  ["Invalid `signature`", [{ role: "user", content: "Changed" }, signed, result]],
  ["must start with a thinking block", [user, { role: "assistant", content: [use] }, result]],
  ["without `tool_result`", [user, signed, user]],
  ["Unexpected `tool_use_id`", [result]],
  ["non-whitespace", [{ role: "user", content: " " }]],
  ["maximum of 4", [{ role: "user", content: Array(5).fill(marked) }]],
])("Anthropic: %s", (reason, messages) => {
  expect(anthropicViolation({ model: "m", thinking: { type: "enabled" }, messages })).toEqual(reason && expect.stringContaining(reason));
});

const calling = { role: "assistant", content: null, tool_calls: [{ id: "a" }] };
const answered = { role: "tool", content: "", tool_call_id: "a" };

test.each<[string | undefined, string, MessagesBody["messages"]]>([
  [undefined, "m", [user, calling, answered]],
  ["must be followed", "m", [user, calling]],
  ["must be a response", "m", [user, answered]],
  ["reasoning_content", "deepseek-v4-pro", [user, calling, answered]],
  ["Invalid `signature`", "anthropic/m", [user, { ...calling, reasoning_details: [thinking] }, answered]],
])("chat completions: %s", (reason, model, messages) => {
  expect(chatViolation({ model, messages })).toEqual(reason && expect.stringContaining(reason));
});
