import { mkdir, realpath, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { folderInstructions, repositoryInstructions } from "./instructions.ts";
import { WorkspaceFiles } from "./tools/workspace-files.ts";

/** Returns the instructions of a workspace whose `AGENTS.md` is created by a function. */
async function instructionsOf(create: (path: string) => Promise<unknown>, contextTokens = 128_000): Promise<string> {
  const root = await realpath(await temporaryFolder());
  await create(join(root, "AGENTS.md"));
  return repositoryInstructions(new WorkspaceFiles(root, () => null), contextTokens, new AbortController().signal);
}

test("the file is read in its encoding, and through a link within the workspace", async () => {
  const instructions = await instructionsOf(async (path) => {
    await writeFile(join(path, "../CLAUDE.md"), Buffer.from("\uFEFFGrüße first.\n", "utf16le"));
    await symlink("CLAUDE.md", path);
  });
  expect(instructions).toContain('<file name="AGENTS.md">\nGrüße first.\n</file>');
});

test("a file that is not Unicode comes with the encoding that was assumed", async () => {
  const instructions = await instructionsOf((path) => writeFile(path, "Die Regeln gelten für alle.", "latin1"));
  expect(instructions).toMatch(/für alle.*read as ISO-8859-1/s);
});

test("a file that is missing, empty, binary or outside of the workspace adds nothing", async () => {
  const outside = join(await temporaryFolder(), "other");
  await writeFile(outside, "private");
  expect(await instructionsOf(async () => undefined)).toBe("");
  expect(await instructionsOf((path) => writeFile(path, "\n"))).toBe("");
  expect(await instructionsOf((path) => writeFile(path, Buffer.from([1, 2, 3])))).toBe("");
  expect(await instructionsOf((path) => symlink(outside, path))).toBe("");
});

test("the model learns where a long file continues", async () => {
  expect(await instructionsOf((path) => writeFile(path, "Be brief.\n".repeat(500)), 2000)).toContain("Continue at line 101.");
  expect(await instructionsOf((path) => writeFile(path, "x".repeat(LIMITS.fileBytes + 1)))).toContain("Use a command to read its rest");
});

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
