import { execFileSync } from "node:child_process";
import { randomBytes, randomUUID } from "node:crypto";
import { existsSync, lstatSync, readdirSync, readFileSync, readlinkSync, statSync } from "node:fs";
import { chmod, cp, type FileHandle, mkdir, open, rename, rm, symlink, truncate, utimes, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import Database from "better-sqlite3";
import { expect, onTestFinished, test, vi } from "vitest";
import { testWith } from "../../../../scripts/test/needs.ts";
import { lockFolder } from "../../../core/storage/data-folder/folder-lock.ts";
import { removeTree } from "../../../core/storage/data-folder/remove-tree.ts";
import { Storage } from "../../../core/storage/storage.ts";
import { MIGRATIONS } from "../../../features/migrations.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { fileItem, folderItem, type Item, writeArchive } from "./archive-writer.ts";
import type { Manifest } from "./manifest.ts";
import { restore } from "./restore.ts";
import { backupOf, NEVER, newArchive, restored } from "./testing/backup-commands.ts";

const WORKSPACE = "sessions/one/workspace";

async function folderWith(files: Record<string, string | Buffer>): Promise<string> {
  const folder = await temporaryFolder();
  await mkdir(join(folder, "journal"));
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  }
  return folder;
}

/** Describes everything below a folder. */
function treeOf(folder: string): Record<string, string> {
  const tree: Record<string, string> = {};
  const add = (path: string) => {
    const location = Buffer.from(`${folder}/${path}`, "latin1");
    const facts = lstatSync(location);
    const content = facts.isFile() ? readFileSync(location, "base64") : facts.isSymbolicLink() ? readlinkSync(location, "latin1") : "";
    tree[path] = `${facts.mode.toString(8)} ${Math.floor(facts.mtimeMs / 1000)} ${content}`;
    if (facts.isDirectory()) for (const name of readdirSync(location, "latin1")) add(`${path}/${name}`);
  };
  for (const name of readdirSync(folder, "latin1")) add(name);
  return tree;
}

async function archiveOf(items: readonly Item[], manifest: Partial<Manifest> = {}): Promise<string> {
  const file = await newArchive();
  const all = (async function* () {
    yield* items;
  })();
  await writeArchive(file, all, () => ({ schemas: {}, omittedKeys: {}, problems: [], ...manifest }) as Manifest, NEVER);
  return file;
}

testWith("Linux")("a workspace returns with its links, modes, times and odd names, and tar reads the archive", async () => {
  const long = `${"ü".repeat(100)}/${"b".repeat(200)}/c`;
  const names = ["run.sh", "locked/file", "session.db", "x.db-wal", "line\nbreak", long];
  const dataDir = await folderWith({
    ...Object.fromEntries(names.map((name) => [`${WORKSPACE}/${name}`, name])),
    [`${WORKSPACE}/large`]: Buffer.concat([randomBytes(1_200_000), Buffer.alloc(900_000)]),
    [`${WORKSPACE}/empty`]: "",
  });
  const workspace = join(dataDir, WORKSPACE);
  const outside = await folderWith({ private: "not of the gateway" });
  await mkdir(join(workspace, "nothing"));
  await writeFile(Buffer.from(`${workspace}/caf\xe9`, "latin1"), "not UTF-8");
  await symlink(Buffer.from("caf\xe9", "latin1"), join(workspace, "to-odd"));
  for (const [name, target] of Object.entries({ outside, dangling: "x".repeat(300), loop: "." }))
    await symlink(target, join(workspace, name));
  await chmod(join(workspace, "run.sh"), 0o751);
  await chmod(join(workspace, "locked"), 0o555);
  await utimes(join(workspace, "empty"), 0, 0);
  const expected = treeOf(workspace);
  execFileSync("mkfifo", [join(workspace, "pipe")]);

  const { file, manifest } = await backupOf(dataDir);
  const copy = await restored(file);
  onTestFinished(async () => void (await Promise.all([removeTree(copy.dataDir), removeTree(workspace)])));
  expect(treeOf(join(copy.dataDir, WORKSPACE))).toEqual(expected);
  expect([manifest.problems, statSync(file).mode & 0o777, readdirSync(dirname(file))]).toEqual([[], 0o600, ["backup.tar.gz"]]);
  expect(gunzipSync(readFileSync(file)).includes("not of the gateway")).toBe(false);
  expect(execFileSync("tar", ["-xzOf", file, `data/${WORKSPACE}/run.sh`], { encoding: "utf8", stdio: "pipe" })).toBe("run.sh");
});

