import * as fc from "fast-check";
import { expect, test } from "vitest";
import { compareLines, type DiffLine, diffLines, tracedLines } from "./line-diff.ts";

const SIGNS = { same: " ", added: "+", removed: "-", gap: "…" };
const shown = (lines: DiffLine[]) => lines.map(({ kind, text }) => `${SIGNS[kind]}${text}`);

test.each<[string | null, string, string[]]>([
  [null, "a\nb\n", ["+a", "+b"]],
  ["", "a", ["+a"]],
  ["a\n", "", ["-a"]],
  ["a\nb\nc\n", "a\nB\nc\n", [" a", "-b", "+B", " c"]],
  ["1\n2\n3\n4\n5\n6\n7\n", "1\n2\n3\nx\n5\n6\n7\n", ["…", " 2", " 3", "-4", "+x", " 5", " 6", "…"]],
  ["same\n", "same\n", []],
  ["end", "end\n", []],
])("from %j to %j it is %j", (oldText, newText, lines) => {
  expect(shown(diffLines(oldText, newText))).toEqual(lines);
});

const lines = fc.array(fc.constantFrom("a", "b", "c", "d"), { maxLength: 30 });

test("what is kept and added makes the new text, what is kept and removed the old one", async () => {
  await fc.assert(
    fc.property(lines, lines, (before, after) => {
      // Long runs of unchanged lines are omitted, so do not compare across a gap.
      const diff = diffLines(before.map((line) => `${line}\n`).join(""), after.map((line) => `${line}\n`).join(""));
      const hasGap = diff.some(({ kind }) => kind === "gap");
      if (hasGap || diff.length === 0) return;
      expect(diff.filter(({ kind }) => kind !== "removed").map(({ text }) => text)).toEqual(after);
      expect(diff.filter(({ kind }) => kind !== "added").map(({ text }) => text)).toEqual(before);
    }),
  );
});

test("no more lines change than must", async () => {
  await fc.assert(
    fc.property(lines, fc.nat(29), (before, place) => {
      const after = before.toSpliced(place, 1);
      const diff = diffLines(before.join("\n"), after.join("\n"));
      expect(diff.filter(({ kind }) => kind === "removed" || kind === "added")).toHaveLength(before.length - after.length);
    }),
  );
});

test("two texts that differ too much to be compared are shown as one after the other, soon", () => {
  const text = (name: string) => Array.from({ length: 5000 }, (_, line) => `${name} ${line}`).join("\n");
  const diff = diffLines(text("old"), text("new"));
  expect(diff.map(({ kind }) => kind)).toEqual([...Array(5000).fill("removed"), ...Array(5000).fill("added")]);
});

test("in long texts, too, only the lines that differ count as changed", () => {
  const before = Array.from({ length: 5000 }, (_, line) => (line % 3 === 0 ? "}" : `line ${line}`));
  const after = before.with(10, "new").with(2500, "newer").toSpliced(4900, 1);
  const changed = compareLines(before.join("\n"), after.join("\n")).filter(({ kind }) => kind !== "same");
  expect(changed.map(({ kind, text }) => `${kind} ${text}`)).toEqual([
    "removed line 10",
    "added new",
    "removed line 2500",
    "added newer",
    "removed line 4900",
  ]);
});

test("two edits among lines that all repeat are four changed lines", () => {
  const before = Array.from({ length: 3000 }, (_, line) => `line ${line % 7}`);
  const after = before.with(10, "new").with(2990, "newer");
  expect(compareLines(before.join("\n"), after.join("\n")).filter(({ kind }) => kind !== "same")).toHaveLength(4);
});

test("a moved line is traced, and a changed one is not taken for its twin", () => {
  expect(Object.fromEntries(tracedLines("a\nreturn\nb\nreturn\n", "new\na\nthrow\nb\nreturn\n"))).toEqual({ 1: 2, 3: 4, 4: 5 });
});
