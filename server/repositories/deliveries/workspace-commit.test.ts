import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { Git, OUTSIDE } from "../../sessions/git/git.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { Committer } from "./committer.ts";
import { HookOutput, runHook } from "./hook-output.ts";
import { sh } from "./testing/test-review.ts";
import { commitInWorkspace, type PlannedCommit } from "./workspace-commit.ts";

async function startCommit() {
  const workspace = await createRepository();
  const script = "git rev-parse HEAD HEAD^{tree}; echo 1 > a; export GIT_INDEX_FILE=.git/files; git add -A; git write-tree";
  const [head = "", headTree = "", tree = ""] = (await sh(workspace, script)).split("\n");
  const place = { sandbox: OUTSIDE, workspace, scratch: join(workspace, ".."), reports: ["Report"] } as never;
  const author = { name: "Grace", email: "grace@example.com" };
  const plan = { store: Git.outside(workspace), message: " Work \n\n", author, head, headTree, tree, index: tree };
  const commit = (fields: Partial<PlannedCommit> = {}) =>
    commitInWorkspace(place, { ...plan, isPartial: false, omitsWork: false, runsHooks: false, isOfUser: false, ...fields });
  return { workspace, head, headTree, commit };
}

test("a commit is rejected after a checkout and during a rebase, and completes a merge only with all work", async () => {
  const { workspace, head, headTree, commit } = await startCommit();
  await expect(commit({ head: null })).rejects.toMatchObject({ code: "CONFLICT" });
  for (const name of ["rebase-merge", "rebase-apply"]) {
    await mkdir(join(workspace, ".git", name));
    await expect(commit()).rejects.toThrow("A rebase is in progress");
    await rm(join(workspace, ".git", name), { recursive: true });
  }
  const other = await sh(workspace, `git commit-tree -m Other ${headTree} > .git/MERGE_HEAD; cat .git/MERGE_HEAD`);
  await expect(commit({ isPartial: true, omitsWork: true })).rejects.toThrow("A merge is in progress");
  await commit({ tree: headTree, isPartial: true });
  expect(await sh(workspace, "test ! -e .git/MERGE_HEAD; git log -1 --format='%P %an [%B]'; git status -s")).toBe(
    `${head} ${other} Grace [Work\n]\nA  a`,
  );
});

test("a rejected commit shows the last fifty lines of its hooks without colours, and a late one names the limit", async () => {
  const { workspace, commit } = await startCommit();
  await mkdir(join(workspace, ".git/hooks"), { recursive: true });
  const numbers = Array.from({ length: 60 }, (_, index) => `${index}`);
  const hook = `#!/bin/sh\nprintf '  \\033[1;31m%s\\033[0m\\n' ${numbers.join(" ")} ''\nexit 1\n`;
  await writeFile(join(workspace, ".git/hooks/pre-commit"), hook, { mode: 0o755 });
  const { data } = (await commit({ runsHooks: true }).catch((error: unknown) => error)) as GatewayError;
  expect(data.details?.map(({ message }) => message)).toEqual([...numbers.slice(-48), "Report", "must be true to continue without hooks"]);
  vi.spyOn(AbortSignal, "timeout").mockReturnValueOnce(AbortSignal.abort());
  await expect(commit()).rejects.toMatchObject({ code: "INVALID_STATE", message: "The commit and its hooks took longer than 5 minutes." });
});

test("a new HEAD counts as the commit unless another one was checked out, and hooks run for any agent in a sandbox", async () => {
  const { workspace, head, headTree } = await startCommit();
  const [filesPlaced, storeResponse] = [vi.fn(), vi.fn()];
  const commit = (code: "CONFLICT" | "INVALID_STATE", isolation?: object) => {
    const take = vi.fn().mockResolvedValueOnce({ head: null, tree: headTree, skipped: [] }).mockResolvedValue({ head });
    const checkpoints = { take, storeOf: async () => ({ git: Git.outside(workspace) }) };
    const committer = new Committer(
      {
        git: { rebuild: async () => {}, checkpoints, sandboxes: { useForHooks: () => Promise.reject(new GatewayError(code, "Failed.")) } },
        catalogues: { of: async () => ({ runsCommands: () => false }) },
        sandboxPolicy: { isolationOf: () => isolation },
      } as never,
      { beforeWork: async () => null } as never,
      { check: async () => undefined },
    );
    const session = { record: {}, workspace: { filesPlaced }, append: vi.fn(), log: { storeResponseToChange: storeResponse } };
    const call = { session, membership: {}, responseToStore: (response: object) => response };
    return committer.commit({ message: "Work", tree: headTree }, { name: "Ada", email: "ada" }, call as never, null);
  };
  const body = await commit("INVALID_STATE");
  expect([body, storeResponse.mock.calls, filesPlaced.mock.calls]).toEqual([
    { commit: head, tree: headTree },
    [[{ status: 200, body }]],
    [],
  ]);
  await expect(commit("CONFLICT", {})).rejects.toMatchObject({ code: "CONFLICT" });
  expect(filesPlaced.mock.calls).toEqual([[""]]);
});

test("a hook does not count as passed if git cannot look it up", async () => {
  const workspace = await createRepository();
  const run = () => runHook(Git.outside(workspace), ["pre-push"], new HookOutput());
  await run();
  await rm(join(workspace, ".git/HEAD"));
  await expect(run()).rejects.toThrow("The hook pre-push has failed.");
});