test("a part that the operator has linked to another disk is in the archive, and one whose disk is missing fails the backup", async () => {
  const dataDir = await folderWith({
    [`${WORKSPACE}/file`]: "kept",
    [`${WORKSPACE}/.git/.cache/uv/x`]: "",
    "caches/npm/x": "",
    "trash/x": "",
    "unknown/file": "kept",
  });
  const disk = await temporaryFolder();
  for (const name of ["sessions", "unknown"]) {
    await rename(join(dataDir, name), join(disk, name));
    await symlink(join(disk, name), join(dataDir, name));
  }
  const copy = (await restored((await backupOf(dataDir)).file)).dataDir;
  expect(existsSync(join(copy, WORKSPACE, ".git/.cache"))).toBe(false);
  expect([`${WORKSPACE}/file`, "unknown/file", "caches", "trash"].map((path) => existsSync(join(copy, path)))).toEqual([
    true,
    true,
    false,
    false,
  ]);
  await expect(backupOf(dataDir, { file: join(disk, "sessions", "b") })).rejects.toThrow("inside the data folder");
  await rm(join(disk, "sessions"), { recursive: true });
  await expect(backupOf(dataDir)).rejects.toThrow('"sessions" in the data folder is a link that leads nowhere');
});

test("a backup overwrites no file, and is not written into the data folder or of a folder without data", async () => {
  const dataDir = await folderWith({});
  const { file } = await backupOf(dataDir);
  await expect(backupOf(dataDir, { file })).rejects.toThrow("already exists");
  await symlink(dataDir, join(dirname(file), "link"));
  for (const inside of [join(dataDir, "b"), join(dataDir, "journal", "b"), join(dirname(file), "link", "b")]) {
    await expect(backupOf(dataDir, { file: inside })).rejects.toThrow("inside the data folder");
  }
  await expect(backupOf(dataDir, { file: join(dirname(file), "missing", "b") })).rejects.toThrow("does not exist");
  await expect(backupOf(await temporaryFolder())).rejects.toThrow("There is no data of a gateway");
  expect(readdirSync(dataDir)).toEqual(["journal"]);
});

test("a backup fails if the tenants have a configuration that is not in the data folder, unless it is left out on purpose", async () => {
  const dataDir = await folderWith({ "tenants/acme/registry.db": "" });
  const registry = new Database(join(dataDir, "tenants/acme/registry.db"));
  registry.exec("CREATE TABLE sessions (id); CREATE TABLE journal_sources AS SELECT 1 AS position").close();
  await expect(backupOf(dataDir)).rejects.toThrow("The configuration is not in the data folder");
  expect(existsSync((await backupOf(dataDir, { without: ["configuration"] })).file)).toBe(true);
});

