import { expect, test } from "vitest";
import { fileNamed, linkTarget, mayBePath, splitAtPaths } from "./link-target.ts";

const WORKSPACE = "/srv/data/sessions/11111111-1111-4111-8111-111111111111/workspace";

test.each<[string, string, number?]>([
  ["./docs/../a%20b.md", "a b.md"],
  ["100%.md", "100%.md"],
  ["README.md:33", "README.md", 33],
  ["Makefile:3:5", "Makefile", 3],
  ["src/a.ts#L33-L40", "src/a.ts", 33],
  ["C#/a.md#usage", "C#/a.md"],
  ["src/", "src"],
  [`${WORKSPACE}/src/a.ts:7-9`, "src/a.ts", 7],
  [`file://${WORKSPACE}/workspace/a.ts#L2`, "workspace/a.ts", 2],
  ["sandbox:/mnt/data/a.csv", "a.csv"],
  ["sandbox:/out/a.csv", "out/a.csv"],
  ["/srv/shop/a.ts", "a.ts"],
])("%s in an answer is the file %s", (address, path, line) => {
  expect(linkTarget(address, { cwd: "/srv/shop" })).toEqual({ kind: "file", path, line });
});

test.each([
  "",
  "../a",
  "%2e%2e/a",
  "/etc/hosts",
  "file:///etc/hosts",
  "/srv/shop2/a",
  `${WORKSPACE}/../a`,
  "~/a",
  "javascript:alert(1)",
  "data:text/html,a",
  "tel:123",
])("%j leads nowhere", (address) => {
  expect(linkTarget(address, { cwd: "/srv/shop" })).toBeNull();
});

test("addresses in a file are relative to its folder, and `/` is the workspace", () => {
  const targets = ["b.md", "../c.png?raw=true", "/d.md", "#Set-up", "../../e"].map((address) => linkTarget(address, { path: "docs/a.md" }));
  expect(targets).toMatchObject([{ path: "docs/b.md" }, { path: "c.png" }, { path: "d.md" }, { slug: "set-up" }, null]);
});

test("a port is no line, and a drive no scheme", () => {
  expect(linkTarget("localhost:3000", {})).toEqual({ kind: "web", url: "http://localhost:3000" });
  expect(linkTarget("file:///c:/shop/a.ts:3", { cwd: "C:\\shop" })).toEqual({ kind: "file", path: "a.ts", line: 3 });
});

test("paths are found among words and punctuation, and an ambiguous name means no file", () => {
  const parts = splitAtPaths("See src/a.test.ts:3-5, (.env) and bin/run. Version 1.2 calls a.b() in ä.c.");
  expect(parts.filter((_, index) => index % 2 === 1)).toEqual(["src/a.test.ts:3-5", ".env", "bin/run", "ä.c"]);
  const paths = ["x/a.js", "a.js", "x/b.js", "x/c.js", "y/c.js", "odd.js"];
  expect(["a.js", "b.js", "c.js", "d.js"].map((name) => fileNamed(name, paths))).toEqual(["a.js", "x/b.js", undefined, undefined]);
});

test("a path in a code span may contain spaces", () => {
  expect(["design notes.md", "my docs/a.md:3", "npm test", "a = b.c"].map(mayBePath)).toEqual([true, true, false, false]);
});
