import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { ConversationEvent } from "../../runtime/agent-runtime.ts";
import { filePart } from "../model-messages.ts";
import { transcript } from "./transcript.ts";

type Body = ConversationEvent extends infer Event ? (Event extends unknown ? Omit<Event, "seq"> : never) : never;

const write = (events: readonly Body[]) =>
  transcript(
    events.map((event, seq) => ({ ...event, seq }) as ConversationEvent),
    (media) => filePart(media, media.data === undefined ? null : Buffer.from(media.data, "base64"), null),
  ).messages;

/** Checks that endpoints accept a conversation: each call has one result, in the message that follows, and no message is empty. */
function check(messages: ReturnType<typeof write>): void {
  const ids = new Set<string>();
  for (const [index, message] of messages.entries()) {
    expect(message.content.length).toBeGreaterThan(0);
    if (message.role === "tool") expect(messages[index - 1]?.role).toBe("assistant");
    if (message.role !== "assistant" || typeof message.content === "string") continue;
    const calls = message.content.flatMap((part) => (part.type === "tool-call" ? [part] : []));
    for (const part of message.content) if (part.type === "text") expect(part.text.trim()).not.toBe("");
    for (const { toolCallId, toolName } of calls) {
      expect(ids).not.toContain(toolCallId);
      expect(`${toolCallId} ${toolName}`).toMatch(/^[\w-]+ [\w-]{1,64}$/);
      ids.add(toolCallId);
    }
    if (calls.length === 0) continue;
    const results = messages[index + 1];
    expect(results?.role === "tool" && results.content.map((part) => "toolCallId" in part && part.toolCallId)).toEqual(
      calls.map(({ toolCallId }) => toolCallId),
    );
  }
}

const toolCallId = fc.constantFrom("a", "b", "a b");
const text = fc.constantFrom("", " ", "Hello", "Grüße");
const EVENT: fc.Arbitrary<Body> = fc.oneof(
  fc.record({ type: fc.constant("turn_started" as const), text }),
  fc.record({ type: fc.constant("text_delta" as const), text }),
  fc.record({ type: fc.constant("steered" as const), content: text }),
  fc.record({ type: fc.constant("tool_call" as const), toolCallId, toolName: fc.string(), input: fc.jsonValue() }),
  fc.record({ type: fc.constant("tool_result" as const), toolCallId, output: fc.jsonValue() }),
  fc.record({ type: fc.constant("tool_error" as const), toolCallId, message: text }),
  fc.record({ type: fc.constantFrom("turn_complete" as const, "turn_stopped" as const, "turn_error" as const) }),
);

test("any part of any log is a conversation that endpoints accept", async () => {
  await fc.assert(
    fc.property(fc.array(EVENT, { maxLength: 30 }), (events) => check(write(events))),
    { seed: 16, numRuns: 2_000 },
  );
});

test("a turn becomes the messages that the model has sent and received", () => {
  const messages = write([
    { type: "turn_started", text: "Read both" },
    { type: "text_delta", text: "I look." },
    { type: "tool_call", toolCallId: "x", toolName: "read_file", input: { path: "a" } },
    { type: "tool_call", toolCallId: "y", toolName: "read_file", input: { path: "b" } },
    { type: "tool_result", toolCallId: "x", output: "A" },
    { type: "steered", content: "Hurry" },
    { type: "tool_error", toolCallId: "y", message: "There is no b." },
    { type: "text_delta", text: "Only a exists." },
    { type: "turn_complete" },
  ]);
  expect(messages.map(({ role }) => role)).toEqual(["user", "assistant", "tool", "user", "assistant"]);
  expect(messages[2]?.content).toMatchObject([
    { output: { type: "text", value: "A" } },
    { output: { type: "error-text", value: "There is no b." } },
  ]);
  check(messages);
});

test("the model sees attached images, and the names of other files", () => {
  const data = (content: string) => Buffer.from(content).toString("base64");
  const [message] = write([
    {
      type: "turn_started",
      text: "",
      attachments: [
        { mimeType: "image/png", data: data("picture") },
        { mimeType: "application/zip", name: "b.zip", data: data("\0") },
      ],
    },
  ]);
  expect(message?.content).toEqual([
    { type: "file", mediaType: "image/png", data: data("picture") },
    { type: "text", text: "(Attached file: b.zip)" },
  ]);
});
