import { expect, test } from "vitest";
import { MAX_CHARACTERS, MAX_LINES, outputTail, screenLines } from "./terminal-lines.ts";

test.each([
  ["plain\ntext\n", ["plain", "text"]],
  ["10 %\r50 %\r100 %\ndone", ["100 %", "done"]],
  ["line\r\nnext\r\n", ["line", "next"]],
  ["\u001b[2K\u001b[1Gready\u001b[0K", ["ready"]],
  ["\u001b]0;title\u0007\u001b[32mgreen\u001b[0m", ["\u001b[32mgreen\u001b[0m"]],
  ["\u001b[?25lhidden cursor\u001b[?25h", ["hidden cursor"]],
  ["", []],
])("%j stands on the screen as %j", (output, lines) => {
  expect(screenLines(output)).toEqual(lines);
});

test("of a long output, only the last lines and characters are read", () => {
  const lines = Array.from({ length: MAX_LINES }, (_, index) => `line ${index}`);
  for (const end of ["", "\n"]) {
    const output = lines.join("\n") + end;
    expect(outputTail(output)).toBe(output);
    expect(outputTail(`earlier\n${output}`)).toBe(output);
    expect(outputTail(`\n${output}`)).toBe(output);
  }
  const progress = "5 %\r".repeat(MAX_CHARACTERS / 4);
  expect(outputTail(progress)).toBe(progress);
  expect(outputTail(`x${progress}`)).toBe(progress);
  for (const short of ["", "\n", "a", "\na", "a\n"]) expect(outputTail(short)).toBe(short);
});
