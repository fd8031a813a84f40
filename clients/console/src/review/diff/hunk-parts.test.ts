import { expect, test } from "vitest";
import { diffOfHunks } from "./hunk-parts.ts";

const linesOf = ({ parts }: ReturnType<typeof diffOfHunks>) =>
  parts.map(({ isHidden, lines }) => (isHidden ? lines.length : lines.map(({ kind, number, text }) => `${number} ${kind} ${text}`)));

test("the lines around a hunk come from the new file, and those far from it are hidden", () => {
  const content = `${Array.from({ length: 20 }, (_, index) => index + 1).join("\n")}\n`;
  const diff = diffOfHunks([{ oldStart: 9, oldLines: 3, newStart: 9, newLines: 3, lines: [" 9", "-ten", "+10", " 11"] }], content);
  const around = ["7 same 7", "8 same 8", "9 same 9", "null removed ten", "10 added 10", "11 same 11", "12 same 12", "13 same 13"];
  expect(linesOf(diff)).toEqual([6, around, 7]);
});

test("a deleted file has only removed lines, and a missing line feed stays visible", () => {
  const diff = diffOfHunks([{ oldStart: 1, oldLines: 1, newStart: 0, newLines: 0, lines: ["--a", "\\ No newline at end of file"] }], "");
  expect(linesOf(diff)).toEqual([["null removed -a", "null same \\ No newline at end of file"]]);
});
