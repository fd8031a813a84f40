import { mkdir, readdir, symlink, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { toBytePath } from "../../core/util/byte-path.ts";
import { writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { absentPaths, type Checkpoint, decodeCheckpoint, encodeCheckpoint } from "./checkpoint.ts";
import { alternatesLine } from "./checkpoint-store.ts";
import { storedLfsHashes } from "./lfs-content.ts";
import { readHead } from "./read-head.ts";
import { replaceRepository } from "./restore-checkpoint.ts";
import { classifyFiles, isBelow } from "./work-tree.ts";

const id = (digit: string) => digit.repeat(40);
const STATE: Omit<Checkpoint, "id"> = {
  tree: id("1"),
  index: id("2"),
  head: id("3"),
  branch: "main",
  skipped: [
    { path: "huge", reason: "size" },
    { path: "nested", reason: "repository" },
    { path: "sub", reason: "submodule" },
  ],
  intended: ["new"],
};

function decoded(change: object, otherId?: string) {
  const { checkpoint, objects } = encodeCheckpoint(stub({ ...STATE, ...change }));
  const commit = String(objects.at(-1)?.bytes);
  return decodeCheckpoint(otherId ?? checkpoint.id, commit.slice(commit.indexOf("\0") + 1));
}

test("a commit is read as a checkpoint only if each field is valid and it has its ID", () => {
  const long = `${"x".repeat(250)}/`.repeat(4);
  const valid = [
    {},
    { head: null },
    { branch: null },
    { branch: long + "x".repeat(20) },
    { merging: [id("4"), id("5")], conflicts: id("6") },
  ];
  for (const change of valid) expect(decoded(change)).toEqual({ ...STATE, ...change, id: expect.any(String) });
  const invalid = [
    ...[{ index: "HEAD" }, { head: null, branch: null }, { branch: 1 }, { branch: "x".repeat(251) }, { branch: long + "x".repeat(21) }],
    ...[{ conflicts: "HEAD" }, { conflicts: [id("6")] }, { intended: "new" }, { intended: ["new", 1] }, { skipped: {} }],
    ...[null, { path: 1, reason: "size" }, { path: "a", reason: "other" }].map((entry) => ({ skipped: [...STATE.skipped, entry] })),
  ];
  for (const change of invalid) expect(decoded(change), JSON.stringify(change)).toBeNull();
  expect(decoded({}, id("7"))).toBeNull();
  expect(absentPaths(STATE.skipped)).toEqual(["huge", "nested"]);
});

test("a file is skipped only if unreadable or above the maximum size, and a path is below whole folders only", async () => {
  const folder = await temporaryFolder();
  for (const [name, size] of Object.entries({ fits: LIMITS.checkpointFileBytes, größer: LIMITS.checkpointFileBytes + 1 })) {
    await writeFile(join(folder, name), "");
    await truncate(join(folder, name), size);
  }
  await symlink("größer", join(folder, "link"));
  await mkdir(join(folder, "sub"));
  await writeFile(join(folder, "locked"), "", { mode: 0 });
  expect(await classifyFiles(folder, ["fits", "größer", "link", "sub", "gone", "é/", "locked"].map(toBytePath))).toEqual({
    stored: new Map(["fits", "link", "sub", "gone"].map((path) => [path, expect.toBeOneOf([null, expect.any(String)])])),
    special: [],
    skipped: [
      { path: "größer", reason: "size" },
      { path: "é", reason: "repository" },
      { path: "locked", reason: "size", unreadable: true },
    ],
  });
  const paths = ["a/x", "b/c/d/x", "a", "ab/x", "b/x", "x/a/x"];
  expect(paths.filter((path) => isBelow(new Set(["a", "b/c"]), path))).toEqual(["a/x", "b/c/d/x"]);
});

test("HEAD is read from the loose ref, else from the packed one of exactly its branch", async () => {
  const folder = await temporaryFolder();
  const after = async (path: string, content: string) => {
    await writeWorkspaceFile(folder, `.git/${path}`, `${content}\n`);
    return readHead(folder);
  };
  expect(await readHead(folder)).toBeNull();
  expect(await after("HEAD", `${id("1")}0`)).toEqual({ branch: null, commit: null });
  expect(await after("HEAD", id("1"))).toEqual({ branch: null, commit: id("1") });
  expect(await after("HEAD", "ref: refs/heads/a/b")).toEqual({ branch: "a/b", commit: null });
  const packed = `${id("2")} refs/heads/a/b2\n${id("3")} refs/x/refs/heads/a/b\n${id("4")} refs/heads/a/b`;
  expect(await after("packed-refs", packed)).toEqual({ branch: "a/b", commit: id("4") });
  expect(await after("refs/heads/a/b", id("5"))).toEqual({ branch: "a/b", commit: id("5") });
  expect(await after("refs/heads/a/b", "junk")).toEqual({ branch: "a/b", commit: null });
});

test("hooks, rules, large files, submodules and earlier damage stay when a repository is set aside", async () => {
  const folder = await temporaryFolder();
  const staying = ["damaged-1", "hooks", "info", "lfs", "modules"];
  for (const name of [...staying, "refs", "hooks2"]) await writeWorkspaceFile(folder, `.git/${name}/file`, "");
  const names = async (path: string) => (await readdir(join(folder, path))).sort();
  const failing = async () => {
    await writeWorkspaceFile(folder, ".git/new", "");
    throw new Error("No help.");
  };
  await expect(replaceRepository(folder, failing)).rejects.toThrow("No help.");
  expect(await names(".git")).toEqual([...staying, "refs", "hooks2"].sort());
  expect(await names(await replaceRepository(folder, async () => undefined))).toEqual(["hooks2", "refs"]);
});

test("a mirror is named by a relative path unless a link lies in between, and incomplete LFS content is not listed", async () => {
  const folder = await temporaryFolder();
  const [one, two] = ["1".repeat(64), "2".repeat(64)];
  for (const name of [two, one, `${one}-incomplete`]) await writeWorkspaceFile(folder, `deep/store/objects/lfs/${name}`, "");
  await symlink("deep/store", join(folder, "link"));
  const mirror = join(folder, "mirror");
  expect(alternatesLine(join(folder, "deep/store"), mirror)).toBe("../../../mirror/objects\n");
  expect(alternatesLine(join(folder, "link/missing"), mirror)).toBe(`${mirror}/objects\n`);
  expect(await storedLfsHashes(join(folder, "link"))).toEqual([one, two]);
});
