import { chmodSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { stampOf } from "./folder-scan.ts";

function write(path: string, text: string): void {
  writeFileSync(path, text);
  utimesSync(path, 1000, 1000);
}

test.each([
  ["new content of the same size and time", (path: string) => write(path, "new")],
  ["a new mode", (path: string) => chmodSync(path, 0o755)],
])("a file with %s is stored again", async (_, change) => {
  const path = join(await temporaryFolder(), "file");
  write(path, "old");
  const before = statSync(path);
  // The clock of a file system advances in ticks.
  while (statSync(path).ctimeMs === before.ctimeMs) change(path);
  expect(stampOf(statSync(path))).not.toBe(stampOf(before));
});
