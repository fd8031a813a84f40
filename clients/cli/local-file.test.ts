import { readdir, readFile, readlink, stat, symlink, truncate, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { localFile, saveDownload } from "./local-file.ts";

async function* download(text: string, failure?: Error): AsyncGenerator<Uint8Array> {
  yield Buffer.from(text);
  if (failure !== undefined) throw failure;
}

test("only a complete download replaces a file, and no partial file remains", async () => {
  const folder = await temporaryFolder();
  const path = join(folder, "export");
  const state = async () => [await readdir(folder), await readFile(path, "utf8")];
  await writeFile(path, "earlier");
  await expect(saveDownload(download("half", new Error("lost")), path)).rejects.toThrow("lost");
  expect(await state()).toEqual([["export"], "earlier"]);
  await saveDownload(download("whole"), path, 0o600);
  expect(await state()).toEqual([["export"], "whole"]);
  expect((await stat(path)).mode & 0o777).toBe(0o600);
});

test("a download follows a link, and keeps the mode of the file", async () => {
  const folder = await temporaryFolder();
  const [path, link] = [join(folder, "secret"), join(folder, "link")];
  await writeFile(path, "earlier", { mode: 0o600 });
  await symlink(path, link);
  await saveDownload(download("whole"), link);
  expect([await readFile(path, "utf8"), (await stat(path)).mode & 0o777, await readlink(link)]).toEqual(["whole", 0o600, path]);
});

test("a download to a device does not replace it", async () => {
  // With a symlink, a failure of this test cannot replace the device itself.
  const path = join(await temporaryFolder(), "device");
  await symlink("/dev/null", path);
  await saveDownload(download("whole"), path);
  expect(await readlink(path)).toBe("/dev/null");
});

test("an upload neither reads nor resumes a file that has changed", async () => {
  const path = join(await temporaryFolder(), "upload");
  await writeFile(path, "first");
  await utimes(path, 1, 1);
  const file = await localFile(path);
  const read = async () => file?.slice(1, 5).arrayBuffer();
  expect(new TextDecoder().decode(await read())).toBe("irst");
  await truncate(path, 3);
  await utimes(path, 1, 1);
  await expect(read()).rejects.toThrow("has changed");
  await writeFile(path, "other");
  await expect(read()).rejects.toThrow("has changed");
  expect((await localFile(path))?.resumeKey).not.toBe(file?.resumeKey);
});
