import { expect, test } from "vitest";
import { revertHunk } from "./revert-hunk.ts";

test.each([
  ["bytes and line endings", "a\r\n\xe9\r\n", "a\r\nb\r\n", [1, 2, 1, 2], " -+", "a\r\n\xe9\r\n"],
  ["a missing line feed", "a", "a\nb\n", [1, 1, 1, 2], "-\\++", "a"],
  ["an emptied file", "a\n", "", [1, 1, 0, 0], "-", "a\n"],
  ["whitespace that was ignored", "a\nb\n", "  a", [1, 2, 1, 1], " -", "  a\nb\n"],
] as const)("reverting a hunk keeps %s", (_, older, newer, [oldStart, oldLines, newStart, newLines], signs, result) => {
  const hunk = { oldStart, oldLines, newStart, newLines, lines: [...signs] };
  expect(revertHunk(Buffer.from(older, "latin1"), Buffer.from(newer, "latin1"), hunk).toString("latin1")).toBe(result);
});
