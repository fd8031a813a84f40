import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { Git, GitError } from "../../sessions/git/git.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { markedPaths } from "./unfinished.ts";

test("a search for conflict markers that fails does not count as finding none", async () => {
  const git = Git.outside(await createRepository({ a: "<<<<<<< ours\n", b: "Resolved\n" }));
  const search = (tree: string, ...paths: string[]) => markedPaths(stub({ git }), tree, paths);
  expect([await search("HEAD", "a", "b"), await search("HEAD", "b")]).toEqual([["a"], []]);
  await expect(search("1".repeat(40), "a")).rejects.toThrow(GitError);
});
