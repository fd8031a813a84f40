import type { ModelMessage } from "ai";
import { expect, test } from "vitest";
import { resultMessages, userMessage } from "../model-messages.ts";
import { type Omission, omit } from "./omissions.ts";

const withImage = (text: string) => userMessage(text, [{ type: "file", mediaType: "image/png", data: `${text}-image` }]);
const [answered, failed, working, running] = [withImage("answered"), withImage("failed"), userMessage("working"), withImage("running")];
const MESSAGES: readonly ModelMessage[] = [
  userMessage("summary"),
  answered,
  { role: "assistant", content: "A cat." },
  failed,
  working,
  { role: "assistant", content: [{ type: "tool-call", toolCallId: "x", toolName: "look", input: {} }] },
  ...resultMessages([
    {
      call: { id: "x", name: "look" },
      result: { text: "tool-text", images: [{ mimeType: "image/png", data: "dG9vbA==" }], isError: false },
    },
  ]),
  running,
];
const CONTENTS = ["summary", "answered-image", "failed", "failed-image", "working", "tool-text", "dG9vbA==", "running-image"];
const without = (omission: Omission) => omit(MESSAGES, [answered, failed, working, running], () => omission);

test.each<[Omission, string[]]>([
  [{ images: "unanswered", unanswered: false }, ["failed-image", "dG9vbA=="]],
  [{ images: "all", unanswered: false }, ["answered-image", "failed-image", "dG9vbA=="]],
  [{ images: "none", unanswered: true }, ["failed", "failed-image", "tool-text", "dG9vbA=="]],
])("%j omits only %j", (omission, omitted) => {
  const sent = JSON.stringify(without(omission));
  expect(CONTENTS.filter((content) => !sent.includes(`"${content}"`))).toEqual(omitted);
});

test("without unanswered input, each turn ends with an answer and each call keeps its result", () => {
  const messages = without({ images: "none", unanswered: true }).slice(1);
  expect(messages.map(({ role }) => role).join(" ")).toBe("user assistant user assistant user assistant tool assistant user");
  expect(messages[6]?.content).toMatchObject([{ toolCallId: "x" }]);
});
