import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { range, useSample } from "../../scripts/test/sample.ts";
import type { Entry } from "../raft/entry.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";
import { type LogFile, openLog } from "./log-file.ts";
import { crashImage } from "./testing/crash-image.ts";
import { readFolder } from "./testing/read-folder.ts";
import { plain, ScriptedLog } from "./testing/scripted-log.ts";
import { commands, openTestLog, persist } from "./testing/test-log.ts";

const ignore = { onPersisted: () => undefined, onFailure: () => undefined };

const sample = useSample();

test("opening a folder without a log reports that, also repeatedly", async () => {
  const folder = join(await temporaryFolder(), "new", "folder");
  for (let round = 0; round < 2; round += 1) {
    const { log, stored } = await openLog(folder, ignore);
    expect(stored).toEqual({ identity: null, hardState: { term: 0, vote: null }, base: { index: 0, term: 0 }, entries: [], notices: [] });
    await log.close();
  }
});

test("a log has its initial content", async () => {
  const folder = await temporaryFolder();
  const first = await openLog(folder, ignore);
  await first.log.create({ cluster: "c ä", node: "n=1", base: { index: 70, term: 4 }, hardState: { term: 5, vote: "n2" } });
  await expect(first.log.create({ cluster: "c2", node: "n2" })).rejects.toThrow("A log can only be created after `open`");
  await first.log.close();
  const second = await openLog(folder, ignore);
  expect(second.stored).toEqual({
    identity: { cluster: "c ä", node: "n=1" },
    hardState: { term: 5, vote: "n2" },
    base: { index: 70, term: 4 },
    entries: [],
    notices: [],
  });
  await expect(second.log.create({ cluster: "c2", node: "n2" })).rejects.toThrow("A log can only be created after `open`");
  await second.log.close();
});

test("entries of all kinds and sizes are restored unchanged", async () => {
  const folder = await temporaryFolder();
  const { log } = await openTestLog(folder);
  const texts = [
    "",
    "{}",
    "ä€😀\u0000\u001f",
    "x".repeat(1_000_000),
    "y".repeat(4_000_000),
    ...Array.from({ length: 200 }, (_, n) => `${n}`),
  ];
  const entries: Entry[] = [
    { index: 1, term: 1, kind: "noop", payload: null },
    { index: 2, term: 1, kind: "membership", payload: [{ id: "n1", address: "a\ud800:1", role: "voter" }] },
    ...commands(3, 1, texts),
    { index: 3 + texts.length, term: 3, kind: "noop", payload: null },
  ];
  log.persist(persist(1, { hardState: { term: 3, vote: null }, entries }));
  await log.close();
  const again = await openTestLog(folder);
  expect(again.stored.entries).toEqual(entries);
  await again.log.close();
});

test("writes are reported in order, waiting ones together, and all of them survive closing", async () => {
  const folder = await temporaryFolder();
  const { log, reports, failures } = await openTestLog(folder);
  const all = Array.from({ length: 1000 }, (_, n) => commands(n + 1, 1, [`${n}`])).flat();
  for (const entry of all) log.persist(persist(entry.index, { hardState: { term: 1, vote: "n1" }, entries: [entry] }));
  await log.close();
  expect(reports.at(-1)).toBe(1000);
  expect(reports).toEqual(reports.toSorted((one, other) => one - other));
  expect(reports.length).toBeLessThan(300);
  expect(failures).toEqual([]);
  const again = await openTestLog(folder);
  expect(again.stored.entries).toEqual(all);
  await again.log.close();
});

test("after random writes, the log equals the simulator's disk, however it is closed", async () => {
  for (const seed of sample.oneIn(5, range(1, 13))) {
    let folder = await temporaryFolder();
    let script = new ScriptedLog(seed);
    for (let round = 0; round < 4; round += 1) {
      // Small files, so that the log continues in the next one and uses old ones again all the time.
      const { log, stored, persisted } = await openTestLog(folder, { segmentBytes: seed % 2 === 0 ? 20_000 : 200_000 });
      expect(plain(stored), `seed ${seed}, round ${round}`).toEqual(plain(script.contents));
      script = new ScriptedLog(seed * 100 + round, script.contents);
      for (let step = 0; step < 60; step += 1) {
        const write = script.next();
        if (write.kind === "persist") log.persist(write);
        else log.compact(write.index, write.term);
        if (seed % 3 === 0 && step % 5 === 0) await persisted(script.lastId);
      }
      // The last write is reported, so all earlier ones are durable, whether they were reported or not.
      log.persist(persist(script.lastId + 1, {}));
      await persisted(script.lastId + 1);
      if (round % 2 === 0) folder = await crashImage(folder);
      await log.close();
    }
  }
});

