import * as fc from "fast-check";
import { expect, test } from "vitest";
import { diffOf } from "./diff-parts.ts";

test("far lines are hidden, near ones are shown, and lines have the numbers of the new text", () => {
  const lines = Array.from({ length: 20 }, (_, index) => `line ${index + 1}`);
  const { parts, added, removed } = diffOf(lines.join("\n"), lines.with(9, "changed").join("\n"));
  expect({ added, removed }).toEqual({ added: 1, removed: 1 });
  expect(parts.map(({ isHidden, lines: { length } }) => [isHidden, length])).toEqual([
    [true, 6],
    [false, 8],
    [true, 7],
  ]);
  expect(parts[1]?.lines[3]).toEqual({ kind: "removed", text: "line 10", number: null });
  expect(parts[1]?.lines[4]).toEqual({ kind: "added", text: "changed", number: 10 });
});

test("the lines of a diff make up both texts", async () => {
  const text = fc.array(fc.constantFrom("a", "b", "c", ""), { maxLength: 12 });
  await fc.assert(
    fc.property(text, text, (before, after) => {
      const lines = diffOf(`${before.join("\n")}\n`, `${after.join("\n")}\n`).parts.flatMap((part) => part.lines);
      const of = (kind: string) => lines.filter((line) => line.kind !== kind).map((line) => line.text);
      expect(`${of("added").join("\n")}\n`).toBe(`${before.join("\n")}\n`);
      expect(`${of("removed").join("\n")}\n`).toBe(`${after.join("\n")}\n`);
      const numbers = lines.flatMap(({ number }) => number ?? []);
      expect(numbers).toEqual(numbers.map((_, index) => index + 1));
    }),
  );
});

test("a new file is added as a whole, and an empty one has no lines", () => {
  expect(diffOf(null, "one\ntwo\n")).toMatchObject({ added: 2, removed: 0 });
  expect(diffOf(null, "").parts).toEqual([]);
});
