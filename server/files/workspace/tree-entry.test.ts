import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TreeEntry, unlessUnreadable } from "./tree-entry.ts";

/** Creates `tree/folder/file`, and `outside/file` beside the tree. */
async function createTree() {
  const base = await temporaryFolder();
  execFileSync("sh", ["-ec", "mkdir -p tree/folder outside; printf own > tree/folder/file; printf foreign > outside/file"], { cwd: base });
  return { root: TreeEntry.root(`${base}/tree`), sh: (script: string) => execFileSync("sh", ["-ec", script], { cwd: `${base}/tree` }) };
}

function read(entry: TreeEntry, ...below: string[]): string | null {
  using file = unlessUnreadable(() => entry.open(below));
  return file && readFileSync(file.descriptor, "utf8");
}

test.each(["ln -s ../../outside/file", "mkfifo", "mkdir"])("a file that `%s` has replaced is not read", async (command) => {
  const { root, sh } = await createTree();
  expect(read(root, "folder", "file")).toBe("own");
  sh(`rm folder/file; ${command} folder/file`);
  expect(read(root, "folder", "file")).toBeNull();
});

test("a symlink that replaces a listed folder is not entered", async () => {
  const { root, sh } = await createTree();
  const onUnreadable = vi.fn();
  for (const folder of root.children()) {
    expect(folder.stats.isDirectory()).toBe(true);
    sh("rm -r folder; ln -s ../outside folder");
    expect(() => [...folder.children()]).toThrow("ENOTDIR");
    expect([...folder.children({ onUnreadable })]).toEqual([]);
  }
  expect(onUnreadable).toHaveBeenCalledOnce();
  expect(read(root, "folder", "file")).toBeNull();
});

testWith("Linux")("a walk stays in a folder that a symlink replaces after it was entered", async () => {
  const { root, sh } = await createTree();
  const files = root.children().flatMap((folder) => folder.children());
  const contents = files.map((file) => {
    sh("mv folder moved; ln -s ../outside folder");
    return read(file);
  });
  expect([...contents]).toEqual(["own"]);
});

test("an entry cannot be used once its loop has ended", async () => {
  const [folder] = (await createTree()).root.children();
  expect(() => folder?.stats).toThrow("The folder is closed.");
});

test("only a symlink in a place of the operator is followed", async () => {
  const { root, sh } = await createTree();
  sh("ln -s ../outside sessions; rm folder/file; ln -s ../../outside/file folder/file");
  const files = root.children().flatMap((entry) => entry.followOperatorsLink().children());
  const contents = Object.fromEntries(files.map((file) => [file.path, read(file.followOperatorsLink())]));
  expect(contents).toEqual({ "folder/file": null, "sessions/file": "foreign" });
});

testWith("Linux")("names are bytes in a fixed order, and one can come last", async () => {
  const { root, sh } = await createTree();
  sh(String.raw`mkdir objects refs; mv folder "$(printf '\377')"`);
  expect(Array.from(root.children({ last: "objects" }), ({ path }) => path)).toEqual(["refs", "\xff", "objects"]);
  expect(read(root, "\xff", "file")).toBe("own");
});
