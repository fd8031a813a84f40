import { expect, test } from "vitest";
import { TRUST_INTRODUCTION, trustText } from "./trust-text.ts";

test("a request cannot control the terminal or pose as other files, and names what it omits", () => {
  const files = [{ path: ".claude/a\n  b", lines: ["+ make\u001b[2K\u202e"], isShortened: true }];
  expect(trustText({ files, moreFiles: 2, commands: ["npm ci\nmake"], acceptance: {} }).split("\n")).toEqual([
    TRUST_INTRODUCTION,
    "  .claude/a[U+000A]  b",
    "    + make[U+001B][2K[U+202E]",
    "    (Shortened. Read the file for the rest.)",
    "  Further files",
    "    (2 more, not shown here.)",
    "  Commands that run the fork's code without a sandbox",
    "    npm ci",
    "    make",
    "Accepting covers only this version of the pull request.",
  ]);
});
