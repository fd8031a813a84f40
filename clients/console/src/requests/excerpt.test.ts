import { expect, test } from "vitest";
import { subjectOf } from "../../../shared/request-subject.ts";
import { excerptOf, isBrief, SHOWN_CHARACTERS, SHOWN_LINES } from "./excerpt.ts";

test("a text is cut after its first lines or characters, and not before", () => {
  const lines = Array.from({ length: SHOWN_LINES }, (_, index) => `line ${index}`).join("\n");
  expect(excerptOf(lines)).toBe(lines);
  expect(excerptOf(`${lines}\nrm -rf /`)).toBe(lines);
  const long = "x".repeat(SHOWN_CHARACTERS);
  expect(excerptOf(long)).toBe(long);
  expect(excerptOf(`${long}; rm -rf /`)).toBe(long);
  expect(excerptOf("")).toBe("");
});

test.each([
  [true, { command: "git push" }, []],
  [true, { command: "one\n".repeat(7) }, []],
  [false, { command: "one\n".repeat(8) }, []],
  [false, { command: "ls", env: "x".repeat(600) }, []],
  [true, undefined, [{ type: "text" as const, text: "[current working directory /shop] (Install he)" }]],
  [false, { command: "ls" }, [{ type: "text" as const, text: "more\n".repeat(7) }]],
  [false, undefined, [{ type: "diff" as const, path: "a.txt", oldText: "", newText: "a" }]],
])("whether it can be answered beside others is %j for the input %j with the preview %j", (expected, input, content) => {
  expect(isBrief(subjectOf({ title: "Run", input, content }, {}))).toBe(expected);
});
