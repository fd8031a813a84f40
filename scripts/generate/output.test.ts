import { appendFile, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { differences, GENERATED_FOLDERS, removeStrays, strayDifferences, writeFiles } from "./output.ts";
import { generatedFiles } from "./test/repository-copy.ts";

const inEachFolder = (name: string) => GENERATED_FOLDERS.map((folder) => `${folder}/${name}`);
const [EDITED, MISSING] = [inEachFolder("edited.ts"), inEachFolder("deep/missing.ts")];
const STRAYS = [...inEachFolder("deep/er/old.json"), ...inEachFolder(".hidden")];
const FILES = new Map([...EDITED, ...MISSING, ...inEachFolder("unchanged.ts")].map((path) => [path, `Content of ${path}`]));

test("generated files that differ, are missing or are left over are reported, and writing repairs them and no other", async () => {
  const root = await temporaryFolder();
  expect(writeFiles(root, FILES)).toBe(FILES.size);
  for (const path of EDITED) await appendFile(join(root, path), " ");
  for (const path of MISSING) await rm(join(root, path));
  for (const path of STRAYS) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), "");
  }
  const expected = [
    ...EDITED.map((path) => `differs: ${path}`),
    ...MISSING.map((path) => `missing: ${path}`),
    ...STRAYS.map((path) => `no longer generated: ${path}`),
  ];
  expect([...differences(root, FILES), ...strayDifferences(root, FILES)].sort()).toEqual(expected.sort());

  expect(writeFiles(root, FILES) + removeStrays(root, FILES)).toBe(expected.length);
  expect(await generatedFiles(root)).toEqual([...FILES.keys()].sort());
  for (const [path, content] of FILES) expect(await readFile(join(root, path), "utf8")).toBe(content);
});
