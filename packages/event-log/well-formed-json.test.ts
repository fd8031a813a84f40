import * as fc from "fast-check";
import { expect, test } from "vitest";
import { wellFormedJson } from "./well-formed-json.ts";

test("a lone surrogate becomes U+FFFD, and text that only looks like its escape stays", () => {
  const texts = ["a\ud83d", "\ude00b", "👋", "\\ud83d", "\\\ud83d", "C:\\udata", "\u0000\n"];
  expect(JSON.parse(wellFormedJson(JSON.stringify(texts)))).toEqual([
    "a\ufffd",
    "\ufffdb",
    "👋",
    "\\ud83d",
    "\\\ufffd",
    "C:\\udata",
    "\u0000\n",
  ]);
});

test("for any text, the result is the same as that of String.toWellFormed", async () => {
  const unit = fc.constantFrom("\ud83d", "\udc4b", "\\", "u", "d83d", "a", '"', "\n");
  await fc.assert(
    fc.property(fc.array(unit), (units) => {
      const text = units.join("");
      expect(JSON.parse(wellFormedJson(JSON.stringify(text)))).toBe(text.toWellFormed());
    }),
  );
});

test("the first and the last surrogates of both halves are replaced", () => {
  for (const unit of ["\ud800", "\ud9ff", "\udbff", "\udc00", "\udfff"]) expect(wellFormedJson(JSON.stringify(unit))).toBe('"\ufffd"');
});
