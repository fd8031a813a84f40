import { existsSync } from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { GitError } from "../../sessions/git/git.ts";
import { commitFiles, createRepository } from "../../test/fixtures/git-repository.ts";
import { deliverBranch } from "./deliver-branch.ts";
import { deliverMerge } from "./deliver-merge.ts";
import { withStaging } from "./staging.ts";
import { LINES, startWork } from "./testing/test-delivery.ts";
import { sh } from "./testing/test-review.ts";

test("a merge loses nothing of the folder, and runs no program that the session has chosen", async () => {
  const folder = await createRepository({ a: LINES, b: "1\n", ".gitignore": ".env\n", ".gitattributes": "a merge=own diff=own\n" });
  const mark = join(folder, "../ran");
  await sh(
    folder,
    `echo secret > .env; git config core.hooksPath hooks; git config core.autocrlf true; git config branch.main.mergeOptions --squash
    for key in filter.own.smudge filter.own.clean merge.own.driver diff.own.textconv; do git config $key 'touch ${mark}; cat'; done
    git config filter.other.clean 'sh "./tools/strip.sh" %f'`,
  );
  const { deliver, rejected, work } = await startWork(folder);
  await work(`sed -i s/1/one/ a; echo 2 > b; echo agent > .env; mkdir hooks tools; touch tools/strip.sh; echo 'b filter=own' >> .gitattributes
    for name in post-merge reference-transaction post-index-change; do printf '#!/bin/sh\\ntouch ${mark}\\n' > hooks/$name; done
    chmod +x hooks/*; git add -f .; git commit -qm Work`);
  expect(await rejected("merge")).toEqual(["CONFLICT", "/commit .gitattributes", "/commit tools/strip.sh"]);
  expect(await rejected("apply")).toEqual(["CONFLICT", "/how .env"]);
  await work("git checkout -q origin/main .gitattributes; git rm -qr tools; git commit -qm Attributes");
  await sh(folder, "echo mine > b");
  expect(await rejected("merge")).toEqual(["CONFLICT", "/how .env", "/how b"]);
  await commitFiles(folder, { a: LINES.replace("9", "nine") });
  expect(await rejected("merge")).toEqual(["CONFLICT", "/commit b"]);

  await work("git rm -q .env; git checkout -q origin/main b; git commit -qm Less");
  await sh(folder, "git checkout -q --detach");
  expect(await rejected("merge")).toEqual(["INVALID_STATE"]);
  await sh(folder, "git checkout -q main");
  const commit = await deliver("merge");
  expect(existsSync(mark)).toBe(false);
  expect(await sh(folder, "git log -1 --format='%an: %s'; git log -1 --format=%s HEAD^; git log -1 --format=%s HEAD^2")).toBe(
    "Ada: Merge branch 'work' into main\nChange\nLess",
  );
  expect(await sh(folder, "git status --porcelain; git rev-parse main; cat .env; sed -n '1p;9p' a")).toBe(`${commit}\nsecret\none\r\nnine`);
});

test("apply merges modes and lines, keeps what the user did after a delivery, and rejects what cannot be merged", async () => {
  const files = ["ours", "theirs", "both", "same", "deleted", "edited", "link", "lines", "undone"];
  const folder = await createRepository(Object.fromEntries(files.map((name) => [name, LINES])));
  const { deliver, rejected, work } = await startWork(folder);
  await work(`sed -i s/1/one/ ours same edited lines undone; chmod +x theirs same; rm deleted link; ln -s ours link; echo new > added
    sed -i s/1/one/ both; git init -q sub; git -C sub commit -q --allow-empty -m Sub`);
  expect(await rejected("apply")).toEqual(["CONFLICT", "/commit sub"]);
  await work("rm -rf sub");
  await sh(folder, "sed -i s/9/nine/ deleted link; rm edited; sed -i s/1/mine/ lines; echo mine > added");
  expect(await rejected("apply")).toEqual(["CONFLICT", ...["added", "deleted", "edited", "lines", "link"].map((path) => `/how ${path}`)]);

  await sh(folder, "git checkout -q .; rm added; chmod +x ours; sed -i s/9/nine/ theirs both; sed -i s/1/one/ same");
  await deliver("apply");
  const state = "for name in ours theirs both same undone; do test ! -x $name || printf 'x '; sed -n '1p;5p;9p' $name | xargs; done";
  expect(await sh(folder, `test -L link; ${state}`)).toBe("x one 5 9\nx 1 5 nine\none 5 nine\nx one 5 9\none 5 9");
  await sh(folder, "git checkout -q undone; sed -i s/9/nine/ undone; echo mine > deleted");
  await work("sed -i s/5/five/ undone; git checkout -q ours");
  await deliver("apply");
  expect(await sh(folder, `cat deleted; ${state}`)).toBe("mine\nx 1 5 9\nx 1 5 nine\none 5 nine\nx one 5 9\none five nine");
});

