import { chmodSync, mkdirSync, statSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { withWritableFolders } from "./write-version.ts";

test("a read-only folder is writable only during a change, also one that fails, and never behind a symlink", async () => {
  const [workspace, outside] = [await temporaryFolder(), await temporaryFolder()];
  const folders = [join(workspace, "locked"), join(workspace, "unrelated"), join(outside, "locked")];
  for (const folder of folders) {
    mkdirSync(folder);
    chmodSync(folder, 0o555);
  }
  symlinkSync(outside, join(workspace, "link"));
  const modes = () => folders.map((folder) => statSync(folder).mode & 0o777);
  const changing = withWritableFolders(workspace, ["locked/file", "link/locked/file", "missing/file"], async () => {
    expect(modes()).toEqual([0o755, 0o555, 0o555]);
    throw new Error("disk full");
  });
  await expect(changing).rejects.toThrow("disk full");
  expect(modes()).toEqual([0o555, 0o555, 0o555]);
});
