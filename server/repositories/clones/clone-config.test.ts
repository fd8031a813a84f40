import { existsSync } from "node:fs";
import { mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { git } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { abbreviatedPaths, readConfig } from "../git-commands.ts";
import { moveClone } from "./clone.ts";
import { clonedServers, followServers, isUnconfigured, writeConfig, writeRefs } from "./clone-config.ts";

const CORE = "[core]\n\trepositoryformatversion = 0\n\tfilemode = true\n\tbare = false\n\tlogallrefupdates = true\n";
const REFS = new Map(Object.entries({ "refs/heads/main": "1", "refs/heads/topic": "2", "refs/tags/v1": "3" }));
const CLONED = "1 refs/remotes/origin/main\n2 refs/remotes/origin/topic\n3 refs/tags/v1\n";

async function folderWith(files: Record<string, string>): Promise<string> {
  const folder = await temporaryFolder();
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  }
  return folder;
}

const read = (root: string, ...paths: string[]) => Promise.all(paths.map((path) => readFile(join(root, path), "utf8").catch(() => null)));

test.for([
  ["topic", "work", "2 refs/heads/topic\n"],
  ["topic", "topical", "2 refs/heads/topic\n"],
  ["topic", "topic/work", ""],
  ["topic", "topic", ""],
  ["v1", "work", ""],
] as const)("a clone of %s on the branch %s has the refs of its mirror", async ([ref, branch, local]) => {
  const root = await folderWith({ ".git/HEAD": `ref: refs/heads/${branch}\n` });
  await writeRefs(root, await folderWith({ HEAD: "ref: refs/heads/main\n", shallow: "1\n" }), REFS, ref);
  const files = await read(join(root, ".git"), "packed-refs", "refs/remotes/origin/HEAD", "shallow");
  expect(files).toEqual([CLONED + local, "ref: refs/remotes/origin/main\n", "1\n"]);
});

test("packed refs are kept, and a default branch that does not exist is not named", async () => {
  const [root, mirror] = [await folderWith({}), await folderWith({ HEAD: "ref: refs/heads/gone\n" })];
  await writeRefs(root, mirror, REFS, "v1");
  await writeRefs(root, mirror, new Map(), "main");
  expect(await read(join(root, ".git"), "packed-refs", "refs/remotes/origin/HEAD", "shallow")).toEqual([CLONED, null, null]);
});

test("the author and the remote are added once, and no value can add a setting", async () => {
  const root = await folderWith({ ".git/config": "[core]\n\tbare = false\n" });
  const author = { name: 'A \\ "B"\n[core]', email: "a#b;c@example.com" };
  await writeConfig(root, { author, url: "http://folder.invalid/site.git", ref: 'a"b' });
  await writeConfig(root, { author, url: "http://folder.invalid/other.git", ref: "main" });
  expect((await git(root, "config", "--file=.git/config", "--list")).split("\n")).toEqual([
    "core.bare=false",
    'user.name=A \\ "B" [core]',
    `user.email=${author.email}`,
    "remote.origin.url=http://folder.invalid/site.git",
    "remote.origin.fetch=+refs/heads/*:refs/remotes/origin/*",
    'branch.a"b.remote=origin',
    'branch.a"b.merge=refs/heads/a"b',
    "push.autosetupremote=true",
  ]);
});

test("a clone remembers the URLs that its remotes had in the folder", async () => {
  const root = await folderWith({ ".git/config": CORE });
  const servers = Object.entries({ origin: "work:acme/shop.git", backup: "/my disk/shop" }).map(([name, url]) => ({ name, url }));
  await writeConfig(root, { author: { name: "Ada", email: "ada" }, url: "http://folder.invalid/site.git", ref: "main", servers });
  expect(await clonedServers(root)).toEqual(servers);
});

test.for([
  [true, ["folder FOLDER", "origin /fork", "upstream /my team"]],
  [false, ["origin FOLDER", "upstream /my team"]],
] as const)("a clone follows the remotes of its folder, and gives up the name origin unless it is old: %s", async ([isOwn, expected]) => {
  const [root, url] = [await folderWith({ ".git/config": CORE }), "http://folder.invalid/site.git"];
  const follow = async (urls: Record<string, string>) => {
    await followServers(root, { url, servers: Object.entries(urls).map(([name, url]) => ({ name, url })) });
    const listed = await git(root, "config", "--file=.git/config", "--get-regexp", "remote.*[.]url");
    return listed
      .replace(url, "FOLDER")
      .replace(/remote\.|\.url/g, "")
      .split("\n");
  };
  await writeConfig(root, { author: { name: "Ada", email: "ada" }, url, ref: "main", isOwn });
  await follow({ origin: "/my team" });
  expect(await follow({ origin: "/fork", upstream: "/my team" })).toEqual(expected);
  await git(root, "config", "--file=.git/config", "remote.upstream.url", "/own");
  expect(await follow({ upstream: "/moved" })).toContain("upstream /own");
});

test("a repository is unconfigured until it has any setting of its own, such as an author without a remote", async () => {
  const root = await folderWith({ ".git/config": CORE });
  expect(await isUnconfigured(root)).toBe(true);
  await writeConfig(root, { author: { name: "Ada", email: "ada" }, url: null, ref: "main" });
  expect(await readConfig(root)).toBe(`${CORE}[user]\n\tname = Ada\n\temail = ada\n`);
  for (const config of [await readConfig(root), `${CORE}\tfsmonitor = true\n`, `[user]\n${CORE}`, ""]) {
    expect(await isUnconfigured(await folderWith({ ".git/config": config })), config).toBe(false);
  }
});

test("a clone replaces an empty workspace, gives another one only its repository, and must not be a link", async () => {
  const root = await folderWith({ "one/.git/HEAD": "1", "one/a": "1", "two/.git/HEAD": "2", "two/a": "2", "own/a": "own", "three/a": "3" });
  await mkdir(join(root, "empty"));
  await symlink("../one/.git", join(root, "three/.git"));
  await symlink("one", join(root, "link"));
  const move = (clone: string, workspace: string) => moveClone(join(root, clone), join(root, workspace));
  for (const clone of ["three", "link"]) await expect(move(clone, "empty")).rejects.toThrow("incomplete");
  await expect(move("one", "missing/workspace")).rejects.toThrow("ENOENT");
  expect([await move("one", "empty"), await move("two", "own"), existsSync(join(root, "one"))]).toEqual([true, false, false]);
  expect(await read(root, "empty/.git/HEAD", "empty/a", "own/.git/HEAD", "own/a")).toEqual(["1", "1", "2", "own"]);
});

test("a message names three paths, and counts the others", () => {
  expect([abbreviatedPaths([..."abc"]), abbreviatedPaths([..."abcd"])]).toEqual(["a, b, c", "a, b, c and 1 more"]);
});
