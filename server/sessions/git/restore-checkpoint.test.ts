import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { EMPTY_TREE } from "./checkpoint.ts";
import { Git } from "./git.ts";
import { FIRST, repository } from "./testing/test-repository.ts";

test("a file that changes within the second of the index is noticed, and so is one that is only touched", async () => {
  const { read, store } = await repository(`${FIRST}; cp -p a ../a; echo x > a; touch -r ../a a; touch -t 200101010000 d/b`);
  const { checkpoint, paths } = await read({});
  expect([await store.git.text(["show", `${checkpoint.tree}:a`]), paths.touched]).toEqual(["x", expect.arrayContaining(["a", "d/b"])]);
});

test("edits that the index hides are in no checkpoint, and outlast a restore with their marks", async () => {
  const { sh, read, take, restore } = await repository(FIRST);
  const clean = await take();
  sh("git update-index --assume-unchanged a .gitignore; git update-index --skip-worktree d/b; echo x > a; echo y > d/b; rm .gitignore");
  expect(await read({})).toMatchObject({ checkpoint: clean, paths: { ignored: [".gitignore", "a", "d/b"] } });
  await restore(clean);
  expect(sh("cat .gitignore a d/b; git status --short")).toBe(".env\nx\ny\n");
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

test("edits are stored with one command on each side, and completely even if the store has lost what they build on", async () => {
  const { sh, read, store } = await repository(FIRST);
  const first = await read({});
  const place = { scratch: first.copy.scratch };
  const commands = vi.spyOn(Git.prototype, "read");
  onTestFinished(() => commands.mockRestore());
  sh("echo 2 > a");
  const second = await read({ earlier: first }, place);
  const names = commands.mock.calls.map(([args]) => args.find((arg) => /^[a-z][a-z-]+$/.test(arg)));
  expect(names.slice(names.lastIndexOf("write-tree") + 1)).toEqual(["pack-objects", "index-pack"]);
  // The commit, the root and the file.
  expect(sh("git show-index < $(ls -S ../store/objects/pack/*.idx | tail -1) | wc -l").trim()).toBe("3");
  sh("echo 3 > a; rm -f ../store/objects/pack/* ../store/refs/checkpoints/*");
  const { checkpoint } = await read({ earlier: second }, place);
  expect(await store.read(checkpoint.id)).toEqual(checkpoint);
  sh("git -C ../store fsck --strict");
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

test("a damaged repository is not replaced if the store cannot supply the checkpoint", async () => {
  const { sh, take, restore } = await repository(`${FIRST}; git branch other`);
  const checkpoint = await take();
  // Only the commits stay in the store.
  sh(`cd ../store; git rev-list --all | git pack-objects -q ../kept; rm -f objects/pack/*; mv ../kept-* objects/pack
    cd ../workspace; echo junk > .git/index`);
  await expect(restore(checkpoint)).rejects.toThrow("The checkpoint is incomplete.");
  expect(sh("git branch --list other")).toContain("other");
});

test("a restore keeps the files and folders that it is asked to, and ignored ones", async () => {
  const { sh, take, restore } = await repository(`${FIRST}; echo local > .git/info/exclude; touch local global`);
  const place = { ignoreRules: "global\n" };
  const checkpoint = await take(null, place);
  expect(checkpoint.tree).toBe(checkpoint.index);
  sh("mkdir -p k/in k2; touch k/in/x k2/x é other .env; echo mine > a");
  await restore(checkpoint, { kept: ["k", "é", "a"] }, place);
  expect(sh("cat a; rm é; LC_ALL=C ls -A; ls k/in")).toBe("mine\n.env\n.git\n.gitignore\na\nd\nglobal\nk\nlocal\nx\n");
});

test("the repository of a user keeps its locks, its index and its lender, and is never replaced", async () => {
  const { sh, take, restore } = await repository(FIRST);
  const checkpoint = await take();
  const inPlace = () => restore(checkpoint, { isInPlace: true });
  sh("echo new > a; touch .git/index.lock .git/objects/info/alternates");
  await expect(inPlace()).rejects.toThrow("lock file index.lock");
  sh("rm .git/index.lock; mv .git/index ..; echo junk > .git/index");
  await expect(inPlace()).rejects.toThrow("Git has failed");
  expect(sh("cat a .git/index; mv ../index .git")).toBe("new\njunk\n");
  expect(await inPlace()).toBeNull();
  expect(sh("cat a .git/objects/info/alternates")).toBe("a\n");
  expect((await take()).id).toBe(checkpoint.id);
});

test("a restore that fails after it has written files leaves HEAD and the index as they were", async () => {
  const { sh, take, restore } = await repository(`${FIRST}; echo u > untracked`);
  const checkpoint = await take();
  sh("echo new > a; git commit -qam second; echo s > d/b; git add d/b; touch .git/refs/heads/main.lock");
  await expect(restore(checkpoint, { isInPlace: true })).rejects.toThrow("lock file main.lock");
  expect(sh("cat a; git log -1 --format=%s; git diff --cached --name-status")).toBe("a\nsecond\nM\td/b\n");
});

test("a store takes commits with harmless flaws, but no incomplete pack, and loses nothing when it combines 64 packs", async () => {
  const { sh, take, store } = await repository(FIRST);
  const { signal } = new AbortController();
  const commitWith = (tree: string) =>
    sh(
      `printf 'tree ${tree}\\nauthor A <a> 1 +00000\\ncommitter A <a> 1 +0000\\n\\nOld\\n' | git hash-object -w --literally -t commit --stdin`,
    ).trim();
  async function* packOf(id: string) {
    yield Buffer.from(sh(`echo ${id} | git pack-objects -q --stdout`), "latin1");
  }
  const checkpoint = await take();
  const flawed = commitWith(checkpoint.tree);
  await store.receive(packOf(flawed), []);
  await expect(store.receive(packOf(commitWith("1".repeat(40))), [])).rejects.toThrow("cannot be stored");
  await expect(store.receive(packOf(flawed), ["1".repeat(40)])).rejects.toThrow("nonexistent object");
  const loose = () => sh("ls ../store/refs/checkpoints || true");
  sh("cd ../store; for n in $(seq 61); do : > objects/pack/$n.pack; done; touch packed-refs.lock");
  await store.compact(signal);
  expect(loose()).toBe(`${checkpoint.id}\n`);
  sh("touch ../store/objects/pack/62.pack");
  await store.compact(signal);
  expect([loose(), sh("ls ../store/objects/pack | grep -c idx")]).toEqual(["", "1\n"]);
  expect([await store.read(checkpoint.id), await store.git.text(["cat-file", "-t", flawed])]).toEqual([checkpoint, "commit"]);

  const names = Array.from({ length: LIMITS.changedPathsBytes / 128 + 1 }, (_, index) => String(index).padStart(127, "0"));
  const input = names.map((name) => `100644 blob ${"1".repeat(40)}\t${name}\n`).join("");
  const tree = await store.git.text(["mktree", "--missing"], { input });
  expect(await store.changedPaths(EMPTY_TREE, tree, signal)).toEqual(names.slice(0, -1));
});

test.for(["", "git add -A", "git checkout -q --detach"])(
  "an empty folder gets the whole state of a checkpoint after `%s`",
  async (last) => {
    const edits = "git checkout -qb work; echo staged > a; git add a; echo edited > a; rm d/b; echo new > run; chmod +x run; ln -s a link";
    const { sh, take, restore } = await repository(`${FIRST}; ${edits}; ${last}${last && ";"} true`);
    const state =
      "git status --short --branch; git rev-parse HEAD; git diff; git diff --cached; cat run; readlink link; find . -name run -perm -100";
    const [checkpoint, before] = [await take(), sh(state)];
    sh("find . -mindepth 1 -delete");
    await restore(checkpoint);
    expect([sh(state), (await take()).id]).toEqual([before, checkpoint.id]);
  },
);

test("an index that is written again is read again only if its content differs", async () => {
  const { root, sh, read } = await repository(FIRST);
  const place = { scratch: join(root, "scratch") };
  sh("mkdir ../scratch");
  const first = await read({}, place);
  sh("cp .git/index ../index; mv ../index .git/index; echo x > a");
  const run = vi.spyOn(Git.prototype, "bytes");
  onTestFinished(() => run.mockRestore());
  const second = await read({ earlier: first }, place);
  expect(run.mock.calls.map(([args]) => args[0])).not.toContain("ls-files");
  expect([second.checkpoint.index, second.checkpoint.tree === first.checkpoint.tree]).toEqual([first.checkpoint.index, false]);
  sh("git add a");
  expect((await read({ earlier: second }, place)).checkpoint.index).toBe(second.checkpoint.tree);
});
