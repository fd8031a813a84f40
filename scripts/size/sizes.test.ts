import { expect, test } from "vitest";
import { isCounted, sizesOf, sizeTable } from "./sizes.ts";

test("only hand-written code counts", () => {
  const others = [
    "generated/types.ts",
    "clients/python/src/_generated/types.py",
    "clients/go/types_generated.go",
    "docs/README.md",
    "spec/examples/Ping.json",
  ];
  expect(["server/app.ts", "spec/main.tsp", ...others].filter(isCounted)).toEqual(["server/app.ts", "spec/main.tsp"]);
});

test("the table has source and tests of each part, also of one that is gone, and ignores white space", () => {
  const before = sizesOf(Object.entries({ "server/a.ts": "a b\n", "old/a.ts": "abc" }));
  const now = sizesOf(
    Object.entries({ "server/a.ts": "ab", "server/a.test.ts": "x", "server/testing/b.ts": "y", "clients/cli/a.ts": "z" }),
  );
  const cells = (table: string) => table.split("\n").map((line) => line.replace(/ +/g, " "));
  expect(cells(sizeTable(now, before)).slice(1)).toEqual([
    "clients/cli 1 +1 1 +1 0 0",
    "old 0 -1 0 -3 0 0",
    "server 1 2 2 +2 2 +2",
    "total 2 3 -2 2 +2 2 +2",
  ]);
  expect(cells(sizeTable(now)).at(-1)).toBe("total 2 3 2 2");
});
