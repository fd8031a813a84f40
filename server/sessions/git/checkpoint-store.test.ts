import { existsSync, fstatSync, readFileSync, statSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { devNull } from "node:os";
import { dirname, join } from "node:path";
import { Readable } from "node:stream";
import { expect, test, vi } from "vitest";
import { GitError } from "./git.ts";
import { FIRST, repository } from "./testing/test-repository.ts";

/** Returns an empty store, a commit, and a function that gives it a pack with the objects of a revision, for that commit. */
async function start() {
  const { sh, store } = await repository(FIRST);
  const id = sh("git rev-parse HEAD").trim();
  const receive = (revision: string) => {
    const pack = Buffer.from(sh(`git rev-parse '${revision}' | git pack-objects --revs --stdout`), "latin1");
    return store.receive(Readable.from([pack]), [id]);
  };
  return { id, receive, ref: join(store.path, "refs/checkpoints", id) };
}

test("the ref of a checkpoint is synced before it gets its name and its folder afterwards, so that a power cut loses neither", async () => {
  const { id, receive, ref } = await start();
  await using handle = await open(devNull);
  const synced: [inode: number, bytes: number, isNamed: boolean][] = [];
  vi.spyOn(Object.getPrototypeOf(handle) as FileHandle, "sync").mockImplementation(async function (this: FileHandle) {
    const { ino, size } = fstatSync(this.fd);
    synced.push([ino, size, existsSync(ref)]);
  });
  await receive("HEAD");
  expect(readFileSync(ref, "utf8")).toBe(`${id}\n`);
  expect(synced).toContainEqual([statSync(ref).ino, statSync(ref).size, false]);
  expect(synced).toContainEqual([statSync(join(ref, "../../../objects/pack")).ino, expect.any(Number), false]);
  expect(synced).toContainEqual([statSync(dirname(ref)).ino, expect.any(Number), true]);
});

test("a pack that lacks the commit of its checkpoint leaves no ref", async () => {
  const { receive, ref } = await start();
  await expect(receive("HEAD^{tree}")).rejects.toThrow(GitError);
  expect(existsSync(ref)).toBe(false);
});
