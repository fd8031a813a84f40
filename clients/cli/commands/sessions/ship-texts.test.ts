import { expect, test } from "vitest";
import { parseTexts } from "./ship-texts.ts";

test("edited texts keep their Markdown headings, and a line that repeats a separator", () => {
  const lines = [
    "Edit them.",
    "=== Commit message === ",
    "",
    "=== Title ===",
    "Fix",
    "=== Description ===",
    "# Why",
    "",
    "=== Title ===",
    "",
  ];
  expect(parseTexts(lines.join("\r\n"))).toEqual({ message: "", title: "Fix", body: "# Why\n\n=== Title ===" });
});
