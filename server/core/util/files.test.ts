import { mkdir, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { entriesBelow } from "./files.ts";

test("the entries below a folder include a symlink, but nothing behind it", async () => {
  const [folder, outside] = [await temporaryFolder(), await temporaryFolder()];
  await mkdir(join(folder, "inner"));
  await Promise.all([writeFile(join(folder, "inner/.own"), ""), writeFile(join(outside, "secret"), "")]);
  await symlink(outside, join(folder, "inner/link"));
  expect((await entriesBelow(folder)).map(({ name }) => name).sort()).toEqual([".own", "inner", "link"]);
});
