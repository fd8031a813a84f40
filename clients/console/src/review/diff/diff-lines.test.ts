import { expect, test } from "vitest";
import { diffOf } from "../../content/diff-parts.ts";
import { highlight } from "../../content/highlight.ts";
import { partsOfPrompt, promptWith } from "../comments/comment-prompt.ts";
import { anchorOf, type DiffLine, diffRows, findCommentedLines, hunkStarts, linesBetween, numberedLines } from "./diff-lines.ts";
import { diffOfHunks } from "./hunk-parts.ts";
import { tokensByLine, tokensIn } from "./line-tokens.ts";
import { changedRows } from "./listed-file.ts";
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
  const anchor = anchorOf("a.js", [added(compare("a\n", "a\nb\n"))]);
  expect(findCommentedLines(anchor, compare("a\n", "top\na\nb\n"))).toMatchObject([{ new: 3 }]);
  expect(findCommentedLines(anchor, compare("a\n", "a\nc\n"))).toEqual([]);
  expect(findCommentedLines(anchor, compare("a\n", "b\na\nb\n"))).toEqual([]);
});

test.each([
  ["new", "a.js:1-3", "a\nc\n}"],
  ["old", "a.js:1-3 (before the change)", "a\nb\n}"],
  ["both", "a.js:1-3 (with removed lines)", "  a\n- b\n+ c\n  }"],
] as const)("a range on the side %s is quoted, follows its lines, and is lost if one of them changes", (side, place, quote) => {
  const lines = compare("a\nb\n}\n}\n", "a\nc\n}\n}\n");
  const anchor = anchorOf("a.js", linesBetween(lines, side, lines[3] as DiffLine, lines[0] as DiffLine));
  expect(partsOfPrompt(promptWith("", [{ ...anchor, id: "", text: "Why?" }]))).toEqual([{ about: { place, quote }, text: "Why?" }]);
  expect(findCommentedLines(anchor, compare("top\na\nb\n}\n}\n", "top\na\nc\n}\n}\n")).at(-1)?.new).toBe(4);
  expect(findCommentedLines(anchor, compare("a\nx\n}\n}\n", "a\ny\n}\n}\n"))).toEqual([]);
});

test("changes with at most six lines between them are one hunk, as in git", () => {
  const text = (change: string) => `${change}1\n${"a\n".repeat(6)}${change}2\n${"b\n".repeat(7)}${change}3\n`;
  expect(hunkStarts(compare(text("old"), text("new"))).map(({ text }) => text)).toEqual(["old1", "old3"]);
});

test("the tree joins folders that have only a folder, and keeps a file apart from the folder that replaces it", () => {
  const files = ["a", "a/b/c/1", "a/b/d", "e/1", "e/2"].map((path) => ({ path, change: "modified" }) as const);
  const rows = changedRows(files, new Set(["e/"])).map(({ level, name, files }) => `${level} ${name} ${files.length}`);
  expect(rows).toEqual(["1 a 1", "1 a/b 2", "2 c 1", "3 1 1", "2 d 1", "1 e 2"]);
});

test("a prompt names and quotes the line of each comment", () => {
  const comments = compare("  old\n", `${"x".repeat(400)}\n`).map((line) => ({ ...anchorOf("a.js", [line]), id: "", text: "Why?\n" }));
  expect(promptWith("", comments)).toBe(`\`a.js:1\` (removed line)\n> old\n\nWhy?\n\n\`a.js:1\`\n> ${"x".repeat(300)}…\n\nWhy?`);
});

test("a sent prompt is split into its own words and its comments again, and other text stays whole", () => {
  const comments = compare("old\n", "\n").map((line) => ({ ...anchorOf("a.js", [line]), id: "", text: "Why?\n\n> Really" }));
  expect(partsOfPrompt(promptWith("See\n\nbelow", comments))).toEqual([
    { text: "See\n\nbelow" },
    { about: { place: "a.js:1 (removed line)", quote: "old" }, text: "Why?\n\n> Really" },
    { about: { place: "a.js:1", quote: "" }, text: "Why?\n\n> Really" },
  ]);
  const text = "See `a.js:1`\n> old\n\nWhy?";
  expect(partsOfPrompt(text)).toEqual([{ text }]);
});
