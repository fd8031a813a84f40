import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Git } from "../git/git.ts";
import { fileDiff } from "./file-diff.ts";
import type { TreeFile } from "./tree-diff.ts";

function diffOfNewFile(content: string) {
  const read: Git["read"] = (_args, _call, consume) =>
    consume(Readable.from([Buffer.from(content)])).then(() => ({ exitCode: 0, lines: [] }));
  const git = { read } as unknown as Git;
  return fileDiff(git, null, { mode: "100644", id: "1" } as TreeFile);
}

test("a file has a diff up to the maximum number of lines", async () => {
  const longest = "\n".repeat(LIMITS.diffLines);
  expect((await diffOfNewFile(longest)).hunks[0]?.newLines).toBe(LIMITS.diffLines);
  expect(await diffOfNewFile(`${longest}a`)).toEqual({ hunks: [], binary: false, tooLarge: true });
});
