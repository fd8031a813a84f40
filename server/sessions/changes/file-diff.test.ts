import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { Git } from "../git/git.ts";
import { fileDiff } from "./file-diff.ts";
import type { TreeFile } from "./tree-diff.ts";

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
