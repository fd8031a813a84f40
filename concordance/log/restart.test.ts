import { statSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { temporaryFolder } from "../testing/temporary-folder.ts";
import { LogFolder, SEGMENT_BYTES } from "./log-folder.ts";
import { bytesOf } from "./testing/read-folder.ts";
import { commands, openTestLog, persist } from "./testing/test-log.ts";

/*
 * The data of a killed process may only be in the cache of the system. A power cut cannot be caused here, so these tests check what the
 * next process makes durable.
 */

test("a start writes the last write again, because its sync may have failed", async () => {
  const folder = await temporaryFolder();
  const first = await openTestLog(folder, { segmentBytes: 10_000 });
  first.log.persist(persist(1, { hardState: { term: 1, vote: "n1" }, entries: commands(1, 1, ["a", "b"]) }));
  await first.persisted(1);
  await first.log.close();
  const path = join(folder, "raft-00000001.wal");
  const before = bytesOf(folder)["raft-00000001.wal"];
  utimesSync(path, 0, 0);
  const second = await openTestLog(folder, { segmentBytes: 10_000 });
  expect(statSync(path).mtimeMs).toBeGreaterThan(0);
  await second.log.close();
  expect(bytesOf(folder)["raft-00000001.wal"]).toBe(before);
});

test("a start makes the names of the files durable, because the previous process may have been killed before it did", async () => {
  const folder = await temporaryFolder();
  await (await openTestLog(folder)).log.close();
  const sync = vi.spyOn(LogFolder.prototype, "sync");
  const { log } = await openTestLog(folder);
  expect(sync).toHaveBeenCalled();
  await log.close();
});

test("a folder stays locked until its files are in order, also if the log is closed twice", async () => {
  const folder = await temporaryFolder();
  const { log, persisted } = await openTestLog(folder);
  log.persist(persist(1, { hardState: { term: 1, vote: null }, entries: commands(1, 1, ["x".repeat(SEGMENT_BYTES / 2)]) }));
  await persisted(1);
  const closing = log.close();
  await log.close();
  // The next file is allocated after that write.
  expect(statSync(join(folder, "raft-00000002.wal")).size).toBe(SEGMENT_BYTES);
  await closing;
});
