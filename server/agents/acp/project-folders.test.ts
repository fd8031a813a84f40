import { mkdir, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { removeProjectFolders } from "./project-folders.ts";

test("only the folder of the workspace is removed", async () => {
  const home = await temporaryFolder();
  for (const name of ["own", "other", "unmarked"]) await mkdir(join(home, "projects", name), { recursive: true });
  await writeFile(join(home, "projects/own/root"), "/data/one\n");
  await writeFile(join(home, "projects/other/root"), "/data/one/more");
  await removeProjectFolders({ parents: ["missing", "projects"], marker: "root" }, home, "/data/one");
  expect((await readdir(join(home, "projects"))).sort()).toEqual(["other", "unmarked"]);
});
