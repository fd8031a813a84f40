import { expect, test } from "vitest";
import type { BranchState, BranchUpdateReceipt } from "../../../generated/gateway/types.ts";
import { commitFiles, createRepository } from "../../test/fixtures/git-repository.ts";
import { sh, startReview } from "../deliveries/testing/test-review.ts";

test("an update keeps uncommitted, personal and ignored files, and its conflicts can be aborted and continued", async () => {
  const folder = await createRepository({ a: "1\n", mine: "1\n2\n3\n4\n", ".gitignore": "secret\nkey\n" });
  await sh(folder, "echo 5 >> mine");
  const { call, changes, work } = await startReview(folder, { includeUncommitted: true });
  const update = (body: object = {}) => call<BranchUpdateReceipt>("POST", "/branch/updates", body);
  await work("echo ours > a; echo s > secret; echo k > key");
  await sh(folder, "git checkout -q mine");
  await commitFiles(folder, { a: "theirs\n", mine: "0\n2\n3\n4\n", ".gitignore": "key\n" });
  expect((await call<BranchState>("GET", "/branch?fetch=true")).base).toMatchObject({
    name: "main",
    ahead: 0,
    behind: 1,
    conflicts: ["a"],
  });
  expect(await update()).toMatchObject({ outcome: "conflicts", conflicts: ["a"], prompt: expect.stringContaining("Do not commit") });
  for (const action of ["start", "continue"]) expect(await update({ action })).toMatchObject({ details: [{ path: "/body/action" }] });
  await work("echo later > b; cp .gitignore .git/kept; echo other > .gitignore");
  expect(await update({ action: "abort" })).toMatchObject({ detail: expect.stringContaining(".gitignore") });
  await work("mv .git/kept .gitignore; echo 6 >> mine");
  expect(await update({ action: "abort" })).toMatchObject({ outcome: "aborted" });
  expect(await work("git status -s; cat a secret; echo $(cat mine); git commit -qm Ours a")).toBe(
    " M a\n M mine\n?? b\nours\ns\n1 2 3 4 5 6",
  );

  expect(await update({ method: "rebase" })).toMatchObject({ outcome: "needs_agent", conflicts: ["a"] });
  expect(await update()).toMatchObject({ outcome: "conflicts" });
  await work("echo both > a");
  expect(await update({ action: "continue" })).toMatchObject({ outcome: "updated" });
  expect(await work("git status -s; git show HEAD:a HEAD^2:a; head -1 mine")).toBe(" M mine\n?? b\n?? secret\nboth\ntheirs\n0");
  expect((await changes()).items).toContainEqual(expect.objectContaining({ path: "mine", personal: "edited" }));
  await sh(folder, "echo public > key; git add -f key; git commit -qm Key");
  expect(await update()).toMatchObject({ outcome: "needs_agent", conflicts: ["key"] });
});