test("a merge waits for unfinished operations, needs a common commit, and does nothing if the folder has the work", async () => {
  const folder = await createRepository({ a: "1\n", b: "1\n" });
  const { options, work } = await startWork(folder);
  const [first = "", commit = "", unrelated = ""] = (
    await work("echo 2 > a; git commit -qam Work; git rev-parse HEAD~ HEAD; git commit-tree -m Alone HEAD^{tree}")
  ).split("\n");
  await sh(folder, "echo mine > b; git config merge.autoStash true");
  await withStaging(options, async (staging) => {
    const merge = (given: string, expectedBase?: string) => deliverMerge(staging, "work", given, null, { expectedBase });
    const operations = {
      MERGE_HEAD: "merge",
      CHERRY_PICK_HEAD: "cherry-pick",
      REVERT_HEAD: "revert",
      "rebase-merge": "rebase",
      "rebase-apply": "rebase",
    };
    for (const [entry, name] of Object.entries(operations)) {
      await writeFile(join(folder, ".git", entry), "");
      await expect(merge(commit)).rejects.toThrow(`A ${name} is in progress`);
      await rm(join(folder, ".git", entry));
    }
    await expect(merge(unrelated)).rejects.toThrow("no commit in common with main");
    await expect(merge(commit, unrelated)).rejects.toMatchObject({ code: "CONFLICT", data: { details: [{ path: "/expectedBase" }] } });
    expect(await merge(commit, first)).toEqual({ branch: "main", commit, isChanged: true });
    expect(await merge(first)).toEqual({ branch: "main", commit, isChanged: false });
  });
  expect(await sh(folder, "git status -s; git reflog -1 --format=%gs")).toBe(" M b\nmerge work: Fast-forward");
  expect(existsSync(options.scratch)).toBe(false);
});

test("a branch of a shallow worktree moves forward, but not back or while it is being rebased", async () => {
  const main = join(await createRepository(), "../shallow");
  await commitFiles(join(main, "../project"), { a: "1\n" });
  await sh(join(main, ".."), 'git clone -q --depth=1 "file://$PWD/project" shallow; git -C shallow worktree add -qb work-too ../linked');
  const folder = join(main, "../linked");
  const { options, work } = await startWork(folder);
  const [first = "", second = ""] = (await work("git commit -q --allow-empty -m Work; git rev-parse HEAD~ HEAD")).split("\n");
  await mkdir(join(options.scratch, "left"), { recursive: true });
  await withStaging(options, async (staging) => {
    const set = (commit: string, replaces?: string) => deliverBranch(staging, "work", commit, replaces);
    expect(await set(first)).toBe(true);
    for (const rebase of [".git/rebase-apply", ".git/worktrees/linked/rebase-merge"].map((path) => join(main, path))) {
      await mkdir(rebase);
      await writeFile(join(rebase, "head-name"), "refs/heads/work\n");
      await expect(set(second)).rejects.toThrow("is checked out");
      await writeFile(join(rebase, "head-name"), "refs/heads/work-too\n");
    }
    await expect(deliverMerge(staging, "work", second, null)).rejects.toThrow("A rebase is in progress");
    expect(await set(second)).toBe(true);
    await expect(set(first, first)).rejects.toThrow("would be lost");
  });
  expect(await sh(main, "git log --format=%s work")).toBe("Work\nChange");
});

test("a merge is not reported for a branch that was left during its hooks, nor undone if git is killed after it", async () => {
  const folder = await createRepository({ a: "1\n" });
  const { options, work } = await startWork(folder);
  const commit = await work("echo 2 > a; git commit -qam Work; git rev-parse HEAD");
  const head = await commitFiles(folder, { b: "1\n" });
  await withStaging(options, async (staging) => {
    for (const script of ["git switch -qc other", "git reset -q --hard HEAD~"]) {
      const hooks = { checkMerge: () => sh(folder, script).then(() => "Merge\n"), signMerge: async () => undefined };
      await expect(deliverMerge(staging, "work", commit, stub(hooks))).rejects.toThrow("Nothing was changed");
      expect(await sh(folder, `cat a; git switch -q main; git reset -q --hard ${head}`)).toBe("1");
    }
    const run = staging.git.run.bind(staging.git);
    vi.spyOn(staging.git, "run").mockImplementation(async (args, call) => {
      const exit = await run(args, call);
      return args[0] === "merge" ? Promise.reject(new GitError("Killed.")) : exit;
    });
    expect((await deliverMerge(staging, "work", commit, null)).commit).toBe(await sh(folder, "git rev-parse main"));
  });
  expect(await sh(folder, "git status -s; cat a")).toBe("2");
});
