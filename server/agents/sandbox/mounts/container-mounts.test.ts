import { mkdir, readlink, realpath, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { containerMounts } from "./container-mounts.ts";

const FILES = ["all/app/agents.json", "all/app/main.js", "all/app/a,b", "all/acme/shop/key", "all/user/notes", "all/user/tools/run"];
const OWN = ["data/work rw", "data/home rw", "data/runner ro"];

/** Returns the mounts of a container as `target mode` or `target mode source`, with paths relative to a new folder. */
async function mountsFor(read: string[], hidden: string[]) {
  const [root, scratch] = [await realpath(await temporaryFolder()), await temporaryFolder()];
  const at = (name: string) => join(root, name);
  for (const name of [...FILES, "data/work/.keep", "data/home/.keep", "data/runner"]) {
    await mkdir(dirname(at(name)), { recursive: true });
    await writeFile(at(name), "");
  }
  await Promise.all([symlink("all", at("alias")), symlink("main.js", at("all/app/start"))]);
  const mounts = await containerMounts({
    isolation: { read: read.map(at), hidden: ["data", ...hidden].map(at) },
    workspace: at("data/work"),
    home: { path: at("data/home"), mounts: [] },
    env: { HOME: at("all/user") },
    programs: [at("data/runner")],
    scratch: async () => scratch,
  });
  const lines = mounts.map(({ source, target, isWritable }) => {
    const mode = `${isWritable ? "rw" : "ro"}${source === target ? "" : ` ${source}`}`;
    return `${target} ${source.startsWith(scratch) ? "masked" : mode}`.replaceAll(`${root}/`, "");
  });
  return { lines, sourceOf: (name: string) => mounts.find(({ target }) => target === at(name))?.source ?? "" };
}

test.each<[string, string[], string[], string[]]>([
  ["no hidden folder, and not the gateway's home", ["all"], ["all/acme"], ["all ro", "all/acme masked", "all/user masked"]],
  ["a readable part of the gateway's home", ["all", "all/user/tools"], [], ["all ro", "all/user masked", "all/user/tools ro"]],
  ["no readable part of a hidden folder", ["all/acme", "all/acme/shop"], ["all/acme"], []],
  ["the masks behind a link", ["alias"], ["all/acme"], ["alias ro all", "alias/acme masked", "alias/user masked"]],
  ["a link into a readable folder", ["all", "alias/app"], [], ["all ro", "all/user masked", "alias/app ro all/app"]],
  ["its own folders within a hidden one", ["."], ["all"], ["all masked", "data masked", expect.stringMatching(/^\/.* ro$/)]],
])("a container has %s", async (_, read, hidden, expected) => {
  const { lines } = await mountsFor(read, hidden);
  expect(lines).toEqual(expect.arrayContaining([...OWN, ...expected]));
  expect(lines).toHaveLength(OWN.length + expected.length);
});

test("a container has the entries beside a hidden file in place of their folder", async () => {
  const { lines, sourceOf } = await mountsFor(["all/app"], ["all/app/agents.json"]);
  expect(lines.filter((line) => !OWN.includes(line))).toEqual(["all/app masked", "all/app/main.js ro"]);
  expect(await readlink(join(sourceOf("all/app"), "start"))).toBe("main.js");
});
