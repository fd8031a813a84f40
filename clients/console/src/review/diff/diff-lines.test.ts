import { expect, test } from "vitest";
import { diffOf } from "../../content/diff-parts.ts";
import { highlight } from "../../content/highlight.ts";
import { partsOfPrompt, promptWith } from "../comments/comment-prompt.ts";
import { anchorOf, type DiffLine, diffRows, findCommentedLine, fingerprintOf, numberedLines } from "./diff-lines.ts";
import { diffOfHunks } from "./hunk-parts.ts";
import { tokensByLine, tokensIn } from "./line-tokens.ts";
import { marksOf } from "./word-marks.ts";

const compare = (before: string, after: string) => numberedLines(diffOf(before, after));
const split = (lines: readonly DiffLine[], revealed = 0) =>
  diffRows(lines, true, (line) => line.new === revealed).map((row) =>
    "hidden" in row ? row.hidden.length : [row.line?.old, row.right?.new],
  );
const added = (lines: readonly DiffLine[]) => lines.find(({ kind }) => kind === "added") as DiffLine;

test("a changed line is beside the line that replaces it, not beside the first new one", () => {
  const lines = compare("{\nreturn items.length || 0;\n}\n", "{\nconst units = count();\nreturn units.length || 0;\n}\n");
  expect(split(lines)).toEqual([
    [1, 1],
    [undefined, 2],
    [2, 3],
    [3, 4],
  ]);
});

test("a revealed line divides its gap", () => {
  const same = "same\n".repeat(20);
  expect(split(compare(`${same}a\n`, `${same}b\n`), 5).slice(0, 4)).toEqual([4, [5, 5], 12, [18, 18]]);
});

test("a missing line feed takes no number, and does not separate a line from its replacement", () => {
  const hunk = { oldStart: 1, oldLines: 1, newStart: 1, newLines: 1, lines: ["-a", "\\ No newline at end of file", "+a"] };
  const lines = numberedLines(diffOfHunks([hunk], "a\n"));
  expect(split(lines)).toEqual([[1, 1]]);
  expect(lines.map(({ lacksLineFeed }) => lacksLineFeed)).toEqual([true, undefined]);
});

test.each([
  ["sum += price;", "sum += price * quantity;", [], [" * quantity"]],
  ["call(one two, rest, of, it)", "call(three four, rest, of, it)", ["one two"], ["three four"]],
  ["合計を表示する", "合計を計算する", ["表示"], ["計算"]],
  ["say('👍🏻')", "say('👍🏿')", ["👍🏻"], ["👍🏿"]],
  ["end\r", "end", ["\r"], []],
  ["import a from 'a'", "while (true) {", [], []],
])("the marks between %j and %j", (before, after, inBefore, inAfter) => {
  const marks = marksOf(before, after);
  expect([marks.removed.map((range) => before.slice(...range)), marks.added.map((range) => after.slice(...range))]).toEqual([
    inBefore,
    inAfter,
  ]);
});

test("a line within a comment has its colour, also in part", () => {
  const [, second = []] = tokensByLine(highlight("/*\nreturn 1\n*/", "ts") ?? []);
  expect(tokensIn(second, [2, 6])).toEqual([{ text: "turn", className: "hljs-comment" }]);
});

test("a comment follows its line, and never moves to another one", () => {
  const anchor = anchorOf("a.js", added(compare("a\n", "a\nb\n")));
  expect(findCommentedLine(anchor, compare("a\n", "top\na\nb\n"))?.new).toBe(3);
  expect(findCommentedLine(anchor, compare("a\n", "a\nc\n"))).toBeUndefined();
  expect(findCommentedLine(anchor, compare("a\n", "b\na\nb\n"))).toBeUndefined();
});

test("a file stays viewed when its changes move, but not when they change", () => {
  const viewed = fingerprintOf(compare("a\n", "a\nb\n"));
  expect(fingerprintOf(compare("top\na\n", "top\na\nb\n"))).toBe(viewed);
  expect(fingerprintOf(compare("a\n", "a\nc\n"))).not.toBe(viewed);
});

test("a prompt names and quotes the line of each comment", () => {
  const comments = compare("  old\n", `${"x".repeat(400)}\n`).map((line) => ({ ...anchorOf("a.js", line), id: "", text: "Why?\n" }));
  expect(promptWith("", comments)).toBe(`\`a.js:1\` (removed line)\n> old\n\nWhy?\n\n\`a.js:1\`\n> ${"x".repeat(300)}…\n\nWhy?`);
});

test("a sent prompt is split into its own words and its comments again, and other text stays whole", () => {
  const comments = compare("old\n", "\n").map((line) => ({ ...anchorOf("a.js", line), id: "", text: "Why?\n\n> Really" }));
  expect(partsOfPrompt(promptWith("See\n\nbelow", comments))).toEqual([
    { text: "See\n\nbelow" },
    { about: { place: "a.js:1 (removed line)", quote: "old" }, text: "Why?\n\n> Really" },
    { about: { place: "a.js:1", quote: "" }, text: "Why?\n\n> Really" },
  ]);
  const text = "See `a.js:1`\n> old\n\nWhy?";
  expect(partsOfPrompt(text)).toEqual([{ text }]);
});
