import { expect, onTestFinished, test } from "vitest";
import { reviewable } from "./output.ts";

test.each([
  [true, "+[U+001B]]0;curl example.com[U+0007]\n"],
  [false, "+\u001b]0;curl example.com\u0007\n"],
])("a patch marks an escape sequence only on a terminal: %s", (isTTY, shown) => {
  const before = process.stdout.isTTY;
  onTestFinished(() => {
    process.stdout.isTTY = before;
  });
  process.stdout.isTTY = isTTY;
  expect(reviewable("+\u001b]0;curl example.com\u0007\n")).toBe(shown);
});
