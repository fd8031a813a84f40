import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { isFolderLocked, lockFolder } from "./folder-lock.ts";

test("a damaged lock file does not prevent a start, and still excludes a second gateway", () => {
  const root = mkdtempSync(join(tmpdir(), "folder-lock-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const name of ["gateway.lock", "gateway.lock-journal"]) writeFileSync(join(root, name), Buffer.alloc(9000, 7));
  const unlock = lockFolder(root);
  expect(() => lockFolder(root)).toThrow("Another gateway is using this data folder.");
  unlock();
  expect(isFolderLocked(root)).toBe(false);
});
