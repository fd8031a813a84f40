import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { cached } from "./cache.ts";

/** Returns a repository with a step whose result is the number of its runs. */
async function repository() {
  const root = await temporaryFolder();
  const write = (path: string, content: string) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
  };
  for (const path of ["node_modules/.package-lock.json", "code/step.ts", "spec/read.tsp", "spec/other.tsp"]) write(path, "before");
  let runs = 0;
  const run = (inputs = { limit: 1 }) =>
    cached(root)({
      name: "step",
      code: ["code"],
      inputs,
      run(dependOn) {
        dependOn("spec/read.tsp");
        return ++runs;
      },
    });
  await run();
  return { root, write, run };
}

test("a step does not run again while its inputs have the same contents", async () => {
  const { write, run } = await repository();
  write("spec/read.tsp", "before");
  write("spec/other.tsp", "after");
  write("code/step.test.ts", "after");
  expect(await run()).toBe(1);
});

test.each([
  ["a file that it has read", "spec/read.tsp"],
  ["its code", "code/step.ts"],
  ["the files of its code", "code/new.ts"],
  ["the installed packages", "node_modules/.package-lock.json"],
  ["its entry in the cache", "node_modules/.cache/generate/step"],
])("a step runs once more after a change of %s", async (_, path) => {
  const { write, run } = await repository();
  write(path, "after");
  expect([await run(), await run()]).toEqual([2, 2]);
});

test("a step runs again after its file was deleted, and with other inputs", async () => {
  const { root, run } = await repository();
  rmSync(join(root, "spec/read.tsp"));
  expect(await run()).toBe(2);
  expect(await run({ limit: 2 })).toBe(3);
});

test("a cache that cannot be written only costs time", async () => {
  const { root, write, run } = await repository();
  rmSync(join(root, "node_modules/.cache"), { recursive: true });
  write("node_modules/.cache", "not a folder");
  expect([await run(), await run()]).toEqual([2, 3]);
});
