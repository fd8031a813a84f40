import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { expectSuccess } from "../test/script.ts";

test("the paths are replaced in more files than a process may open at once", async () => {
  const folder = await temporaryFolder();
  const paths = Array.from({ length: 1100 }, (_, index) => join(folder, `${index}.js`));
  for (const path of paths) writeFileSync(path, 'import "./other.ts";');
  const script = 'await (await import("./scripts/build/compile.ts")).nameCompiledFiles(process.argv[1])';
  await expectSuccess("sh", "-c", 'ulimit -n 1024 && exec "$@"', "sh", process.execPath, "--input-type=module", "-e", script, folder);
  expect(new Set(paths.map((path) => readFileSync(path, "utf8")))).toEqual(new Set(['import "./other.js";']));
});
