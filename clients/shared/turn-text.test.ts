import { expect, test } from "vitest";
import { answerText, withoutFence } from "./turn-text.ts";

test.each([
  ["```console\none\ntwo\n```", "one\ntwo"],
  ["````\n```ts\ncode\n```\n````\n", "```ts\ncode\n```"],
])("the fence around %j is removed", (text, code) => {
  expect(withoutFence(text)).toBe(code);
});

test.each(["plain", "See:\n```\ncode\n```", "```\none\n```\nand\n```\ntwo\n```", "```\nopen"])(
  "%j is not one code block, and stays",
  (text) => {
    expect(withoutFence(text)).toBe(text);
  },
);

test("the answer to a form names its choices by their titles, and omits empty fields", () => {
  const oneOf = [
    { const: "r", title: "Rename" },
    { const: "a", title: "Alias" },
  ];
  const fields = { properties: { one: { oneOf }, many: { type: "array", items: { anyOf: oneOf } } } };
  const answers = { one: "a", note: "until May", empty: "", many: ["r", "a"], isSure: false, count: 0 };
  expect(answerText(answers, { fields })).toBe("Alias; until May; Rename, Alias; no; 0");
  expect(answerText({ one: "a" })).toBe("a");
});
