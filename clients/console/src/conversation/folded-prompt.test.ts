import { expect, test } from "vitest";
import { foldedPrompt, splitAtFences } from "./folded-prompt.ts";

test("a prompt folds above 12 wrapped lines, after a whole line if it can, and never inside a character", () => {
  expect(foldedPrompt("a\n".repeat(12))).toBeNull();
  expect(foldedPrompt("a\n".repeat(13))).toEqual({ excerpt: "a\n".repeat(8).trimEnd(), lines: 13 });
  expect(foldedPrompt("a".repeat(600))).toBeNull();
  expect(foldedPrompt(`a${"😀".repeat(450)}`)).toEqual({ excerpt: `a${"😀".repeat(203)}`, lines: 1 });
  expect(foldedPrompt(`Address this.\n\n${"a".repeat(400)}\n\n> b\n> c`)).toEqual({ excerpt: "Address this.", lines: 6 });
});

test("a code block ends at its own fence, or where the prompt is folded", () => {
  expect(splitAtFences("Run:\n\n````\na\n```\n````\nOutput:\n```\nb …")).toEqual(["Run:", "a\n```", "\nOutput:", "b …", ""]);
});
