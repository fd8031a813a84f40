import { existsSync } from "node:fs";
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { npxFolderOf, PackageCaches } from "./package-caches.ts";
import { folderWith } from "./testing/folder-with.ts";

const npx = (...args: string[]) => ({ runtime: "acp", command: "/usr/bin/npx", args }) as const;

test("the folder of npx depends only on the packages", () => {
  const name = npxFolderOf(npx("agent"));
  expect(name).toMatch(/^[0-9a-f]{16}$/);
  for (const entry of [npx("-y", "agent", "-p", "1"), npx("-p", "agent", "program"), npx("--package=agent", "program")]) {
    expect(npxFolderOf(entry)).toBe(name);
  }
  expect(npxFolderOf(npx("agent@2"))).not.toBe(name);
});

test("sessions that start together receive the installed program of their entry, and no other", async () => {
  const name = npxFolderOf(npx("agent"));
  const home = await folderWith({ [`.npm/_npx/${name}/package.json`]: "{}", ".npm/_npx/other/package.json": "{}" });
  const caches = new PackageCaches(new Layout(await folderWith()), Date.now);
  const cache = await caches.open("acme", "shared");
  await Promise.all([1, 2].map(() => caches.copyInstalled(cache, npx("-y", "agent"), home)));
  expect(await readdir(join(cache, "npm/_npx"), { recursive: true })).toEqual([name, `${name}/package.json`]);
  await rm(join(cache, "npm"), { recursive: true });
  await caches.copyInstalled(cache, npx("agent"), home);
  expect(await readdir(join(cache, "npm/_npx"))).toEqual([name]);
});

test("a tenant and a person have their own caches, which are removed after 30 days without use", async () => {
  let now = Date.now();
  const caches = new PackageCaches(new Layout(await folderWith()), () => now);
  const folders = await Promise.all([
    caches.open("acme", "shared"),
    caches.open("acme", { userId: "../ada" }),
    caches.open("globex", "shared"),
  ]);
  now += 31 * 86_400_000;
  await caches.open("acme", "shared");
  await caches.sweep("acme");
  expect(folders.map(existsSync)).toEqual([true, false, true]);
});
