import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { onOneLine } from "./one-line.ts";

test("a command of one line stays as it is", () => {
  expect(onOneLine("npm start")).toBe("npm start");
});

test("a script of several lines runs as one line, with its comments, quotes and backslashes", () => {
  const line = onOneLine(`# It's a comment\nname='a  b'\n\nprintf '%s|' "$name" 'c\\d' \\\n  e`);
  expect(line).not.toContain("\n");
  expect(execFileSync("/bin/sh", ["-c", line], { encoding: "utf8" })).toBe("a  b|c\\d|e|");
});
