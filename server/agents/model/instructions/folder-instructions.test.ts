import { mkdir, realpath, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { WorkspaceFiles } from "../tools/workspace-files.ts";
import { folderInstructions } from "./folder-instructions.ts";

test("paths, folders and commands lead to the rules of their folders, within the workspace and outside of dependencies", async () => {
  const outside = await realpath(await temporaryFolder());
  const root = join(outside, "workspace");
  for (const folder of ["..", ".", "a", "a/b", "c", "node_modules/d"]) {
    await mkdir(join(root, folder), { recursive: true });
    await writeFile(join(root, folder, "AGENTS.md"), `<${folder}>`);
  }
  await symlink(outside, join(root, "link"));
  const source = { files: new WorkspaceFiles(root, () => null), contextTokens: 10_000, signal: new AbortController().signal };
  const found = async (input: unknown) =>
    (await folderInstructions({ id: "1", name: "tool", input }, [], source)).match(/^<\S+(?<!file)>$/gm);
  expect(await found({ path: "a/b/new.txt" })).toEqual(["<a>", "<a/b>"]);
  expect(await found({ path: join(root, "c/AGENTS.md") })).toEqual(["<c>"]);
  expect(await found({ folder: "a", command: "(cd b && ls); cat '../c/x'" })).toEqual(["<a>", "<a/b>", "<c>"]);
  for (const input of [{ path: "../x" }, { path: "link/x" }, { path: "node_modules/d/x" }, { command: "echo a" }, { path: 1 }, "{"]) {
    expect(await found(input)).toBeNull();
  }
});
