import { join } from "node:path";
import { expect, test } from "vitest";
import { commitFiles, createRepository, git } from "../../test/fixtures/git-repository.ts";
import { Git } from "../git/git.ts";
import { BranchBases } from "./branch-bases.ts";

test("a review waits for a slow fetch exactly if the session has commits that the mirror's base lacks", async () => {
  const folder = await createRepository();
  const mirror = join(folder, "../mirror");
  await git(folder, "clone", "-q", "--bare", ".", mirror);
  const [old, advanced] = [await git(folder, "rev-parse", "HEAD"), await commitFiles(folder, { colleague: "" })];
  let refresh = (): Promise<unknown> => new Promise(() => undefined);
  const bases = new BranchBases({ layout: { mirror: () => mirror }, remotes: { refresh: () => refresh() }, shortWaitMs: 0 } as never);
  const find = (head: string) =>
    bases.fetchAndFind(
      "acme",
      { record: { source: { ref: "main" } } } as never,
      { store: { git: Git.outside(folder) }, checkpoint: { head } } as never,
    );

  expect(await find(old)).toMatchObject({ commit: old, warning: expect.stringContaining("still being fetched") });
  refresh = () => git(mirror, "fetch", "-q", folder, "main:main");
  expect(await find(advanced)).toEqual({ commit: advanced, tip: advanced });
});
