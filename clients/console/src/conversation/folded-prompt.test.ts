import { expect, test } from "vitest";
import { foldedPrompt } from "./folded-prompt.ts";

test("a prompt folds above 12 lines or 900 characters, and never inside a character", () => {
  expect(foldedPrompt("a\n".repeat(12))).toBeNull();
  expect(foldedPrompt("a\n".repeat(13))).toEqual({ excerpt: "a\n".repeat(8).trimEnd(), lines: 13 });
  expect(foldedPrompt("a".repeat(900))).toBeNull();
  expect(foldedPrompt(`a${"😀".repeat(450)}`)).toEqual({ excerpt: `a${"😀".repeat(299)}`, lines: 1 });
});
