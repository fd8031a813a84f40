import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { testWith } from "../../scripts/test/needs.ts";
import { useSample } from "../../scripts/test/sample.ts";
import { Random } from "../simulation/random.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";
import { openLog, type StoredLogState } from "./log-file.ts";
import { LogFolder } from "./log-folder.ts";
import { crashImage } from "./testing/crash-image.ts";
import { plain, ScriptedLog } from "./testing/scripted-log.ts";
import { commands, persist } from "./testing/test-log.ts";
import { startWriter, type WriterProcess } from "./testing/writer-process.ts";
import { OldLog } from "./version-1/testing/old-log.ts";

const sample = useSample();
const ROUNDS = sample.size(4, 40);

/** Reads the log like the next process. */
async function reopen(folder: string): Promise<StoredLogState> {
  const failures: Error[] = [];
  const { log, stored } = await openLog(folder, { onPersisted: () => undefined, onFailure: (error) => failures.push(error) });
  await log.close();
  expect(failures).toEqual([]);
  return stored;
}

/** Checks that the log equals the expected content after some write, not before the last reported one. */
function expectAtLeast(stored: StoredLogState, seed: number, before: StoredLogState, reported: number): void {
  const found = plain(stored);
  const script = new ScriptedLog(seed, before);
  while (script.lastId < reported) script.next();
  for (let ahead = 0; ahead < 40; ahead += 1) {
    const { hardState, base, entries } = script.contents;
    const isSame = base.index === found.base.index && entries.length === found.entries.length && hardState.term === found.hardState.term;
    if (isSame && JSON.stringify(plain(script.contents)) === JSON.stringify(found)) return;
    script.next();
  }
  expect.fail(
    `The log of seed ${seed} is none of those after write ${reported}: it has ${found.entries.length} entries after ${found.base.index}.`,
  );
}

function start(args: readonly string[], ulimit?: number): WriterProcess {
  const writer = startWriter(args, ulimit);
  onTestFinished(() => {
    writer.kill();
  });
  return writer;
}

test("all reported writes survive killing the process under load", async () => {
  const folder = await temporaryFolder();
  const random = new Random(sample.seed);
  let before = await reopen(folder);
  for (let round = 1; round <= ROUNDS; round += 1) {
    const writer = start([folder, `${round}`]);
    // In every fourth round, kill it while it opens or creates the log.
    if (round % 4 === 0) await delay(random.below(400));
    else {
      await writer.printed(2);
      await delay(random.below(500));
    }
    writer.kill();
    expect(await writer.ended).toBe("");
    const stored = await reopen(folder);
    expectAtLeast(stored, round, before, writer.lastReport());
    before = stored;
  }
});

test("a log of version 1 survives killing the process while it is converted", async () => {
  const folder = await temporaryFolder();
  const old = new OldLog(new LogFolder(folder), { cluster: "c1", node: "n1", hardState: { term: 1, vote: null } });
  old.persist(persist(1, { entries: commands(1, 1, new Array(30_000).fill("x".repeat(300))) }));
  const image = await crashImage(folder);
  old.close();
  const converted = await crashImage(image);
  const before = await reopen(converted);
  expect(before.entries).toHaveLength(30_000);
  const random = new Random(sample.seed);
  for (let round = 1; round <= ROUNDS / 2; round += 1) {
    const next = await crashImage(image);
    const writer = start([next, `${round}`]);
    await delay(100 + random.below(500));
    writer.kill();
    await writer.ended;
    expectAtLeast(await reopen(next), round, before, writer.lastReport());
  }
});

test.each(["exit", "throw"])("a process that ends without closing the log (%s) loses no reported write", async (how) => {
  const folder = await temporaryFolder();
  let before = await reopen(folder);
  for (let round = 1; round <= 3; round += 1) {
    const writer = start([folder, `${round}`, how]);
    await writer.ended;
    expect(writer.lastReport()).toBeGreaterThan(100);
    const stored = await reopen(folder);
    expectAtLeast(stored, round, before, writer.lastReport());
    before = stored;
  }
});

testWith("bash")("a failed disk write is reported once, and earlier reported writes survive", async () => {
  const folder = await temporaryFolder();
  const before = await reopen(folder);
  // More than the size of a file that is allocated in advance.
  const writer = start([folder, "5"], 300);
  await writer.ended;
  const failures = writer.lines.filter((line) => line.startsWith("failure"));
  expect(failures).toEqual([
    "failure The log could not be written, because of an error of the disk or file system (EFBIG). Check them, then start the node again.",
  ]);
  expect(writer.lines.at(-1)).toBe(failures[0]);
  expect(writer.lastReport()).toBeGreaterThan(10);
  expectAtLeast(await reopen(folder), 5, before, writer.lastReport());
});

testWith("bash")("a disk error while creating a log is reported to the caller", async () => {
  const folder = await temporaryFolder();
  const writer = start([folder, "5"], 16);
  expect(await writer.ended).toMatch(/The log could not be written, because of an error of the disk or file system \(\w+\)/);
  expect((await reopen(folder)).identity).toBeNull();
});

test("rejects a second process on the same folder without disturbing the first; a killed process is no obstacle", async () => {
  const folder = await temporaryFolder();
  const first = start([folder, "1"]);
  await first.printed(3);
  const second = start([folder, "1"]);
  expect(await second.ended).toMatch(
    "Another process uses this data folder (concordance.lock is locked). Stop it, or use another folder for this node.",
  );
  expect(second.lines).toEqual([]);
  await expect(reopen(folder)).rejects.toMatchObject({ code: "in_use" });
  await first.printed(first.lines.length + 10);
  expect(first.lines.filter((line) => line.startsWith("failure"))).toEqual([]);
  first.kill();
  await first.ended;
  expect((await reopen(folder)).identity).toEqual({ cluster: "c1", node: "n1" });
});

test("rejects opening a folder twice in one process", async () => {
  const folder = await temporaryFolder();
  const options = { onPersisted: () => undefined, onFailure: () => undefined };
  const { log } = await openLog(folder, options);
  await expect(openLog(folder, options)).rejects.toMatchObject({ code: "in_use" });
  await log.create({ cluster: "c", node: "n" });
  await expect(openLog(folder, options)).rejects.toMatchObject({ code: "in_use" });
  await log.close();
  expect((await reopen(folder)).identity).toEqual({ cluster: "c", node: "n" });
});
