import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { NoSandbox } from "../../agents/process/no-sandbox.ts";
import { type Checkpoint, decodeCheckpoint, EMPTY_TREE, encodeCheckpoint } from "./checkpoint.ts";
import { CheckpointStore } from "./checkpoint-store.ts";
import { restoreCheckpoint } from "./restore-checkpoint.ts";
import { takeCheckpoint } from "./take-checkpoint.ts";

const NAMES = { GIT_AUTHOR_NAME: "A", GIT_AUTHOR_EMAIL: "a@example.com", GIT_COMMITTER_NAME: "A", GIT_COMMITTER_EMAIL: "a@example.com" };
const FIRST = "git init -qb main; mkdir d; echo a > a; echo b > d/b; echo .env > .gitignore; git add -A; git commit -qm first";
const STATE = `git status --porcelain=v2 --branch -uall; git ls-files -s
  find . -name .git -prune -o -type l -printf '%p -> %l\\n' -o -type f -printf '%p %m ' -exec cksum {} ';' | sort`;

async function repository(script: string) {
  const root = mkdtempSync(join(tmpdir(), "checkpoints-"));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const workspace = join(root, "workspace");
  mkdirSync(workspace);
  const env = { PATH: process.env["PATH"], HOME: root, ...NAMES };
  const sh = (command: string) => execFileSync("sh", ["-ec", command], { cwd: workspace, env, encoding: "latin1", stdio: "pipe" });
  sh(script);
  const store = await CheckpointStore.open(join(root, "store"), null);
  const common = () => ({
    place: { sandbox: new NoSandbox(), workspace, scratch: mkdtempSync(join(root, "scratch-")), mirror: null, isIsolated: false },
    store,
    signal: new AbortController().signal,
  });
  return {
    root,
    sh,
    store,
    take: (previous: Checkpoint | null = null) => takeCheckpoint({ ...common(), previous, refreshesIndex: false, onRead() {} }),
    restore: (checkpoint: Checkpoint) => restoreCheckpoint({ ...common(), checkpoint, isInPlace: false }),
  };
}

const CHANGES = [
  ["a commit on another branch", "git checkout -qb other; echo x > x; git add -A; git commit -qm x"],
  ["files that become folders and links", "rm -r a d; mkdir a; echo x > a/x; ln -s a d; chmod -x run"],
  ["new rules that hide new files", "mkdir n; echo hidden > n/.gitignore; echo x > n/hidden; echo y >> .gitignore; echo y > y"],
  ["an ignored file that is committed", "git add -f .env; echo > .gitignore; git commit -qam secret"],
  ["a conflict", "git commit -qam one; git checkout -qb b HEAD~; echo c > a; git commit -qam two; git merge main || true"],
  ["a damaged repository", "for f in .git/index .git/config .git/HEAD; do echo junk > $f; done; touch .git/index.lock"],
  ["overwritten objects", "chmod -R u+w .git; for f in $(find .git/objects -type f ! -path '*/info/*'); do echo junk > $f; done"],
  ["a removed repository", "rm -rf .git"],
];

test("a restore undoes each change of files, index, HEAD and repository", async () => {
  const { sh, take, restore, store } = await repository(`${FIRST}; echo staged > a; git add a; echo working > a; rm d/b; echo secret > .env
    echo x > run; chmod +x run; ln -s missing link; echo x > "$(printf -- '-\\377 :(x)\\n*')"; echo i > intended; git add -N intended`);
  const before = sh(STATE);
  const checkpoint = await take();
  expect(sh(STATE)).toBe(before);
  expect(await store.read(checkpoint.id)).toEqual(checkpoint);
  for (const [name, change] of CHANGES) {
    sh(`mkdir -p d; ${change}`);
    await restore(checkpoint);
    expect(sh(`${STATE}; ls .git | grep MERGE_HEAD || true`), name).toBe(before);
    expect((await take(checkpoint)).id, name).toBe(checkpoint.id);
  }
});

test.for([
  ["a branch without commits", "git init -qb main; echo x > x"],
  ["a detached HEAD", `${FIRST}; git checkout -q --detach`],
  [
    "a folder in the place of a file with a conflict",
    `${FIRST}; echo 1 > a; git commit -qam one; git branch other; echo 2 > a; git commit -qa --amend -m two
     git merge other || true; rm a; mkdir a; echo inner > a/inner`,
  ],
  ["a split index", `${FIRST}; git update-index --split-index; echo x > x; git add x`],
])("a checkpoint holds %s", async ([, script = ""]) => {
  const { sh, take, restore } = await repository(script);
  const before = sh(STATE);
  const checkpoint = await take();
  sh("git add -A; git checkout -qB main; echo y > y; git add -A; git commit -qm later");
  await restore(checkpoint);
  expect(sh(STATE)).toBe(before);
});

test.for([
  ["with conflicts", "true"],
  ["that is resolved", "git add -A"],
])("a checkpoint holds a merge %s, also for a new repository", async ([, resolve]) => {
  const { sh, take, restore, store } = await repository(`${FIRST}; git checkout -qb other; echo 1 > a; echo 1 > d/b; echo n > new
    git add -A; git commit -qm other; git tag -am tag v1; git checkout -q main; echo 2 > a; rm d/b; git commit -qam main
    git merge v1 || ${resolve}`);
  const [before, parents] = [sh(STATE), sh("git rev-parse main other")];
  const checkpoint = await take();
  expect(await store.read(checkpoint.id)).toEqual(checkpoint);
  sh("git merge --abort; rm -rf .git");
  await restore(checkpoint);
  expect(sh(STATE)).toBe(before);
  expect((await take(checkpoint)).id).toBe(checkpoint.id);
  expect(sh("git commit -qa --no-edit; git rev-parse HEAD^@")).toBe(parents);
});

