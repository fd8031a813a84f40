import { readFileSync, truncateSync, writeFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Database from "better-sqlite3";
import { afterAll, beforeAll, expect, test } from "vitest";
import { range, useSample } from "../../../scripts/test/sample.ts";
import { Random } from "../../simulation/random.ts";
import { metaChecksum } from "../checksums.ts";
import { openLog } from "../log-file.ts";
import { LogFolder } from "../log-folder.ts";
import { copyLog, crashImage } from "../testing/crash-image.ts";
import { bytesOf, type Found, readFolder, refusalOf } from "../testing/read-folder.ts";
import { commands, persist } from "../testing/test-log.ts";
import { entryChecksum } from "./log-reader.ts";
import { OldLog } from "./testing/old-log.ts";

const sample = useSample();

/**
 * A log with twenty entries: twelve in the database and, if it was not closed, eight in four transactions of the write-ahead log.
 */
let templates: { readonly closed: string; readonly open: string };

beforeAll(async () => {
  const closed = await mkdtemp(join(tmpdir(), "concordance-"));
  const identity = { cluster: "c1", node: "n1" };
  const first = new OldLog(new LogFolder(closed), identity);
  first.persist(persist(1, { hardState: { term: 2, vote: "n1" }, entries: commands(1, 1, new Array(12).fill("payload of the database")) }));
  first.close();
  const second = new OldLog(new LogFolder(closed), identity);
  for (let id = 1; id <= 4; id += 1) {
    second.persist(persist(id, { entries: commands(11 + 2 * id, 2, new Array(2).fill(`payload of the write-ahead log ${id}`)) }));
  }
  const open = await mkdtemp(join(tmpdir(), "concordance-"));
  await copyLog(closed, open);
  truncateSync(join(open, "raft.db-wal"), 32 + second.frames * (24 + 8192));
  second.close();
  templates = { closed, open };
});

afterAll(async () => {
  for (const folder of Object.values(templates)) await rm(folder, { recursive: true });
});

function makeLog(isClosed: boolean): Promise<string> {
  return crashImage(isClosed ? templates.closed : templates.open);
}

function flip(path: string, position: number, mask = 0x01): void {
  const bytes = readFileSync(path);
  bytes.writeUInt8(bytes.readUInt8(position) ^ mask, position);
  writeFileSync(path, bytes);
}

const whole: Found = {
  hardState: { term: 2, vote: "n1" },
  base: { index: 0, term: 0 },
  entries: Array.from({ length: 20 }, (_, position) => {
    if (position < 12) return `${position + 1} 1 command payload of the database`;
    return `${position + 1} 2 command payload of the write-ahead log ${Math.floor((position - 10) / 2)}`;
  }),
  notices: [],
};

test.each([true, false])("accepts an undamaged log (closed: %s)", async (isClosed) => {
  expect(readFolder(await makeLog(isClosed))).toEqual(whole);
});

test.each([
  ["raft.db", true],
  ["raft.db", false],
  ["raft.db-wal", false],
])("whichever byte of %s changes (closed: %s), the log is rejected and left unchanged, or complete", async (file, isClosed) => {
  const folder = await makeLog(isClosed);
  const path = join(folder, file);
  const original = readFileSync(path);
  const random = new Random(7);
  const positions = [...range(0, 100), ...Array.from({ length: 300 }, () => random.below(original.length))];
  const flips = positions.map((position) => ({ position, mask: 1 << random.below(8) }));
  for (const { position, mask } of sample.oneIn(8, flips)) {
    flip(path, position, mask);
    const before = bytesOf(folder);
    // Some bytes of the database have no meaning, but every byte of the write-ahead log has.
    if (refusalOf(folder) === null) expect([file, readFolder(folder)], `byte ${position}`).toEqual(["raft.db", whole]);
    expect(bytesOf(folder), `byte ${position}`).toEqual(before);
    writeFileSync(path, original);
  }
  expect(readFolder(folder)).toEqual(whole);
});

test("every byte of the write-ahead log up to the last reported one matters", async () => {
  const folder = await makeLog(false);
  const path = join(folder, "raft.db-wal");
  const original = readFileSync(path);
  for (const position of sample.oneIn(
    8,
    range(0, original.length).filter((at) => at % 97 === 0),
  )) {
    flip(path, position, 0x80);
    expect(refusalOf(folder), `byte ${position}`).toMatch(/^damaged: (The header of )?raft\.db-wal is damaged/);
    writeFileSync(path, original);
  }
});

test("every byte of the mark matters", async () => {
  const folder = await makeLog(false);
  const path = join(folder, "raft.mark");
  const original = readFileSync(path);
  for (let position = 0; position < original.length; position += 1) {
    flip(path, position);
    expect(refusalOf(folder)).toMatch(/^damaged: raft\.mark fails its checksum\./);
    writeFileSync(path, original);
  }
  writeFileSync(path, original.subarray(0, 31));
  expect(refusalOf(folder)).toMatch(/^damaged: raft\.mark has 31 bytes instead of 32\./);
});

test.each([
  ["the payload of an entry", "payload of the database", "damaged: raft.db: entry 12 fails its checksum."],
  ["the hard state", '"vote"', 'damaged: raft.db: the row "hard_state" of meta fails its checksum.'],
  ["the base", '"index"', 'damaged: raft.db: the row "base" of meta fails its checksum.'],
  ["the header", "SQLite format", "damaged: raft.db is not a SQLite file, or its header is damaged."],
  ["the schema", "CREATE TABLE entries", "damaged: raft.db cannot be read: malformed database schema"],
])("detects a changed byte in %s of the database", async (_, text, message) => {
  const folder = await makeLog(true);
  const path = join(folder, "raft.db");
  flip(path, readFileSync(path).indexOf(text) + 3);
  expect(refusalOf(folder)?.slice(0, message.length)).toBe(message);
});

test.each([
  ["UPDATE entries SET term = 2 WHERE idx = 5", "damaged: raft.db: entry 5 fails its checksum."],
  ["UPDATE entries SET kind = 0 WHERE idx = 5", "damaged: raft.db: entry 5 fails its checksum."],
  ["UPDATE entries SET kind = 7 WHERE idx = 5", "damaged: raft.db: entry 5 has the unknown kind 7."],
  ["UPDATE entries SET payload = 'payload' WHERE idx = 5", "damaged: raft.db: entry 5 fails its checksum."],
  ["UPDATE entries SET checksum = checksum + 1 WHERE idx = 20", "damaged: raft.db: entry 20 fails its checksum."],
  ["DELETE FROM entries WHERE idx = 5", "damaged: raft.db: entry 5 is missing; the next one is 6."],
  ["DELETE FROM entries WHERE idx = 1", "damaged: raft.db: entry 1 is missing; the next one is 2."],
  ["UPDATE entries SET idx = 21 WHERE idx = 20", "damaged: raft.db: entry 20 is missing; the next one is 21."],
  [
    "DELETE FROM entries WHERE idx = 20; UPDATE entries SET idx = 20 WHERE idx = 19; UPDATE entries SET idx = 19 WHERE idx = 18; UPDATE entries SET idx = 18 WHERE idx = 20",
    "damaged: raft.db: entry 18 fails its checksum.",
  ],
  ["UPDATE meta SET value = 'n2' WHERE key = 'node'", 'damaged: raft.db: the row "node" of meta fails its checksum.'],
  ["UPDATE meta SET value = 'c2' WHERE key = 'cluster'", 'damaged: raft.db: the row "cluster" of meta fails its checksum.'],
  ["DELETE FROM meta WHERE key = 'hard_state'", "damaged: raft.db: the row hard_state of meta is missing."],
  ["DROP TABLE meta", "damaged: raft.db cannot be read: no such table: meta (SQLITE_ERROR)."],
  ["PRAGMA application_id = 7", "format: raft.db is not a Concordance log: its application ID is 7."],
  ["PRAGMA user_version = 1", "missing: raft.db-wal is missing, but raft.db needs it: its generation is 1, that of raft.mark is 4."],
  ["PRAGMA user_version = 9", "damaged: raft.mark has generation 4, but raft.db has 9: one of them is a copy from another time."],
])("after %s the log is rejected with the exact reason", async (sql, message) => {
  const folder = await makeLog(true);
  change(folder, sql);
  expect(refusalOf(folder)?.slice(0, message.length)).toBe(message);
});

test("rejects decreasing terms, and a node's term behind its log, even with valid checksums", async () => {
  const folder = await makeLog(true);
  change(folder, `UPDATE entries SET term = 3, checksum = ${entryChecksum(5, 3, 1, "payload of the database")} WHERE idx = 5`);
  expect(refusalOf(folder)).toMatch("damaged: raft.db: entry 6 has term 1, but the entry before it has term 3.");
  const other = await makeLog(true);
  const value = '{"term":1,"vote":null}';
  change(other, `UPDATE meta SET value = '${value}', checksum = ${metaChecksum("hard_state", value)} WHERE key = 'hard_state'`);
  expect(refusalOf(other)).toMatch("damaged: raft.db: the node's term is 1, but entry 20 has term 2.");
});

test("checks the format before anything else", async () => {
  const folder = await makeLog(true);
  change(folder, `UPDATE meta SET value = '0', checksum = ${metaChecksum("format", "0")} WHERE key = 'format'`);
  change(folder, "DROP TABLE entries; DELETE FROM meta WHERE key = 'base'");
  expect(refusalOf(folder)).toBe(
    'format: raft.db has format "0", but this version reads format 1. Start the node with the version that wrote it.',
  );
});

test.each([0, 50, 99, 4096, 8192, 20_000])("rejects a database truncated to %d bytes", async (size) => {
  const folder = await makeLog(true);
  const path = join(folder, "raft.db");
  writeFileSync(path, readFileSync(path).subarray(0, size));
  expect(refusalOf(folder)).toMatch(/^damaged: raft\.db/);
});

test("the caller gets the reason, and the folder is unlocked", async () => {
  const folder = await makeLog(true);
  change(folder, "UPDATE entries SET payload = 'other' WHERE idx = 3");
  for (let round = 0; round < 2; round += 1) {
    const opening = openLog(folder, { onPersisted: () => undefined, onFailure: () => undefined });
    await expect(opening).rejects.toMatchObject({
      code: "damaged",
      message:
        "raft.db: entry 3 fails its checksum. Acknowledged writes may be lost, so this node must not rejoin the cluster with this folder. Remove it from the cluster and let it join again with an empty folder, or start a new cluster from a backup.",
    });
  }
});

/** Modifies a closed log directly. */
function change(folder: string, sql: string): void {
  const database = new Database(join(folder, "raft.db"));
  database.exec(sql);
  database.close();
}
