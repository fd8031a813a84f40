import * as fc from "fast-check";
import { expect, test } from "vitest";
import { replaceOnce, textChange } from "./text-edit.ts";

test.each([
  ["a b c", "b", "x", { kind: "edited", text: "a x c", line: 1 }],
  ["a\r\nb\r\nc\r\n", "a\nb", "a\nx\ny", { kind: "edited", text: "a\r\nx\r\ny\r\nc\r\n", line: 2 }],
  // Unchanged lines keep their line ends.
  ["a\nb\r\nc\r\n", "a\nb\nc\n", "a\nb\nd\n", { kind: "edited", text: "a\nb\r\nd\r\n", line: 3 }],
  ["a\r\nb\r\n", "a\r\n", "", { kind: "edited", text: "b\r\n", line: 1 }],
  ["aaa", "aa", "b", { kind: "repeated", lines: [1, 1] }],
  ["x\ny\nx\n", "x", "z", { kind: "repeated", lines: [1, 3] }],
  ["if (a) {\n    b();\n}", "if (a) {\n\tb();\n}", "", { kind: "missing", similar: 1 }],
  ["top\n  one  \n  two\n", "one\ntwo", "", { kind: "missing", similar: 2 }],
  ["abc", "d", "", { kind: "missing", similar: null }],
  ["abc", " \n ", "", { kind: "missing", similar: null }],
  ["", "a", "b", { kind: "missing", similar: null }],
  ["cost: $1", "$1", "$& $2", { kind: "edited", text: "cost: $& $2", line: 1 }],
])("%j with %j replaced by %j gives %j", (text, oldText, newText, result) => {
  expect(replaceOnce(text, oldText, newText)).toEqual(result);
});

const anyText = fc.array(fc.constantFrom("a", "b", "é", "😀", " ", "\n", "\r\n"), { maxLength: 30 }).map((parts) => parts.join(""));

test("an edit changes nothing but the text that it replaces", async () => {
  await fc.assert(
    fc.property(anyText, anyText, anyText, (before, after, newText) => {
      const result = replaceOnce(`${before}<old>${after}`, "<old>", newText);
      if (result.kind !== "edited") throw new Error("not edited");
      expect(result.text.startsWith(before) && result.text.endsWith(after)).toBe(true);
      expect(result.text.replaceAll("\r\n", "\n")).toBe(`${before}${newText}${after}`.replaceAll("\r\n", "\n"));
    }),
  );
});

test("the shown change, put into the old text, gives the new text", async () => {
  await fc.assert(
    fc.property(anyText, anyText, (oldText, newText) => {
      const change = textChange(oldText, newText);
      expect(oldText.includes(change.oldText ?? "") && newText.includes(change.newText)).toBe(true);
      expect(newText.length - change.newText.length).toBe(oldText.length - (change.oldText ?? "").length);
    }),
  );
  const lines = Array.from({ length: 1000 }, (_, index) => `line ${index}\n`);
  expect(textChange(lines.join(""), lines.with(500, "new\n").join(""))).toEqual({
    oldText: lines.slice(497, 504).join(""),
    newText: lines.with(500, "new\n").slice(497, 504).join(""),
  });
  expect(textChange(null, "new")).toEqual({ oldText: null, newText: "new" });
});