test("what a killed git has left in the store fails no checkpoint, and is removed", async () => {
  const { sh, take, store } = await repository(FIRST);
  const { id } = await take();
  sh(`cd ../store; mv refs/checkpoints/${id} refs/checkpoints/${id}.lock; touch objects/pack/tmp_pack_a
    mkdir objects/lfs; touch objects/lfs/${"0".repeat(64)}-tmp`);
  expect(await store.read((await take()).id)).not.toBeNull();
  await store.compact(new AbortController().signal);
  expect(sh("ls -R ../store/objects")).not.toContain("tmp");
});

test.for(["a\0b", "../../x", "/x", "", "x".repeat(300)])("a checkpoint from an archive cannot have the branch %j", (branch) => {
  const { objects } = encodeCheckpoint({ tree: EMPTY_TREE, index: EMPTY_TREE, head: null, branch, skipped: [], intended: [] });
  for (const { id, bytes } of objects) expect(decodeCheckpoint(id, bytes.subarray(bytes.indexOf(0) + 1).toString())).toBeNull();
});

test("nested repositories and huge files are skipped and kept, and no program of a repository runs", async () => {
  const plant = `git config filter.x.clean 'touch ~/ran; cat'; git config core.fsmonitor 'touch ~/ran'; echo '* filter=x' > .gitattributes
    for hook in reference-transaction post-index-change; do printf '#!/bin/sh\\ntouch ~/ran' > .git/hooks/$hook; chmod +x .git/hooks/$hook; done`;
  const { root, sh, take, restore } = await repository(`${FIRST}; git init -q empty; truncate -s 101M huge; mkdir sub; (cd sub; ${FIRST})
    git add sub; touch .gitmodules; (cd sub; ${plant}; echo changed > a); ${plant}; echo changed > a`);
  const checkpoint = await take();
  expect(checkpoint.skipped).toEqual([
    { path: "empty", reason: "repository" },
    { path: "huge", reason: "size" },
    { path: "sub", reason: "submodule" },
  ]);
  sh("echo small > huge; echo again > a");
  await restore(checkpoint);
  expect(sh("cat huge a; ls -A empty")).toBe("small\nchanged\n.git\n");
  expect(existsSync(join(root, "ran"))).toBe(false);
});

test("a repository that lacks an object, or borrows from another one, gets no checkpoint", async () => {
  const { sh, take, store } = await repository(FIRST);
  sh("rm -f .git/objects/$(git rev-parse :a | sed 's|..|&/|')");
  await expect(take()).rejects.toThrow("The repository is incomplete.");
  sh("echo ../../../other > .git/objects/info/alternates");
  await expect(take()).rejects.toThrow("borrows objects");
  expect(await store.git.text(["for-each-ref"])).toBe("");
});

test("a damaged repository is set aside with its branches, and is put back if a new one does not help", async () => {
  const { sh, take, restore } = await repository(`${FIRST}; git branch other`);
  const checkpoint = await take();
  sh("echo [ > .git/config");
  const before = sh("ls .git; cat .git/config .git/refs/heads/other");
  await expect(restore({ ...checkpoint, branch: "no name" })).rejects.toThrow("no name");
  expect(sh("ls .git; cat .git/config .git/refs/heads/other")).toBe(before);
  expect(sh(`cat ${await restore(checkpoint)}/refs/heads/other`)).toBe(sh("git rev-parse HEAD"));
});

test("a submodule is reported while it has uncommitted changes, also in its own submodules", async () => {
  const { sh, take } = await repository(`${FIRST}; mkdir 'é s'; cd 'é s'; ${FIRST}; mkdir in; (cd in; ${FIRST})
    git submodule -q add ./in; git commit -qm in; cd ..; git submodule -q add './é s'; git submodule -q absorbgitdirs`);
  for (const [change, isReported] of [
    ["touch a .env", false],
    ["echo x > new", true],
    ["git add new", true],
    ["git commit -qm new", false],
    ["echo x >> in/a", true],
  ] as const) {
    sh(`cd 'é s'; ${change}`);
    expect((await take()).skipped, change).toEqual(isReported ? [{ path: "é s", reason: "submodule" }] : []);
  }
});

test("the folder of a deleted session is not created again", async () => {
  const { root } = await repository("true");
  await expect(CheckpointStore.open(join(root, "deleted/store"), null)).rejects.toThrow("ENOENT");
});

test("a damaged repository is not replaced if the store cannot supply the checkpoint", async () => {
  const { sh, take, restore } = await repository(`${FIRST}; git branch other`);
  const checkpoint = await take();
  // Only the commits stay in the store.
  sh(`cd ../store; git rev-list --all | git pack-objects -q ../kept; rm -f objects/pack/*; mv ../kept-* objects/pack
    cd ../workspace; echo junk > .git/index`);
  await expect(restore(checkpoint)).rejects.toThrow("The checkpoint is incomplete.");
  expect(sh("git branch --list other")).toContain("other");
});
