import { Readable } from "node:stream";
import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { commitFiles, createRepository } from "../../test/fixtures/git-repository.ts";
import { Git } from "../git/git.ts";
import { fileDiff, pathDiff } from "./file-diff.ts";
import { changedPaths, fingerprintedFiles, type TreeFile } from "./tree-diff.ts";

function diffOfNewFile(content: string) {
  const read: Git["read"] = (_args, _call, consume) =>
    consume(Readable.from([Buffer.from(`1 blob ${content.length}\n${content}\n`)])).then(() => ({ exitCode: 0, lines: [] }));
  const git = { read } as unknown as Git;
  return fileDiff(git, null, { mode: "100644", id: "1" } as TreeFile);
}

test("a file has a diff up to the maximum number of lines", async () => {
  const longest = "\n".repeat(LIMITS.diffLines);
  expect((await diffOfNewFile(longest)).hunks[0]?.newLines).toBe(LIMITS.diffLines);
  expect(await diffOfNewFile(`${longest}a`)).toEqual({ hunks: [], binary: false, tooLarge: true });
});

test("the version after one that is too large is still read, and a missing one is an error", async () => {
  const git = Git.outside(await createRepository());
  const stored = async (input: string) => ({ mode: "100644", id: await git.text(["hash-object", "-w", "--stdin"], { input }) });
  const [large, binary] = await Promise.all([stored("a".repeat(LIMITS.fileBytes + 1)), stored("\0")]);
  expect(await fileDiff(git, large, binary)).toEqual({ hunks: [], binary: true, tooLarge: true });
  expect(await fileDiff(git, large, large)).toEqual({ hunks: [], binary: false, tooLarge: true });
  await expect(fileDiff(git, large, { ...binary, id: "1".repeat(40) })).rejects.toThrow("cannot be read");
});

const NUMBERS = Array.from({ length: 50 }, (_, line) => `${line}\n`).join("");
const EDITS = {
  "a b": [NUMBERS, NUMBERS.replace("3\n", "diff --git a b\nindex 1..2\n--- a\n").replace("44\n", "")],
  crlf: ["a\r\nb\r\n", "a\r\nä\rdiff \r\n"],
  "no-end": ["a\n", "a\nb"],
  space: ["a\n", "a \n"],
};

test.for([
  ["small files share one command", EDITS, ["cat-file"]],
  // The patch that is kept ends within the large file.
  [
    "a large file and those after it are read by themselves",
    { a: ["1", "2"], b: ["", `${"x".repeat(999)}\n`.repeat(1100)], c: ["3", "4"] },
    ["cat-file", "cat-file", "diff", "cat-file", "diff"],
  ],
] as const)("after the list of a review, the diffs are those of git, and %s", async ([, edits, expected]) => {
  const side = (index: number) => Object.fromEntries(Object.entries(edits).map(([path, texts]) => [path, texts[index] ?? ""]));
  const folder = await createRepository();
  const [git, from, to] = [Git.outside(folder), await commitFiles(folder, side(0)), await commitFiles(folder, side(1))];
  const changes = await changedPaths(git, from, to);
  const alone = (ignoreWhitespace: boolean) =>
    Promise.all(changes.map(({ before, after }) => fileDiff(git, before, after, ignoreWhitespace)));
  const [exact, withoutWhitespace] = [await alone(false), await alone(true)];
  await fingerprintedFiles(git, from, to);
  const commands = vi.spyOn(git, "read");
  expect(await Array.fromAsync(changes, (change) => pathDiff(git, changes, change))).toEqual(exact);
  expect(commands.mock.calls.map(([[name]]) => name)).toEqual(expected);
  expect(await alone(true)).toEqual(withoutWhitespace);
});
