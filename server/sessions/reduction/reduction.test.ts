import { expect, test } from "vitest";
import { fakeDiskSpace } from "../../test/fixtures/disk-space.ts";
import { Git } from "../git/git.ts";
import { ReducedWorkspaces } from "../git/reduced-workspaces.ts";
import { listTree, planRemoval } from "../git/working-files.ts";
import { checkpointed } from "./testing/checkpointed.ts";
import { killedAt } from "./testing/interruptions.ts";
import { FILES } from "./testing/test-workspace.ts";

test("nothing is lost if the gateway is killed at any step, or if the files are needed meanwhile", async () => {
  const { layout, sh, reduce, restore } = await checkpointed("chmod 700 d; echo edit > a");
  const before = sh(FILES);
  let step = 0;
  for (let isKilled = true; isKilled; step++) {
    isKilled = await killedAt(step, () => reduce().then(() => restore()));
    await restore();
    expect(sh(FILES), `step ${step}`).toBe(before);
  }
  expect(step).toBeGreaterThan(10);
  const workspaces = new ReducedWorkspaces(layout);
  expect([...(await Promise.all([reduce(workspaces), restore(workspaces)])), sh(FILES)]).toEqual([false, undefined, before]);

  await reduce();
  sh("echo editor > a");
  await restore();
  expect(sh("cat a d/b")).toBe("editor\nd/b\n");
});

test("a reduction removes only files that the checkpoint has with the same bytes", async () => {
  const { sh, reduce, restore } = await checkpointed("echo secret > d/a.env; git init -q sub; echo nested > sub/a");
  sh("echo b > a; echo later > d/later");
  const before = sh(FILES);
  await reduce();
  expect(sh("find . -name .git -prune -o -type f -print | sort | xargs")).toBe("./.gitignore ./a ./d/a.env ./d/later ./sub/a\n");
  expect(await reduce()).toBe(false);
  await restore();
  expect(sh(FILES)).toBe(before);
});

test.for([true, false])("a file that is edited before or after its comparison stays, with direct calls: %s", async (mayBlock) => {
  const { layout, sh } = await checkpointed("echo other > plain");
  const tree = await listTree(Git.outside(layout.workspace("a")), "HEAD");
  const { remove } = await planRemoval(layout.workspace("a"), tree, new AbortController().signal, mayBlock);
  sh("echo edited > a");
  await remove();
  expect(sh("ls; cat a")).toBe("a\nplain\nedited\n");
});

test("files that would fill the disk are not restored", async () => {
  const { sh, reduce, restore } = await checkpointed("");
  await reduce();
  const setFreeGiB = fakeDiskSpace();
  setFreeGiB(4096 / 2 ** 30);
  const failure = await restore().catch((error) => error.failure);
  setFreeGiB(50);
  expect([failure, sh("ls")]).toEqual(["full", ""]);
  await restore();
  expect(sh("cat a")).toBe("a\n");
});