test("a snapshot replaces the log, and compacted entries do not return", async () => {
  const folder = await temporaryFolder();
  const { log, persisted } = await openTestLog(folder);
  const texts = Array.from({ length: 3000 }, (_, n) => `${n}`);
  log.persist(persist(1, { hardState: { term: 1, vote: null }, entries: commands(1, 1, texts) }));
  log.compact(2000, 1);
  log.compact(1500, 1);
  log.persist(persist(2, { snapshot: { index: 5000, term: 2, membership: [] }, hardState: { term: 2, vote: null } }));
  log.persist(persist(3, { entries: commands(5001, 2, ["after"]) }));
  await persisted(3);
  await log.close();
  const again = await openTestLog(folder);
  expect(again.stored).toMatchObject({ base: { index: 5000, term: 2 }, entries: commands(5001, 2, ["after"]) });
  await again.log.close();
});

test("a file is removed only with its last entry, wherever a compaction ends", async () => {
  const [folder, count] = [await temporaryFolder(), 25];
  const write = async (change: (log: LogFile) => void) => {
    const { log, persisted } = await openTestLog(folder, { segmentBytes: 10_000 });
    change(log);
    await persisted(1);
    // Also waits until the files are in order.
    await log.close();
  };
  for (let index = 1; index <= count; index += 1) {
    await write((log) => log.persist(persist(1, { hardState: { term: 1, vote: null }, entries: commands(index, 1, ["x".repeat(1000)]) })));
  }
  for (let base = 1; base < count; base += 1) {
    await write((log) => {
      log.compact(base, 1);
      log.persist(persist(1, { hardState: { term: base, vote: null } }));
    });
    expect(readFolder(folder)?.entries, `after ${base}`).toHaveLength(count - base);
  }
  expect(readdirSync(folder)).not.toContain("raft-00000001.wal");
});

test("files with compacted entries are used again", async () => {
  const folder = await temporaryFolder();
  const { log, persisted } = await openTestLog(folder);
  log.persist(persist(1, { hardState: { term: 1, vote: null } }));
  const size = 300;
  for (let id = 2; id < 300; id += 1) {
    const first = (id - 2) * size + 1;
    log.persist(persist(id, { entries: commands(first, 1, new Array(size).fill("x".repeat(200))) }));
    if (id % 30 === 0) log.compact(first - 1, 1);
    await persisted(id);
  }
  await log.close();
  const files = readdirSync(folder).filter((name) => name.endsWith(".wal"));
  const sizes = files.map((name) => statSync(join(folder, name)).size);
  expect(sizes.reduce((sum, size) => sum + size, 0)).toBeLessThan(20_000_000);
  const again = await openTestLog(folder);
  expect(again.stored).toMatchObject({ base: { index: 268 * size, term: 1 }, entries: { length: 30 * size } });
  await again.log.close();
});

test.each([
  ["an entry that does not follow", { entries: commands(7, 1, ["x"]) }, "Entry 7 does not follow entry 2."],
  ["a truncation of compacted entries", { truncateFrom: 1 }, "Entry 1 cannot be truncated: it is compacted."],
])("%s is a failure, and nothing is reported afterwards", async (_, fields, message) => {
  const folder = await temporaryFolder();
  const { log, reports, failures, persisted } = await openTestLog(folder);
  log.persist(persist(1, { hardState: { term: 1, vote: null }, entries: commands(1, 1, ["a", "b"]) }));
  await persisted(1);
  // A failure reverts its complete transaction, so run the compaction in an earlier one.
  log.compact(1, 1);
  log.persist(persist(2, {}));
  await persisted(2);
  log.persist(persist(3, fields));
  log.persist(persist(4, { entries: commands(3, 1, ["c"]) }));
  await expect(persisted(4)).rejects.toThrow(message);
  await log.close();
  expect(reports).toEqual([1, 2]);
  expect(failures).toHaveLength(1);
  const again = await openTestLog(folder);
  expect(plain(again.stored).entries).toEqual(["2 1 command b"]);
  await again.log.close();
});

test("a write before the log was created is a failure", async () => {
  const failures: Error[] = [];
  const { log } = await openLog(await temporaryFolder(), { ...ignore, onFailure: (error) => failures.push(error) });
  log.persist(persist(1, {}));
  await log.close();
  expect(failures.map(({ message }) => message)).toEqual([expect.stringContaining("The log is not open.")]);
});
