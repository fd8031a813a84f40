import { execFileSync } from "node:child_process";
import { chmod, chown, mkdir, readdir, rename, symlink, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { expect, test, vi } from "vitest";
import { testWith } from "../../../../scripts/test/needs.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { removeTree } from "./remove-tree.ts";

const REMOVE_TREE = new URL("./remove-tree.ts", import.meta.url).href;
const NOBODY = 65534;

vi.mock(import("node:fs/promises"), async (importOriginal) => {
  const real = await importOriginal();
  const unlink: typeof real.unlink = async (path) => {
    // No file is inaccessible to everyone, including root, on every system.
    if (basename(String(path)).startsWith("immovable")) throw Object.assign(new Error(`EPERM: ${path}`), { code: "EPERM" });
    await real.unlink(path);
  };
  return { ...real, unlink };
});

test("removes a folder with its content, but not the targets of links", async () => {
  const [outside, folder] = [await temporaryFolder(), await temporaryFolder()];
  await writeFile(join(outside, "kept"), "");
  const root = join(folder, "root");
  await mkdir(join(root, "a", "b"), { recursive: true });
  await writeFile(join(root, "a", "file"), "");
  await symlink(outside, join(root, "a", "link"));
  await symlink(join(outside, "nothing"), join(root, "dangling"));
  await removeTree(root);
  expect(await readdir(folder)).toEqual([]);
  expect(await readdir(outside)).toEqual(["kept"]);
});

test("removes only the link if the folder was replaced by one", async () => {
  const [outside, folder] = [await temporaryFolder(), await temporaryFolder()];
  await writeFile(join(outside, "kept"), "");
  await symlink(outside, join(folder, "root"));
  await removeTree(join(folder, "root"));
  expect(await readdir(folder)).toEqual([]);
  expect(await readdir(outside)).toEqual(["kept"]);
});

test("a missing folder is not an error", async () => {
  await expect(removeTree(join(await temporaryFolder(), "nothing"))).resolves.toBeUndefined();
});

test("removes folders nested deeper than a path can express", async () => {
  const folder = await temporaryFolder();
  const root = join(folder, "root");
  // Created from the inside out: each folder is moved into the next one.
  for (let depth = 0; depth < 60; depth++) {
    const next = join(folder, "next");
    await mkdir(next);
    if (depth > 0) await rename(root, join(next, "d".repeat(200)));
    await rename(next, root);
  }
  await removeTree(root);
  expect(await readdir(folder)).toEqual([]);
});

testWith("Linux")("removes files and folders whose names are not UTF-8", async () => {
  const folder = await temporaryFolder();
  const inner = Buffer.concat([Buffer.from(join(folder, "root", "name")), Buffer.of(0xff)]);
  await mkdir(join(folder, "root"));
  await mkdir(inner);
  await writeFile(Buffer.concat([inner, Buffer.from("/\xfe", "latin1")]), "");
  await removeTree(join(folder, "root"));
  expect(await readdir(folder)).toEqual([]);
});

test("removes folders without read and write permission", async () => {
  const folder = await temporaryFolder();
  const root = join(folder, "root");
  const [module, locked, deep] = [join(root, "module@v1"), join(root, "locked"), join(root, ..."abcdefghij")];
  for (const path of [module, locked, deep]) {
    await mkdir(path, { recursive: true });
    await writeFile(join(path, "file"), "");
  }
  for (const path of [module, deep, join(deep, "..")]) await chmod(path, 0o555);
  await chmod(locked, 0);
  // Permissions do not apply to root, so run as another user.
  const isRoot = process.getuid?.() === 0;
  if (isRoot) for (const path of [".", ...(await readdir(folder, { recursive: true }))]) await chown(join(folder, path), NOBODY, NOBODY);
  // The user changes after the import, because a checkout in root's home is closed to others.
  const changeUser = isRoot ? `process.setgid(${NOBODY}); process.setuid(${NOBODY});` : "";
  const script = `import { removeTree } from ${JSON.stringify(REMOVE_TREE)}; ${changeUser} await removeTree(process.argv[1]);`;
  execFileSync(process.execPath, ["--input-type=module", "--eval", script, root], { cwd: "/" });
  expect(await readdir(folder)).toEqual([]);
});

test("reports what cannot be removed, and removes everything else", async () => {
  const root = join(await temporaryFolder(), "root");
  for (const path of ["a", "b", "c"]) await mkdir(join(root, path), { recursive: true });
  for (const path of ["a/file", "b/immovable", "b/file", "c/immovable-too", "c/file"]) await writeFile(join(root, path), "");
  await expect(removeTree(root)).rejects.toThrow(/^EPERM: .*immovable/);
  expect((await readdir(root, { recursive: true })).sort()).toEqual(["b", "b/immovable", "c", "c/immovable-too"]);
});
