import * as fc from "fast-check";
import { expect, test } from "vitest";
import { useSample } from "../../../scripts/test/sample.ts";
import { shortenDiff } from "./diff-sections.ts";

const sample = useSample();

const ROOM = 768 * 1024;
const lines = (count: number, name = "package") =>
  Array.from({ length: count }, (_, index) => `${name}-${index}: https://packages.example.com/1.0.0\n`);
const shorten = (oldText: string | null, newText: string, room = ROOM) => shortenDiff({ type: "diff", path: "a", oldText, newText }, room);
const onlyIn = (text: string | null, other: string | null) => {
  const others = new Set(other?.split(/(?<=\n)/));
  return text?.split(/(?<=\n)/).filter((line) => !others.has(line));
};

test("edits that are far apart keep exactly their changed lines, with context", () => {
  const [before, inserted] = [lines(50_000), lines(2000, "inserted")];
  const after = before
    .with(49_000, "last\n")
    .toSpliced(30_000, 700)
    .toSpliced(9000, 0, ...inserted)
    .with(5, "first\n");
  const { oldText, newText } = shorten(before.join(""), after.join(""));
  expect(onlyIn(oldText, newText)).toEqual([before[5], ...before.slice(30_000, 30_700), before[49_000]]);
  expect(onlyIn(newText, oldText)).toEqual(["first\n", ...inserted, "last\n"]);
  expect(newText).toContain(`unchanged characters …]\n${before.slice(48_997, 49_000).join("")}last\n${before[49_001]}`);
});

test("a thousand edits are all kept", () => {
  const before = lines(50_000);
  const { newText } = shorten(before.join(""), before.map((line, index) => (index % 50 === 0 ? `${line.trim()} EDIT\n` : line)).join(""));
  expect(newText.match(/EDIT/g)).toHaveLength(1000);
});

test.each([
  ["one huge line", lines(50_000).join("").replaceAll("\n", ";")],
  ["lines that are all equal", "the same line\n".repeat(200_000)],
])("edits within %s are kept", (_name, text) => {
  const { newText } = shorten(text, `${text.slice(0, 500_000)}FIRST${text.slice(500_000, 2_000_000)}SECOND${text.slice(2_000_003)}`);
  expect(newText).toMatch(/FIRST.+SECOND/s);
  expect(newText.length).toBeLessThan(5000);
});

test("a new file keeps both ends", () => {
  expect(shorten(null, lines(50_000).join(""))).toMatchObject({
    oldText: null,
    newText: expect.stringMatching(/^package-0:.+characters of the new text are not shown.+package-49999:/s),
  });
});

test("a change that is too large says so in both texts, and leaves room for a small one", () => {
  const rest = lines(5000).join("");
  const { oldText, newText } = shorten(`${"a".repeat(1e6)}\n${rest}old\n`, `${"b".repeat(1e6)}\n${rest}new\n`);
  expect(oldText).toMatch(/characters of the old text are not shown.+\nold\n$/s);
  expect(newText).toMatch(/characters of the new text are not shown.+\nnew\n$/s);
});

test("texts that differ still differ, fit, and have whole characters", async () => {
  const piece = fc.tuple(fc.constantFrom("a", "b\n", "👋", "👍", "some line\n"), fc.nat(3000)).map(([text, times]) => text.repeat(times));
  const parts = fc.array(fc.tuple(piece, fc.option(piece, { freq: 2 })), { maxLength: 12 });
  await fc.assert(
    fc.property(parts, (pairs) => {
      const [before, after] = [pairs.map(([one]) => one).join(""), pairs.map(([one, other]) => other ?? one).join("")];
      const { oldText, newText } = shorten(before, after, 4000);
      expect(oldText === newText).toBe(before === after);
      expect(`${oldText} ${newText}`.isWellFormed()).toBe(true);
      expect(`${oldText}${newText}`.length).toBeLessThan(8000);
    }),
    sample.runs(300, 3000),
  );
});
