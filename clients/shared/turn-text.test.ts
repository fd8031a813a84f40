import { expect, test } from "vitest";
import { withoutFence } from "./turn-text.ts";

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