test("a damaged, cut, foreign or newer archive is rejected, and changes nothing", async () => {
  const dataDir = await folderWith({ [`${WORKSPACE}/file`]: "original text", [`${WORKSPACE}/noise`]: randomBytes(100_000) });
  const bytes = readFileSync((await backupOf(dataDir)).file);
  const tar = gunzipSync(bytes);
  const edited = (from: string, to: string) => gzipSync(Buffer.from(tar.toString("latin1").replace(from, to), "latin1"));
  const flipped = Buffer.from(bytes);
  flipped[50_000] = (flipped[50_000] ?? 0) ^ 1;
  const link = { ...fileItem("link", ""), type: "symlink", target: await temporaryFolder() } as const;
  const cases: [Buffer, string][] = [
    [bytes.subarray(0, 50_000), "is cut off"],
    [bytes.subarray(0, -4), "is cut off"],
    [gzipSync(tar.subarray(0, tar.indexOf("manifest.json"))), "is cut off"],
    [flipped, "is damaged"],
    [edited("original text", "modified text"), "its checksum is wrong"],
    [edited('"version":1', '"version":2'), "A newer version"],
    [readFileSync(await archiveOf([], { schemas: { registry: 999 } })), "A newer version"],
    [readFileSync(await archiveOf([folderItem("a"), fileItem("a/../../b", "")])), "is in none of its folders"],
    [readFileSync(await archiveOf([link, fileItem("link/b", "")])), "is in none of its folders"],
    [execFileSync("tar", ["-czf", "-", "-C", dataDir, "."]), "is no archive of diminuendo backup"],
    [Buffer.from("text"), "is no archive of diminuendo backup"],
    [Buffer.alloc(0), "is no archive of diminuendo backup"],
  ];
  const before = treeOf(dataDir);
  const file = await newArchive();
  for (const [content, message] of cases) {
    await writeFile(file, content);
    await expect(restored(file, dataDir)).rejects.toThrow(message);
    await expect(restored(file, join(dataDir, "new"))).rejects.toThrow(message);
  }
  expect(treeOf(dataDir)).toEqual(before);
});

test("a restore needs a stopped gateway and --replace, and keeps the earlier data and an archive in the folder", async () => {
  const dataDir = await folderWith({ [`${WORKSPACE}/file`]: "old" });
  const file = join(dataDir, "backup.tar.gz");
  await cp((await backupOf(dataDir)).file, file);
  await writeFile(join(dataDir, WORKSPACE, "file"), "new");
  await writeFile(join(dataDir, "platform.db-wal"), "of the newer data");
  const unlock = lockFolder(dataDir);
  await expect(restored(file, dataDir)).rejects.toThrow("is using");
  unlock();
  await expect(restore({ dataDir, file, replaces: false, signal: NEVER })).rejects.toThrow("Pass --replace");
  await expect(restore({ dataDir: join(dataDir, WORKSPACE), file, replaces: false, signal: NEVER })).rejects.toThrow("is not empty");

  const { replaced } = await restored(file, dataDir);
  expect([dataDir, replaced ?? ""].map((folder) => readFileSync(join(folder, WORKSPACE, "file"), "utf8"))).toEqual(["old", "new"]);
  expect([existsSync(file), existsSync(join(dataDir, "platform.db-wal"))]).toEqual([true, false]);
  expect(gunzipSync(readFileSync((await backupOf(dataDir)).file)).includes("before-restore")).toBe(false);
});

test("after a restore was killed among its moves, no gateway starts, and the next restore finds the keys", async () => {
  const dataDir = await folderWith({ "encryption-keys": "key", [`${WORKSPACE}/file`]: "old" });
  const { file } = await backupOf(dataDir);
  await writeFile(join(dataDir, "restore-unfinished"), "");
  await mkdir(join(dataDir, "before-restore-1"));
  await rename(join(dataDir, "encryption-keys"), join(dataDir, "before-restore-1", "encryption-keys"));
  await expect(Storage.open({ root: dataDir, migrations: MIGRATIONS, openDatabases: 8, onFault: () => undefined })).rejects.toThrow(
    "Run `diminuendo restore` again",
  );
  await expect(backupOf(dataDir)).rejects.toThrow("is not complete");
  expect((await restore({ dataDir, file, replaces: false, signal: NEVER })).keys).toEqual([{ path: "encryption-keys", state: "kept" }]);
  expect(existsSync(join(dataDir, "restore-unfinished"))).toBe(false);
});

