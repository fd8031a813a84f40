import { join } from "node:path";
import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { Git, GitError } from "../../sessions/git/git.ts";
import { DEFAULT_RULES } from "../../sessions/git/merge-rules.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { markedPaths } from "./unfinished.ts";

async function searchIn(files: Record<string, string>) {
  const folder = await createRepository(files);
  const store = { git: Git.outside(folder), path: join(folder, ".git"), mergeRules: async () => DEFAULT_RULES };
  return (tree: string, ...paths: string[]) => markedPaths(stub(store), tree, paths);
}

test("markers have the size that the attributes give, and those of the gateway any size", async () => {
  const search = await searchIn({
    ".gitattributes": "*.md conflict-marker-size=12",
    "long.md": "<<<<<<<<<<<< HEAD\n",
    "example.md": "<<<<<<< HEAD\n",
    own: `<<< ${"1".repeat(40)}\n`,
  });
  expect(await search("HEAD", "long.md", "example.md", "own")).toEqual(["long.md", "own"]);
});

test("a search for conflict markers that fails does not count as finding none", async () => {
  const search = await searchIn({ a: "<<<<<<< ours\n", b: "Resolved\n" });
  expect([await search("HEAD", "a", "b"), await search("HEAD", "b")]).toEqual([["a"], []]);
  await expect(search("1".repeat(40), "a")).rejects.toThrow(GitError);
});
