import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { IgnoreRules } from "./ignore-rules.ts";

const FILES = ["a/a/b", "a/b/a", "a/ab", "b", "ab/1", "A1", "ü", "à", "a ", "b /a", "#a", "!", "*", "]", "-"];
const NAMES = String.raw`a a a b ** ** * a* *b ? ?? [a-b] [!a] [^a]* []] [a-] [b-a] [[:upper:]]1 [a ü à A* \* \#a #a \! *a*`.split(" ");

test("rules ignore the same files as in git", async () => {
  const line = fc
    .tuple(
      fc.constantFrom("", "", "/", "!"),
      fc.array(fc.constantFrom(...NAMES), { minLength: 1, maxLength: 3 }),
      fc.constantFrom("", "", "", "/", "/ ", " /", "\\ /", " ", "\\ ", "\r", "\\"),
    )
    .map(([start, names, end]) => `${start}${names.join("/")}${end}\n`);
  const texts = await fc.sample(fc.array(line, { minLength: 1, maxLength: 5 }), { seed: 1, numRuns: process.env["FULL"] ? 3000 : 200 });
  const cwd = mkdtempSync(join(tmpdir(), "ignore-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const git = (args: string[], input = "") =>
    execFileSync("git", args, { cwd, input, encoding: "utf8", env: { PATH: process.env["PATH"] } });
  git(["init", "--quiet"]);
  for (const [index, lines] of texts.entries()) {
    mkdirSync(join(cwd, `${index}`));
    writeFileSync(join(cwd, `${index}/.gitignore`), lines.join(""));
  }
  const paths = texts.flatMap((_, index) => FILES.map((file) => `${index}/${file}\0`));
  const ignored = new Set(git(["-c", "core.ignoreCase=false", "check-ignore", "--stdin", "-z"], paths.join("")).split("\0"));
  for (const [index, lines] of texts.entries()) {
    const rules = await IgnoreRules.parse(lines.join(""));
    for (const file of FILES) expect(await rules.ignores(file), JSON.stringify([lines, file])).toBe(ignored.has(`${index}/${file}`));
  }
});

test("a pattern for a folder does not decide on its content, because another file may include the folder again", async () => {
  const rules = await IgnoreRules.parse(`build/\n*.log\n${"# comment\n".repeat(500)}!keep.log\n${"a".repeat(64_000)}`);
  const files = ["build/a", "build/a.log", "build/keep.log", "build"];
  expect(await Promise.all(files.map((path) => rules.test(path, false)))).toEqual([null, true, false, null]);
  expect([await rules.test("build", true), await rules.test("build/a", true)]).toEqual([true, null]);
});

test("repeated wildcards do not take exponential time", async () => {
  const rules = await IgnoreRules.parse(`${"**/a/".repeat(30)}b\n${"*a".repeat(30)}b`);
  const paths = [`${"a/".repeat(100)}c`, "a".repeat(255), `${"a/".repeat(100)}b`];
  expect(await Promise.all(paths.map((path) => rules.test(path, false)))).toEqual([null, null, true]);
});

test("other work runs while many patterns are matched", async () => {
  const rules = await IgnoreRules.parse(`*${"a".repeat(100)}b\n`.repeat(500));
  const other = new Promise((resolve) => setImmediate(resolve, "other"));
  expect(await Promise.race([rules.test("a".repeat(255), false), other])).toBe("other");
});
