import { existsSync, readdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../agents/home/testing/folder-with.ts";
import { removeHomeCaches, removeWorkspaceCache } from "./home-caches.ts";

test.each([
  [".cache/go-build/a", false],
  [".cargo/registry/a", false],
  [".cargo/bin/a", true],
  [".diminuendo-trash/a", false],
  [".m2/repository/a/a.jar", false],
  [".m2/repository/a/maven-metadata-local.xml", true],
  [".cache/ms-playwright/a", true],
  [".claude/projects/a", true],
  ["linked/caches/a", true],
])("%s in a home stays: %s", async (path, stays) => {
  const home = await folderWith({ [path]: "a" });
  symlinkSync("linked", join(home, ".gradle"));
  await removeHomeCaches(home, new AbortController().signal);
  expect(existsSync(join(home, path))).toBe(stays);
});

test("a clone loses its cache, and nothing else", async () => {
  const workspace = await folderWith({ ".git/HEAD": "", ".git/.cache/uv/a": "" });
  for (const _ of ["present", "missing"]) await removeWorkspaceCache(workspace);
  expect(readdirSync(join(workspace, ".git"))).toEqual(["HEAD"]);
});
