import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Database from "better-sqlite3";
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

test("only a gateway counts as the user of a folder, not another check or a damaged file", () => {
  const root = mkdtempSync(join(tmpdir(), "folder-lock-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  writeFileSync(join(root, "gateway.lock"), Buffer.alloc(9000, 7));
  expect(isFolderLocked(root)).toBe(false);
  const unlock = lockFolder(root);
  expect(isFolderLocked(root)).toBe(true);
  unlock();
  const otherCheck = new Database(join(root, "gateway.lock")).exec("BEGIN; SELECT * FROM sqlite_schema");
  expect(isFolderLocked(root)).toBe(false);
  otherCheck.close();
});
