import { mkdir, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { listPaths, PathIndex, PathSearch } from "./path-search.ts";

const numbered = (count: number) => Array.from({ length: count }, (_, index) => `file-${index}.ts`);

test("names rank before folders, and whole words before scattered letters", async () => {
  const index = await PathIndex.of(["chart.js", "cart/index.js", "my-cart.js", "carts.js", "src/Cart.js", ".env", "u\u0308ber.md"]);
  expect((await index.find("CART")).paths).toEqual(["cart/", "src/Cart.js", "carts.js", "my-cart.js", "cart/index.js", "chart.js"]);
  expect((await index.find("./src/")).paths).toEqual(["src/", "src/Cart.js"]);
  expect((await index.find("über")).paths).toEqual(["u\u0308ber.md"]);
  expect((await index.find("")).paths.slice(-3)).toEqual([".env", "cart/index.js", "src/Cart.js"]);
  expect(await index.find(".*")).toEqual({ paths: [] });
});

test("the best matches are found among many, and too many files are reported", async () => {
  const found = await (await PathIndex.of(numbered(LIMITS.searchedPaths + 1))).find("file-1999");
  expect([found.paths[0], found.paths.length, found.incomplete]).toEqual(["file-1999.ts", LIMITS.pathMatches, true]);
});

test("a long list is read once for many searches, a short one and a failure each time", async () => {
  const search = new PathSearch();
  const reads: string[] = [];
  const find = (key: string, count: number) =>
    search.find(key, "", async () => {
      reads.push(key);
      if (count === 0) throw new Error("unreadable");
      return numbered(count);
    });
  for (let round = 0; round < 2; round++) await find("long", 1000);
  for (let round = 0; round < 2; round++) await find("short", 1);
  for (let round = 0; round < 2; round++) await expect(find("broken", 0)).rejects.toThrow("unreadable");
  expect(reads).toEqual(["long", "short", "short", "broken", "broken"]);
});

test("a workspace is listed without ignored folders, and without what lies behind links", async () => {
  const [workspace, outside] = [await temporaryFolder(), await temporaryFolder()];
  for (const folder of ["src", "dist", "node_modules"]) {
    await mkdir(join(workspace, folder));
    await writeFile(join(workspace, folder, "a\nb"), "");
  }
  await writeFile(join(workspace, ".gitignore"), "dist\n");
  await writeFile(join(outside, "other"), "");
  await symlink(outside, join(workspace, "link"));
  expect((await listPaths(workspace)).sort()).toEqual([".gitignore", "link", "src/", "src/a\nb"]);
  expect(await listPaths(join(outside, "missing"))).toEqual([]);
});
