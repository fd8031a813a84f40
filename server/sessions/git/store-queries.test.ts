import { join } from "node:path";
import { expect, test } from "vitest";
import { commitFiles, createRepository, git } from "../../test/fixtures/git-repository.ts";
import { Git } from "./git.ts";
import { mirrorTips, treeOf } from "./store-queries.ts";
import { settleFiles } from "./testing/settle-files.ts";

test("the tips of a mirror follow each change of its refs", async () => {
  const folder = await createRepository();
  const tips = () => settleFiles().then(() => mirrorTips(join(folder, ".git"), ["HEAD", "refs/heads/other"]));
  const first = await git(folder, "rev-parse", "HEAD");
  expect(await tips()).toEqual([first, null]);
  const second = await commitFiles(folder, {});
  expect(await tips()).toEqual([second, null]);
  await git(folder, "branch", "other", first);
  expect(await tips()).toEqual([second, first]);
  await git(folder, "pack-refs", "--all");
  expect(await tips()).toEqual([second, first]);
  await git(folder, "branch", "-D", "other");
  expect(await tips()).toEqual([second, null]);
});

test("the tree of a commit is not remembered for a name, for another repository, or after a failure", async () => {
  const [folder, other] = await Promise.all([createRepository(), createRepository()]);
  const before = await treeOf(Git.outside(folder), "HEAD");
  const commit = await commitFiles(folder, { "new.txt": "new\n" });
  expect(await treeOf(Git.outside(folder), "HEAD")).not.toBe(before);
  const tree = await treeOf(Git.outside(folder), commit);
  await expect(treeOf(Git.outside(other), commit)).rejects.toThrow("Git has failed.");
  await git(other, "fetch", folder);
  expect(await treeOf(Git.outside(other), commit)).toBe(tree);
});
