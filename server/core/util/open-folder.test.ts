import { mkdir, realpath, rename, symlink } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { OpenFolder } from "./open-folder.ts";

vi.mock(import("node:fs"), async (importOriginal) => {
  const real = await importOriginal();
  return { ...real, existsSync: (path) => path !== "/proc/self/fd" && real.existsSync(path) };
});

test("without descriptor paths, a folder is found by its real path, and a link that takes its place is detected", async () => {
  const base = await realpath(await temporaryFolder());
  const [real, link] = [join(base, "real"), join(base, "link")];
  await mkdir(real);
  await symlink("real", link);
  await expect(OpenFolder.openUnlessLink(link)).rejects.toMatchObject({ code: "ENOTDIR" });
  expect(() => OpenFolder.openUnlessLinkSync(link)).toThrow("ENOTDIR");
  const folder = await OpenFolder.openUnlessLink(`${link}/.`);
  expect(folder.entry("file")).toBe(join(real, "file"));
  folder.assertInPlace();
  await rename(real, join(base, "moved"));
  await symlink("moved", real);
  expect(() => folder.assertInPlace()).toThrow("ENOTDIR");
  folder.close();
  expect(() => folder.entry("file")).toThrow("closed");
});
