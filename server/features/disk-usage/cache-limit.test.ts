import { existsSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../agents/home/testing/folder-with.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { cacheParts } from "../../core/storage/data-folder/folder-sizes.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { folderStore } from "../../core/storage/file-store/file-store.ts";
import { CacheLimit } from "./cache-limit.ts";

test("a cache loses its unverified and largest parts once no turn runs, and nothing that it links to", async () => {
  const sizes = {
    "acme/shared/npm/_cacache/a": 300,
    "acme/shared/npm/_npx/a": 100,
    "acme/programs-1/a/a": 100,
    "acme/shared/pip/wheels/a": 1,
    "acme/shared/pip/http/a": 200,
    "acme/ada/pnpm/a": 300,
    "globex/shared/pip/a": 900,
  };
  const files = Object.entries(sizes).map(([path, kib]) => [`caches/${path}`, "x".repeat(kib * 1024)]);
  const layout = new Layout(await folderWith(Object.fromEntries(files)));
  symlinkSync(join(layout.caches, "globex/shared"), join(layout.caches, "acme/ada/npm"));
  const removed = () => Object.keys(sizes).filter((path) => !existsSync(join(layout.caches, path)));
  const statuses = ["running", "ready"];
  const query = async () => {
    if (statuses.length > 0) expect(removed()).toEqual([]);
    return [{ id: "a", status: statuses.shift() ?? "ready", queued_turns: 0, is_copying: 0 }];
  };
  const threads = { caches: async (id: string) => cacheParts(layout, id, Number.POSITIVE_INFINITY) };
  const options = {
    storage: { layout, files: folderStore(layout), query },
    threads,
    logger: createLogger("silent"),
    now: Date.now,
    closed: new AbortController().signal,
  };
  await new CacheLimit(stub(options)).enforce("acme", 400 * 1024);
  expect([statuses, removed()]).toEqual([[], ["acme/shared/npm/_cacache/a", "acme/shared/npm/_npx/a", "acme/shared/pip/wheels/a"]]);
  expect(existsSync(join(layout.caches, "acme/shared/npm/_cacache"))).toBe(true);
});
