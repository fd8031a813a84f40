import { execFileSync } from "node:child_process";
import { readdirSync, readlinkSync } from "node:fs";
import { chmod, lstat, mkdir, open, readdir, readFile, realpath, symlink, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { storeAttachment } from "../../agents/runtime/store-attachment.ts";
import { copyFiles } from "../../cluster/move/copy-files.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { visitWorkspace } from "../../features/import-export/archive/workspace-export.ts";
import { CheckpointFiles } from "../../sessions/git/checkpoint-files.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { IgnoredFolders } from "./ignored-folders.ts";
import { OpenFile } from "./open-file.ts";
import { startSwapper } from "./testing/swapper.ts";
import { BaselinePack } from "./versions/baseline-pack.ts";
import { FileVersions } from "./versions/file-versions.ts";
import { listPresentFiles } from "./versions/present-files.ts";
import { openVersions } from "./versions/version-blobs.ts";
import {
  copyToWorkspace,
  listFolder,
  moveToWorkspace,
  readWorkspaceFile,
  removeFromWorkspace,
  removeTreeInside,
  writeWorkspaceFile,
} from "./workspace.ts";

const ROUNDS = Number(process.env["ROUNDS"] ?? 150);
/** The folder that is exchanged with a link. */
const FOLDER = "attachments";

/** Creates a workspace, and beside it a folder with the same names, to which the link `link` leads. */
async function prepare() {
  const base = await realpath(await temporaryFolder());
  const [workspace, outside] = [join(base, "workspace"), join(base, "outside")];
  for (const [folder, content] of [
    [join(workspace, FOLDER), "inside"],
    [outside, "secret"],
  ] as const) {
    await mkdir(join(folder, "inner", "empty"), { recursive: true });
    for (const name of ["file", content]) await writeFile(join(folder, "inner", name), content);
  }
  await symlink(outside, join(workspace, "link"));
  return { base, workspace, outside };
}

/** Returns everything about a folder that an operation could change. */
async function stateOf(folder: string): Promise<unknown[]> {
  const paths = ["", ...(await readdir(folder, { recursive: true })).sort()];
  return Promise.all(paths.map((path) => lstat(join(folder, path)).then(({ ino, mode, ctimeMs }) => [path, ino, mode, ctimeMs])));
}

function openBelow(folder: string): string[] {
  return readdirSync("/proc/self/fd").flatMap((descriptor) => {
    try {
      return [readlinkSync(`/proc/self/fd/${descriptor}`)].filter((path) => path.startsWith(folder));
    } catch {
      return [];
    }
  });
}

/** Operations that return what they have read. */
const OPERATIONS: Record<string, (workspace: string, base: string, round: number) => Promise<unknown>> = {
  writing: (workspace) => writeWorkspaceFile(workspace, `${FOLDER}/inner/file`, "written"),
  "creating folders": (workspace, _base, round) => writeWorkspaceFile(workspace, `${FOLDER}/inner/${round}/new/file`, "written"),
  copying: (workspace) => copyToWorkspace(workspace, `${FOLDER}/inner/file`, import.meta.filename, 0o755),
  async moving(workspace, base) {
    await writeFile(join(base, "staged"), "staged");
    await moveToWorkspace(workspace, `${FOLDER}/inner/file`, join(base, "staged"));
  },
  async deleting(workspace) {
    await removeFromWorkspace(workspace, `${FOLDER}/inner/file`, "file", "all");
    await removeFromWorkspace(workspace, `${FOLDER}/inner/empty`, "folder", "folders");
    await writeWorkspaceFile(workspace, `${FOLDER}/inner/file`, "written");
  },
  async "deleting a tree"(workspace) {
    await removeTreeInside(workspace, `${FOLDER}/inner`);
    await writeWorkspaceFile(workspace, `${FOLDER}/inner/empty/file`, "written");
  },
  attaching: (workspace, _base, round) =>
    storeAttachment({ name: `${round}.txt`, mimeType: "text/plain", data: "" }, workspace, { wroteFile: async () => undefined }),
  reading: (workspace) => readWorkspaceFile(workspace, `${FOLDER}/inner/file`),
  listing: (workspace) => listFolder(workspace, `${FOLDER}/inner`, 2, 100),
  scanning: async (workspace) => [...(await listPresentFiles(workspace, new IgnoredFolders(workspace, []))).present.keys()],
  async "storing versions"(workspace, base, round) {
    const layout = Object.assign(new Layout(join(base, "data")), { workspace: () => workspace });
    const versions = versionsIn(layout);
    const hashes: string[] = [];
    if (round % 3 === 0)
      await versions.captureAll(new AbortController().signal, { changed: ({ hash }) => hashes.push(hash), skipped() {} });
    return Promise.all(hashes.map((hash) => readFile(layout.blob("session", hash), "utf8")));
  },
  "opening several files": (workspace) =>
    Promise.all(openVersions(workspace, [`${FOLDER}/inner/file`]).map(async (file) => (await (await file)?.read(100))?.toString())),
  async exporting(workspace) {
    const read: string[] = [];
    visitWorkspace(
      workspace,
      { isSkipped: () => false, prefix: "", maxFileBytes: 100 },
      {
        file: (path, pieces) => read.push(path, [...pieces].join("")),
        link: () => undefined,
        permissions: () => undefined,
        leftOut: () => undefined,
      },
    );
    return read;
  },
};

describe("while another process replaces a folder by a link", () => {
  testWith("Linux").each(Object.entries(OPERATIONS))("%s stays inside the workspace, and leaves nothing open", async (_name, operation) => {
    const { base, workspace, outside } = await prepare();
    const before = await stateOf(outside);
    const stop = await startSwapper(join(workspace, FOLDER), join(workspace, "link"));
    const results: unknown[] = [];
    for (let round = 0; round < ROUNDS || results.length === 0; round++) {
      try {
        results.push(await operation(workspace, base, round));
      } catch (error) {
        if (!(error instanceof GatewayError)) expect(error).toMatchObject({ code: "ENOENT" });
      }
    }
    await stop();
    expect(await stateOf(outside)).toEqual(before);
    expect(JSON.stringify(results)).not.toContain("secret");
    expect(openBelow(base)).toEqual([]);
  });

  testWith("Linux")("moving the data folder to a cluster copies nothing else", async () => {
    const { base, workspace } = await prepare();
    await mkdir(join(base, "data", "sessions"), { recursive: true });
    await symlink(workspace, join(base, "data", "sessions", "one"));
    const stop = await startSwapper(join(workspace, FOLDER), join(workspace, "link"));
    for (let round = 0; round < ROUNDS / 3; round++) {
      await copyFiles(join(base, "data"), join(base, "copies", String(round))).catch((error: unknown) => {
        if (!(error instanceof StorageError)) expect(error).toHaveProperty("code");
      });
    }
    await stop();
    await copyFiles(join(base, "data"), join(base, "copies", "last"));
    const copied = execFileSync("find", [join(base, "copies"), "-type", "f", "-exec", "cat", "{}", "+"], { encoding: "utf8" });
    expect(copied).toContain("inside");
    expect(copied).not.toContain("secret");
    expect(openBelow(base)).toEqual([]);
  });

  testWith("Linux")("removing the workspace removes nothing else", async () => {
    const { base, workspace, outside } = await prepare();
    for (let count = 0; count < 200; count++) {
      for (const folder of [outside, join(workspace, FOLDER)]) await writeFile(join(folder, "inner", String(count)), "");
    }
    const before = await stateOf(outside);
    // The link waits outside of the workspace, where it is not removed.
    await symlink(outside, join(base, "link"));
    const stop = await startSwapper(join(workspace, FOLDER), join(base, "link"));
    await removeTree(workspace).catch(() => undefined);
    await stop();
    await removeTree(workspace);
    expect(await stateOf(outside)).toEqual(before);
    expect(openBelow(base)).toEqual([]);
  });
});

test("files are created and removed through links that stay inside the workspace", async () => {
  const { workspace } = await prepare();
  await symlink(`${FOLDER}/inner`, join(workspace, "relative"));
  await symlink(join(workspace, FOLDER), join(workspace, "absolute"));
  await symlink(`../workspace/${FOLDER}`, join(workspace, "returning"));
  for (const path of ["relative/a/file", "absolute/inner/b/file", "returning/inner/c/file"]) await writeWorkspaceFile(workspace, path, "x");
  expect(await removeFromWorkspace(workspace, "relative/file", "file", "none")).toBe(false);
  expect(await removeFromWorkspace(workspace, "relative/file", "file", "folders")).toBe(true);
  expect((await readdir(join(workspace, FOLDER, "inner"))).sort()).toEqual(["a", "b", "c", "empty", "inside"]);
});

test("a file of a terabyte of holes is reported as skipped, and is not read", async () => {
  const layout = new Layout(await temporaryFolder());
  await writeWorkspaceFile(layout.workspace("session"), "holes", "");
  await truncate(join(layout.workspace("session"), "holes"), 1024 ** 4);
  const reported: unknown[] = [];
  const versions = versionsIn(layout);
  await versions.captureAll(new AbortController().signal, {
    changed: (file) => reported.push(file),
    skipped: (files) => reported.push(files),
  });
  expect(reported).toEqual([{ reason: "unreadable", count: 1 }]);
});

test("a baseline ends before it has read a terabyte of large files", async () => {
  const layout = new Layout(await temporaryFolder());
  const empty = join(await temporaryFolder(), "empty");
  await writeFile(empty, "");
  const facts = Object.assign(await lstat(empty), { size: 1024 ** 3 });
  const paths = Array.from({ length: 1024 }, (_, index) => String(index));
  const openFiles = (batch: readonly string[]) => batch.map(async () => new OpenFile(await open(empty), facts));
  const options = { openFiles, isKnown: () => false, stop: new AbortController().signal };
  expect((await new BaselinePack(layout, "session").add(paths, options)).size).toBe(32);
});

test("a file without a version is found without being read", async () => {
  const layout = new Layout(await temporaryFolder());
  await writeWorkspaceFile(layout.workspace("session"), "new", "x");
  const pieces = vi.spyOn(OpenFile.prototype, "pieces");
  onTestFinished(() => pieces.mockRestore());
  const versions = versionsIn(layout);
  expect(await versions.unrecordedPaths()).toEqual(["new"]);
  expect(pieces).not.toHaveBeenCalled();
});

test("a file that is copied into the workspace shares nothing with its source, and does not become set-user-ID", async () => {
  const { workspace, outside } = await prepare();
  const [source, target] = [join(outside, "inner", "file"), join(workspace, FOLDER, "inner", "file")];
  await chmod(target, 0o4755);
  await copyToWorkspace(workspace, `${FOLDER}/inner/file`, source);
  expect(await lstat(target)).toMatchObject({ nlink: 1, mode: 0o100755 });
});

test("a named pipe blocks no operation, as a file, as a folder or as a .gitignore", async () => {
  const { workspace } = await prepare();
  execFileSync("mkfifo", [join(workspace, "pipe"), join(workspace, ".gitignore")]);
  await expect(readWorkspaceFile(workspace, "pipe")).rejects.toMatchObject({ code: "FILE_NOT_FOUND" });
  await expect(listFolder(workspace, "pipe", 1, 10)).rejects.toMatchObject({ code: "FILE_NOT_FOUND" });
  await expect(writeWorkspaceFile(workspace, "pipe/below", "x")).rejects.toMatchObject({ code: "ENOTDIR" });
  expect((await listPresentFiles(workspace, new IgnoredFolders(workspace, []))).present.size).toBe(3);
  await writeWorkspaceFile(workspace, "pipe", "a file");
  expect(await readFile(join(workspace, "pipe"), "utf8")).toBe("a file");
});

function versionsIn(layout: Layout): FileVersions {
  const options = { isNew: true, hasRunTurns: true, checkpoints: new CheckpointFiles(layout, "session") };
  return new FileVersions({ layout } as unknown as Storage, "session", options);
}
