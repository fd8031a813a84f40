import { expect, test } from "vitest";
import { wrapMessage } from "./wrap-text.ts";

test.each([
  ["One two three four five", 14, "One two three\nfour five"],
  ["One two three four: git pull", 14, "One two three\nfour: git pull"],
  ["One two three: git pull", 14, "One two three:\ngit pull"],
  ["Run: git pull --rebase now\nOne", 14, "Run: git pull --rebase now\nOne"],
  ["Failed: one two three four.", 14, "Failed: one\ntwo three\nfour."],
  ["Run: git add --all --force .", 14, "Run: git add --all --force ."],
  ["One two three: git pull", undefined, "One two three: git pull"],
])("the message %j in %s columns is %j", (text, width, wrapped) => {
  expect(wrapMessage(text, width)).toBe(wrapped);
});
