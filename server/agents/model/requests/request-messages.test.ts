import type { AssistantModelMessage, ModelMessage } from "ai";
import { expect, test } from "vitest";
import { limitFiles } from "../history/model-history.ts";
import { resultMessages, userMessage } from "../model-messages.ts";
import type { ModelEndpoint } from "../model-request.ts";
import { omissionsFor, omit } from "../recovery/omissions.ts";
import { requestMessages } from "./request-messages.ts";

const ENDPOINT: ModelEndpoint = { api: "anthropic", url: "http://127.0.0.1", model: "m", key: "k", silenceMs: 1 };
const prepare = (messages: readonly ModelMessage[], fields: Partial<ModelEndpoint> = {}) =>
  requestMessages({ endpoint: { ...ENDPOINT, ...fields }, instructions: "", tools: [], messages });
const shapeOf = (messages: readonly ModelMessage[]) =>
  messages.map(({ role, content }) =>
    role === "assistant" && typeof content !== "string" ? content.map(({ type }) => type).join() : role,
  );

/** Appends an answer with signed thinking and a call, and its result. */
function withStep(messages: readonly ModelMessage[], id: string): ModelMessage[] {
  const content: AssistantModelMessage["content"] = [
    { type: "reasoning", text: id, providerOptions: { anthropic: { signature: id } } },
    { type: "tool-call", toolCallId: id, toolName: "tool", input: {} },
  ];
  const results = resultMessages([{ call: { id, name: "tool" }, result: { text: id, images: [], isError: false } }]);
  return [...messages, prepare(messages).withOrigin({ role: "assistant", content }), ...results];
}

const TASK = withStep(withStep([userMessage("Go")], "a"), "b");

test("after a change of the conversation, a note ends the answer that has lost its thinking, and stays in its place", () => {
  const changed = [userMessage("Summary"), ...TASK.slice(1)];
  const { messages } = prepare(changed);
  expect(shapeOf(messages)).toEqual(["user", "tool-call", "tool", "tool-call", "tool", "user"]);
  const next = prepare(withStep(changed, "c")).messages;
  expect(next.slice(0, messages.length)).toEqual(messages);
  expect(shapeOf(next.slice(messages.length))).toEqual(["reasoning,tool-call", "tool"]);
});

test.each([{ model: "other" }, { key: "other" }, { url: "http://127.0.0.2" }, { api: "openai" }] as const)(
  "%j receives no signatures",
  (fields) => {
    expect(JSON.stringify(prepare(TASK, fields).messages)).not.toMatch(/reasoning|providerOptions/);
  },
);

test("an endpoint that rejects its own reasoning receives the conversation without it", () => {
  const omission = omissionsFor([]).find(({ reasoning }) => reasoning) ?? expect.fail("There is no such omission.");
  expect(JSON.stringify(prepare(omit(TASK, TASK.slice(0, 1), () => omission)).messages)).not.toContain("reasoning");
});

test("the reasoning within which an answer has ended is not sent", () => {
  const cut = prepare(TASK).withOrigin({
    role: "assistant",
    content: [
      { type: "text", text: "So" },
      { type: "reasoning", text: "Hm" },
    ],
  });
  expect(shapeOf(prepare([...TASK, cut]).messages).at(-1)).toBe("text");
  const answer = prepare(TASK).withOrigin({ role: "assistant", content: [{ type: "reasoning", text: "Hm" }] });
  expect(prepare([...TASK, answer]).messages).toEqual(prepare(TASK).messages);
});

test("the oldest images are omitted beyond the limit, and their prompts still begin turns", () => {
  const [older, newer] = ["AAAA", "BBBB"].map((data) => userMessage("", [{ type: "file", mediaType: "image/png", data }])) as [
    ModelMessage,
    ModelMessage,
  ];
  const { messages, turns } = limitFiles({ messages: [older, newer], turns: new Map([[older, 1]]) }, 5, true);
  expect(messages).toEqual([userMessage("(An earlier image was omitted.)"), newer]);
  expect([...turns.keys()][0]).toBe(messages[0]);
});
