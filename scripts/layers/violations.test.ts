import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { layerViolations } from "./violations.ts";

/** Checks a checkout that has only these files. */
async function check(files: Readonly<Record<string, string>>): Promise<string[]> {
  const root = await temporaryFolder();
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), text);
  }
  return layerViolations(root);
}

const TYPE = "export type T = string;\n";

test("an import of an upper layer is reported, even of a type, with what the folder is for", async () => {
  const violations = await check({
    "server/app/app.ts": 'import type { T } from "../core/storage/a.ts";\nexport type App = T;\n',
    "server/core/storage/a.ts": 'import type { App } from "../../app/app.ts";\nexport type T = App;\n',
  });
  expect(violations).toHaveLength(1);
  expect(violations[0]).toMatch(/^server\/core\/storage\/a\.ts imports server\/app\/app\.ts\n.*holds what every part of the gateway uses/);
});

test("the layers inside a folder are checked too", async () => {
  const files = { "server/transports/http/a.ts": 'export type { T } from "../pipeline/b.ts";\n', "server/transports/pipeline/b.ts": TYPE };
  expect(await check(files)).toEqual([]);
  const reversed = { "server/transports/pipeline/a.ts": 'export type { T } from "../http/b.ts";\n', "server/transports/http/b.ts": TYPE };
  expect(await check(reversed)).toHaveLength(1);
});

test("an import of a folder of the same layer is reported unless it is listed", async () => {
  const listed = { "server/core/security/a.ts": 'export type { T } from "../config/b.ts";\n', "server/core/config/b.ts": TYPE };
  expect(await check(listed)).toEqual([]);
  const unlisted = { "server/core/config/a.ts": 'export type { T } from "../security/b.ts";\n', "server/core/security/b.ts": TYPE };
  expect(await check(unlisted)).toHaveLength(1);
});

test("a new feature needs no entry, and features may not import each other in a cycle", async () => {
  const files = { "server/features/a/a.ts": 'export type { T } from "../b/b.ts";\n', "server/features/b/b.ts": TYPE };
  expect(await check(files)).toEqual([]);
  const back = { "server/features/b/c.ts": 'export type { T } from "../a/d.ts";\n', "server/features/a/d.ts": TYPE };
  expect(await check({ ...files, ...back })).toEqual([expect.stringContaining("These folders import each other.")]);
});

test("a folder without a layer is reported", async () => {
  const violations = await check({ "server/new/a.ts": 'export type { T } from "../core/util/b.ts";\n', "server/core/util/b.ts": TYPE });
  expect(violations).toEqual([expect.stringContaining("The folder is in no layer.")]);
});

test("folders of other products may not import each other in a ring", async () => {
  const violations = await check({
    "clients/a/a.ts": 'export type { T } from "../b/b.ts";\n',
    "clients/b/b.ts": TYPE,
    "clients/b/c.ts": 'export type { T } from "../a/d.ts";\n',
    "clients/a/d.ts": TYPE,
  });
  expect(violations).toHaveLength(1);
  expect(violations[0]).toMatch(/^clients\/[ab] → clients\/[ab]/);
  expect(violations[0]).toContain("clients/b/c.ts imports clients/a/d.ts\n");
});

test("the console imports neither the CLI nor the SDK by a relative path", async () => {
  const violations = await check({
    "clients/console/a.ts": 'export type { T } from "../cli/b.ts";\nexport type { T as U } from "../typescript/src/index.ts";\n',
    "clients/cli/b.ts": TYPE,
    "clients/typescript/src/index.ts": TYPE,
  });
  expect(violations).toEqual([expect.stringContaining("clients/shared/"), expect.stringContaining("Import #sdk")]);
});

test.each([
  'import "./a.ts";',
  'import type { T } from "./a.ts";',
  'export * from "./a.ts";',
  'await import("./a.ts");',
  'type U = typeof import("./a.ts");',
  'import "./a.js";',
  'import "#a";',
  'import "#spec/a";',
])("files may not import each other, also outside the layers: %s", async (back) => {
  const violations = await check({
    "package.json": JSON.stringify({ imports: { "#a": "./spec/testing/a.ts", "#spec/*": "./spec/testing/*.ts" } }),
    "spec/testing/a.ts": 'import "./b.tsx";',
    "spec/testing/b.tsx": 'import "./c.ts";',
    "spec/testing/c.ts": back,
    "spec/testing/d.ts": 'import "./a.ts";',
  });
  expect(violations).toEqual([expect.stringMatching(/^(spec\/testing\/[abc]\.tsx?( → |\n)){4} +These files import each other/)]);
});

test("a folder counts the imports of its subfolders", async () => {
  const violations = await check({
    "clients/a/inner/a.ts": 'import "../../b/b.ts";',
    "clients/b/b.ts": 'import "../a/c.ts";',
    "clients/a/c.ts": TYPE,
  });
  expect(violations).toEqual([expect.stringContaining("clients/a/inner/a.ts imports clients/b/b.ts")]);
});

test("tests may import anything", async () => {
  const files = { "server/core/storage/a.test.ts": 'import "../../app/app.ts";\n', "server/app/app.ts": TYPE };
  expect(await check(files)).toEqual([]);
});

test("an import of another product is reported", async () => {
  const violations = await check({
    "clients/a/a.ts": 'export type { T } from "../../server/core/util/b.ts";\n',
    "server/core/util/b.ts": TYPE,
  });
  expect(violations).toEqual([expect.stringContaining("Products import nothing from each other")]);
});

test("an import of a product is reported in a folder that products share", async () => {
  const violations = await check({
    "packages/event-log/a.ts": 'export type { T } from "../../server/core/util/b.ts";\n',
    "server/core/util/b.ts": TYPE,
  });
  expect(violations).toEqual([expect.stringContaining("log/ runs without the products")]);
});