test("keys are in the archive only on request, and a restore says which ones it has not found", async () => {
  const paths = ["api-keys/secret", "encryption-keys", "identity/secrets.json", "sign-ins/codex@1/auth", "tenants/a/sign-ins/b/auth"];
  const others = ["concordance-keys.json", "git-proxy", `encryption-keys.${randomUUID()}.new`, `api-keys/secret.${randomUUID()}`];
  const dataDir = await folderWith(Object.fromEntries([...paths, ...others].map((path) => [path, "SECRET"])));
  const { file } = await backupOf(dataDir, { keyVariable: "k:SECRET" });
  expect(gunzipSync(readFileSync(file)).includes("SECRET")).toBe(false);
  const states = async (into?: string) => (await restored(file, into)).keys.map(({ state }) => state).join(" ");
  expect(await states()).toBe("missing missing missing missing missing missing");
  const withKeys = await restored((await backupOf(dataDir, { includesKeys: true, keyVariable: "k:SECRET" })).file);
  for (const path of [...paths, "encryption-keys.env"]) expect(readFileSync(join(withKeys.dataDir, path), "utf8")).toContain("SECRET");
  await writeFile(join(dataDir, "encryption-keys"), "another");
  expect(await states(dataDir)).toBe("missing kept differs kept kept kept");
  expect(paths.filter((path) => !existsSync(join(dataDir, path)))).toEqual([]);
});

test("a damaged database is kept as it is and named, and a newer one fails the backup", async () => {
  const dataDir = await folderWith({ "sessions/one/session.db": "x".repeat(5000), "tenants/a/registry.db": "" });
  const { file, manifest } = await backupOf(dataDir);
  expect(manifest.problems).toEqual([
    expect.stringContaining('registry.db" is damaged'),
    expect.stringContaining('session.db" is damaged'),
  ]);
  expect(readFileSync(join((await restored(file)).dataDir, "sessions/one/session.db"), "utf8")).toBe("x".repeat(5000));
  const newer = new Database(join(dataDir, "platform.db"));
  newer.pragma("user_version = 999");
  newer.close();
  await expect(backupOf(dataDir)).rejects.toThrow("Use the version of Diminuendo that the gateway runs");
});

testWith("Linux")("a sparse file does not fill the disk", async () => {
  const dataDir = await folderWith({ [`${WORKSPACE}/sparse`]: "x" });
  await truncate(join(dataDir, WORKSPACE, "sparse"), 20_000_000);
  const { size, blocks } = statSync(join((await restored((await backupOf(dataDir)).file)).dataDir, WORKSPACE, "sparse"));
  expect([size, blocks * 512 < 2_000_000]).toEqual([20_000_000, true]);
});

test("without the program sync, a restore syncs each file, and changes nothing if that fails", async () => {
  const dataDir = await folderWith({ [`${WORKSPACE}/file`]: "old" });
  const { file } = await backupOf(dataDir);
  const path = join(dataDir, WORKSPACE, "file");
  await writeFile(path, "new");
  const handle = await open(path);
  await handle.close();
  const synced: number[] = [];
  const sync = vi.spyOn(Object.getPrototypeOf(handle) as FileHandle, "sync").mockImplementation(async function (this: FileHandle) {
    synced.push((await this.stat()).ino);
  });
  vi.stubEnv("PATH", dataDir);
  onTestFinished(() => {
    sync.mockRestore();
    vi.unstubAllEnvs();
  });
  sync.mockRejectedValueOnce(new Error("EIO"));
  await expect(restored(file, dataDir)).rejects.toThrow("EIO");
  expect(readFileSync(path, "utf8")).toBe("new");
  await restored(file, dataDir);
  expect(synced).toEqual(expect.arrayContaining([path, dirname(path), dataDir].map((each) => statSync(each).ino)));
});
