import { expect, test } from "vitest";
import { Git } from "../../sessions/git/git.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { filesOfCommits, filesOfTree } from "./outgoing-work.ts";

test("the work has the files of each new commit, and of a merge only those that no parent has", async () => {
  const folder = await createRepository({ a: "1\n" });
  const script = `git checkout -qb base; touch theirs; git add -A; git commit -qm Theirs; git checkout -q main
    touch ':b c'; git add -A; git commit -qm Add; rm ':b c'; git commit -qam Delete
    git merge -q --no-commit base; echo 2 > a; git commit -qam Merge; git rev-parse HEAD HEAD~ HEAD~2 base`;
  const [merge = "", ours = "", added, base = ""] = (await sh(folder, script)).split("\n");
  const git = Git.outside(folder);
  const ofMerge = { path: "a", mode: "100644", id: await sh(folder, "git rev-parse HEAD:a"), revision: merge };
  expect(await filesOfCommits(git, merge, ["1".repeat(40), base], new AbortController().signal)).toMatchObject({
    files: [ofMerge, { path: ":b c", revision: added }],
    deleted: [":b c"],
  });
  expect(await filesOfTree(git, merge, [ours, base])).toMatchObject({ files: [ofMerge], deleted: [] });
});
