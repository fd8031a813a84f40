import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import type { GatewayError } from "../../../core/request/gateway-error.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { CheckpointHistory } from "../../../sessions/changes/checkpoint-history.ts";
import { Git } from "../../../sessions/git/git.ts";
import { commitFiles, createRepository } from "../../../test/fixtures/git-repository.ts";
import { fingerprint } from "../clones/testing/test-clones.ts";
import { CommitDelivery } from "./commit-delivery.ts";
import { deliverApply } from "./deliver-apply.ts";
import { deliverBranch } from "./deliver-branch.ts";
import { deliverMerge } from "./deliver-merge.ts";
import { copyLfsContent } from "./lfs-objects.ts";
import { withStaging } from "./staging.ts";
import { sh } from "./testing/test-review.ts";

const LINES = "1\n2\n3\n4\n5\n6\n7\n8\n9\n";
/** Prints a commit of the working files, which stands for a checkpoint. */
const SNAPSHOT = "export GIT_INDEX_FILE=.git/snapshot; git read-tree HEAD; git add -A; git commit-tree -p HEAD -m Files $(git write-tree)";

/** Delivers from a plain clone, without a gateway. @param uncommitted script that gives the clone its first changes */
async function startWork(folder: string, uncommitted = "true") {
  const [workspace, scratch] = [join(folder, "../workspace"), join(folder, "../scratch")];
  const bases = [await sh(folder, `git clone -q . ../workspace; cd ../workspace; ${uncommitted}; ${SNAPSHOT}`)];
  const options = { folder, workspace, scratch, store: join(workspace, ".git"), author: { name: "Ada", email: "ada@example.com" } };
  const work = (script: string) => sh(workspace, script);
  /** Returns the commit that the folder has got. */
  const deliver = (how: "merge" | "apply") =>
    withStaging(options, async (staging) => {
      if (how === "merge") return (await deliverMerge(staging, "work", await work("git rev-parse HEAD"), null)).commit;
      const target = await work(SNAPSHOT);
      await deliverApply(staging, { bases, target });
      bases.unshift(target);
      return target;
    });
  /** Returns the files that a delivery is rejected for, after checking that it has changed nothing. */
  const rejected = async (how: "merge" | "apply") => {
    const before = await fingerprint(folder);
    const { code, data } = (await deliver(how).catch((error: unknown) => error)) as GatewayError;
    expect(await fingerprint(folder)).toEqual(before);
    return [code, ...(data.details ?? []).map(({ path, message }) => `${path} ${message}`)];
  };
  return { work, deliver, rejected, options };
}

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

test("apply leaves out the commits that the agent has merged from the folder, also after it has dropped them", async () => {
  const folder = await createRepository({ a: LINES, b: LINES });
  await sh(folder, "sed -i s/5/draft/ b");
  const { deliver, rejected, work } = await startWork(folder, "sed -i s/5/draft/ b");
  await sh(folder, "sed -i s/draft/five/ b; sed -i s/9/nine/ a; echo up > up; echo kept > kept; git add .; git commit -qm Up");
  await work(`git checkout -q b; git pull -q --ff-only ${folder} main; sed -i s/1/one/ a b`);
  await sh(folder, "sed -i s/nine/last/ a; git rm -q up; git commit -qam Later");
  await deliver("apply");
  expect(await sh(folder, "ls | xargs; xargs < a; xargs < b")).toBe("a b kept\none 2 3 4 5 6 7 8 last\none 2 3 4 five 6 7 8 9");

  await work("git reset -q --hard HEAD~; sed -i s/9/other/ a");
  expect(await rejected("apply")).toEqual(["CONFLICT", "/commit a"]);
  await work("git checkout -q a; echo new > new");
  await deliver("apply");
  expect(await sh(folder, "git status --porcelain")).toBe("?? new");
});

