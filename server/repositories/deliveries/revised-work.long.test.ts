import { join } from "node:path";
import { expect, test } from "vitest";
import type { BranchUpdateReceipt, CommitReceipt } from "../../../generated/gateway/types.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { sh, startReview } from "./testing/test-review.ts";

test("a commit takes only changed paths, has the subject that a hook gives it, and fails if a hook undoes it", async () => {
  const { session, call, changes, work } = await startReview(await createRepository());
  const hook = (name: string, script: string) =>
    `mkdir -p .git/hooks; echo '#!/bin/sh\n${script}' > .git/hooks/${name}; chmod +x .git/hooks/${name}`;
  await work(`echo 1 > a; echo 2 > b; ${hook("commit-msg", "echo Reworded > $1")}`);
  const { to: tree } = await changes("scope=uncommitted");
  const commit = (paths: string[]) => call<CommitReceipt>("POST", "/commits", { message: "Work", tree, paths });
  expect(await commit(["a", "README.md"])).toMatchObject({ code: "INVALID_MESSAGE", details: [{ path: "/body/paths/1" }] });
  const receipt = await commit(["a", "./a"]);
  expect(await work("git status -s")).toBe("?? b");
  const created = { type: "commit.created", commit: receipt.commit, subject: "Reworded", userId: session.createdBy };
  expect(await call("GET", "/events")).toHaveProperty("items", expect.arrayContaining([expect.objectContaining(created)]));
  await work(hook("post-commit", "git update-ref HEAD HEAD~"));
  expect(await commit(["b"])).toMatchObject({ code: "INVALID_STATE", detail: "A hook has undone the commit." });
});

test("a push after a rebase replaces the session's old commits, but not a colleague's", async () => {
  const folder = await createRepository({ a: "1\n" });
  const server = join(await temporaryFolder(), "server");
  await sh(folder, `git clone -q --bare . '${server}'; git remote add origin '${server}'; git config pull.rebase true`);
  const { call, work } = await startReview(folder);
  const head = await work("echo b > b; git add b; git commit -qm B; git rev-parse HEAD");
  const { branch } = await call<{ branch: string }>("POST", "/push", { commit: head });
  const addTo = (name: string, file: string) => `git checkout -q ${name}; echo > ${file}; git add ${file}; git commit -qm ${file}`;
  await sh(server, `git clone -q . ../other; cd ../other; ${addTo("main", "base")}; ${addTo(branch, "suggestion")}; git push -q --all`);
  const rebased = await call<BranchUpdateReceipt>("POST", "/branch/updates", {});
  expect(await call("GET", "/branch")).toMatchObject({
    base: { remote: "origin", ahead: 1, behind: 0 },
    pushed: { behind: 1 },
    isPushed: false,
  });
  expect(await call("POST", "/push", { commit: rebased.head })).toMatchObject({ code: "CONFLICT" });
  const { head: commit } = await call<BranchUpdateReceipt>("POST", "/branch/updates", { from: "pushed" });
  expect(await call("POST", "/push", { commit })).toEqual({ commit, branch });
  expect(await sh(server, `git log -3 --format=%s ${branch}`)).toBe("suggestion\nB\nbase");
});
