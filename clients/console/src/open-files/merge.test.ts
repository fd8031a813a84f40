import * as fc from "fast-check";
import { expect, test } from "vitest";
import { merge } from "./merge.ts";

test("separate changes are combined, equal ones appear once, and overlapping ones are both kept", () => {
  expect(merge("a\nb\nc\nd\n", "A\nb\nc\nd\n", "a\nb\nd\ne\n")).toEqual({ text: "A\nb\nd\ne\n", conflicts: 0 });
  expect(merge("a\nb", "a\nB", "a\nB")).toEqual({ text: "a\nB", conflicts: 0 });
  expect(merge("a\nb\nc", "a\nB\nc", "a\nc")).toEqual({ text: "a\n<<<<<<< yours\nB\n=======\n>>>>>>> workspace\nc", conflicts: 1 });
});

test("a merge has every line that either side has written, in its order", async () => {
  const base = ["0", "1", "2", "3", "4", "5"];
  const side = (name: string) =>
    fc
      .array(fc.nat(4), { minLength: base.length, maxLength: base.length })
      .map((kinds) => base.flatMap((line, at) => [[], [name + line], [line, name + line]][kinds[at] ?? 0] ?? [line]));
  await fc.assert(
    fc.property(side("m"), side("t"), (mine, theirs) => {
      const [original = "", own = "", other = ""] = [base, mine, theirs].map((lines) => lines.join("\n"));
      const merged = merge(original, own, other).text.split("\n");
      const written = (lines: string[], name: string) => lines.filter((line) => line.startsWith(name));
      expect([written(merged, "m"), written(merged, "t")]).toEqual([written(mine, "m"), written(theirs, "t")]);
      expect([merge(original, own, original).text, merge(original, original, other).text]).toEqual([own, other]);
    }),
  );
});
