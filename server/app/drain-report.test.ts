import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { readDrainReport } from "./drain-report.ts";

test("a report that a full disk has left empty counts as an incomplete drain", async () => {
  const dataDir = await temporaryFolder();
  expect(readDrainReport(dataDir)).toBeNull();
  writeFileSync(join(dataDir, "drain-report"), "");
  expect(readDrainReport(dataDir)?.state).toBe("draining");
});
