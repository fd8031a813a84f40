import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { PackageCaches } from "./package-caches.ts";
import { folderWith } from "./testing/folder-with.ts";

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