test("the folder is as before if a filter fails halfway, or the branch is locked", async () => {
  const folder = await createRepository({ a: LINES, "d/x": "x", file: "", "gone/x": "", z: "", ".gitattributes": "z filter=own\n" });
  await sh(
    folder,
    `ln -s a link; git add link; git commit -qm Link; mkdir ../outside; echo outside > ../outside/x; chmod 700 gone; chmod 600 a
    git config filter.own.clean cat; git config filter.own.smudge false; git config filter.own.required true`,
  );
  const { deliver, work } = await startWork(folder);
  await work(`sed -i s/1/one/ a; rm -r d file gone link; ln -s ../outside d; mkdir -p file new/deep; touch file/x new/deep/x link
    echo 2 > z; git add -A; git commit -qm Work`);
  const state = () =>
    sh(folder, "ls -ld a gone | cut -c-10; find . ../outside -name .git -prune -o -print | sort; cat a d/x; git status -sb");
  const expectRestored = async (how: "merge" | "apply", reason: string) => {
    const before = await state();
    await expect(deliver(how)).rejects.toThrow(new RegExp(`Nothing was changed.*${reason}`));
    expect(await state()).toBe(before);
  };
  await expectRestored("merge", "smudge filter own failed");
  await sh(folder, "echo uncommitted >> a");
  await expectRestored("apply", "smudge filter own failed");
  await sh(folder, "git checkout -q a; git config filter.own.smudge cat; touch .git/refs/heads/main.lock");
  await expectRestored("merge", "cannot lock ref");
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
    const merge = (given: string) => deliverMerge(staging, "work", given, null);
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
    expect(await merge(commit)).toEqual({ branch: "main", commit, isChanged: true });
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

test("the content of LFS files goes to the folder's storage, and is required only for files that are checked out", async () => {
  vi.stubEnv("GIT_CONFIG_NOSYSTEM", "1");
  vi.stubEnv("GIT_CONFIG_GLOBAL", "/dev/null");
  const hash = createHash("sha256").update("large").digest("hex");
  const path = `objects/${hash.slice(0, 2)}/${hash.slice(2, 4)}/${hash}`;
  const folder = await createRepository();
  const { options, work } = await startWork(folder);
  const [blob = "", commit = ""] = (
    await work(`printf 'version https://git-lfs.github.com/spec/v1\\noid sha256:${hash}\\nsize 5\\n' > a.bin
      git add a.bin; git commit -qm Large; git rev-parse HEAD:a.bin HEAD`)
  ).split("\n");
  await withStaging(options, async (staging) => {
    await copyLfsContent(staging, [blob], true);
    await sh(folder, "git config filter.lfs.clean cat; git config lfs.storage other");
    await expect(deliverMerge(staging, "work", commit, null)).rejects.toThrow(`LFS object ${hash.slice(0, 12)} is missing`);
    const bases = [await work("git rev-parse HEAD~")];
    await expect(deliverApply(staging, { bases, target: commit })).rejects.toThrow("is missing");
    await deliverBranch(staging, "without", commit, undefined);
    await sh(folder, "git branch -qD without");
    await work(`mkdir -p $(dirname .git/lfs/${path}); printf large > .git/lfs/${path}`);
    await deliverBranch(staging, "with", commit, undefined);
    await work("rm -r .git/lfs");
    await copyLfsContent(staging, [blob], true);
  });
  expect(await sh(folder, `cat .git/other/${path}`)).toBe("large");
});

test("apply changes no script that a filter of the folder runs", async () => {
  const folder = await createRepository();
  await sh(folder, "git config filter.own.clean ./strip.sh");
  const { rejected, work } = await startWork(folder);
  await work("touch strip.sh");
  expect(await rejected("apply")).toEqual(["CONFLICT", "/commit strip.sh"]);
});

test("apply knows the files of the last ten deliveries, needs the first checkpoint, and logs nothing for a deleted session", async () => {
  const folder = await createRepository({ a: "0\n" });
  const { options, work } = await startWork(folder);
  const script = "for n in 1 2 3 4 5 6 7 8 9 10 11 12; do echo $n > a; git commit -qam $n; done; git rev-list HEAD";
  const [commit = "", ...earlier] = (await work(script)).split("\n");
  const first = vi.spyOn(CheckpointHistory.prototype, "first").mockResolvedValue(earlier.pop() ?? null);
  const applied = vi.spyOn(CheckpointHistory.prototype, "delivered").mockResolvedValue(earlier.flatMap((id) => [id, id]));
  const layout = new Layout(join(folder, "../data"));
  await mkdir(layout.session("a"), { recursive: true });
  const store = { path: options.store, git: Git.outside(options.workspace), read: async () => ({}) };
  const queue = { run: vi.fn((_key: string, deliver: () => Promise<unknown>) => deliver()) };
  const commitDelivery = new CommitDelivery({ layout } as never, { storeOf: async () => store } as never, queue as never, {} as never);
  const [append, keepAnswer] = [vi.fn(), vi.fn()];
  const apply = async (content: string, deletion: object | null = null) => {
    await writeFile(join(folder, "a"), `${content}\n`);
    const call = {
      session: { record: { id: "a" }, deletion, append, log: { keepAnswer } },
      membership: {},
      keptAnswer: (kept: object) => kept,
    };
    return commitDelivery.deliver({ commit, how: "apply" }, { folder, author: options.author, conventions: null }, call as never);
  };
  await expect(apply("1")).rejects.toMatchObject({ code: "CONFLICT" });
  await apply("2");
  expect([keepAnswer.mock.calls, queue.run.mock.lastCall?.[0]]).toEqual([[[{ status: 200, body: { how: "apply" } }]], folder]);
  const missing = "1".repeat(40);
  applied.mockResolvedValue([missing]);
  expect(await apply("0", {})).toEqual({ how: "apply" });
  expect(append).toHaveBeenCalledOnce();
  applied.mockResolvedValue(earlier);
  first.mockResolvedValue(missing);
  await expect(apply("0")).rejects.toThrow("The first checkpoint of the session is missing.");
});
