import { readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { testWith } from "../../scripts/test/needs.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";
import { readFolder } from "./testing/read-folder.ts";
import { commands, openTestLog, persist } from "./testing/test-log.ts";

testWith("Linux")("a file that is no longer needed is kept until the next one has its first write", async () => {
  const folder = await temporaryFolder();
  const options = { segmentBytes: 10_000 };
  const before = await openTestLog(folder, options);
  before.log.persist(persist(1, { hardState: { term: 1, vote: "n1" }, entries: commands(1, 1, ["x".repeat(9_000)]) }));
  await before.persisted(1);
  // Also waits until the next file is allocated.
  await before.log.close();
  const next = join(folder, "raft-00000002.wal");
  const zeros = readFileSync(next);
  const { log, failures, persisted } = await openTestLog(folder, options);
  rmSync(next);
  symlinkSync("/dev/full", next);
  // Fills the first file, and makes all of its entries superfluous.
  log.persist(persist(1, { entries: commands(2, 1, ["y".repeat(1_000)]) }));
  log.persist(persist(2, { snapshot: { index: 500, term: 1, membership: [] } }));
  const isReported = persisted(2);
  await new Promise(process.nextTick);
  log.persist(persist(3, { entries: commands(501, 1, ["z"]) }));
  await isReported;
  await log.close();
  expect(failures).toMatchObject([{ code: "ENOSPC" }]);
  rmSync(next);
  writeFileSync(next, zeros);
  expect(readFolder(folder)).toEqual({ hardState: { term: 1, vote: "n1" }, base: { index: 500, term: 1 }, entries: [], notices: [] });
});
