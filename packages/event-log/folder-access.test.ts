import { chmodSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { makePrivateFolder } from "./folder-access.ts";

test.each([
  ["755", "700", true],
  ["750", "750", true],
  ["2775", "2770", true],
  ["1777", "1777", false],
])("a data folder with the mode %s gets %s", (before, after, isPrivate) => {
  const folder = mkdtempSync(join(tmpdir(), "private-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  chmodSync(folder, before);
  expect(makePrivateFolder(folder)).toBe(isPrivate);
  expect((statSync(folder).mode & 0o7777).toString(8)).toBe(after);
});
