import { readFileSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { range, useSample } from "../../../scripts/test/sample.ts";
import { temporaryFolder } from "../../testing/temporary-folder.ts";
import { LogFolder } from "../log-folder.ts";
import { crashImage } from "../testing/crash-image.ts";
import { readFolder, refusalOf } from "../testing/read-folder.ts";
import { commands, persist } from "../testing/test-log.ts";
import { OldLog } from "./testing/old-log.ts";
import { WalMarker } from "./testing/wal-marker.ts";
import { checkWal } from "./wal-check.ts";
import { readMark } from "./wal-marker.ts";

const sample = useSample();
const FRAME = 24 + 8192;

/** A log with four reported transactions of one, one, many and one frames, and its mark before the last two of them. */
let image: string;
let wal: Buffer;
let ends: number[];

beforeEach(async () => {
  const folder = await temporaryFolder();
  const log = new OldLog(new LogFolder(folder), { cluster: "c", node: "n" });
  ends = [];
  const texts = [["one"], ["two"], new Array(40).fill("x".repeat(1500)), ["four"]];
  let first = 1;
  for (const [position, each] of texts.entries()) {
    const id = position + 1;
    log.persist(persist(id, { hardState: id === 1 ? { term: 1, vote: null } : null, entries: commands(first, 1, each) }));
    first += each.length;
    ends.push(log.frames);
  }
  image = await crashImage(folder);
  log.close();
  truncateSync(join(image, "raft.db-wal"), 32 + (ends.at(-1) as number) * FRAME);
  wal = readFileSync(join(image, "raft.db-wal"));
});

/** Simulates that only the first transactions were reported. */
function markReported(transactions: number): void {
  const path = join(image, "raft.mark");
  const mark = readMark(path);
  const file = new WalMarker(path, "r+");
  file.write({ ...mark, frames: transactions === 0 ? 1 : (ends[transactions - 1] as number) });
  file.close();
}

function entriesFound(): number | undefined {
  return readFolder(image)?.entries.length;
}

test("wherever the end is cut off, only unreported transactions are lost, each completely", () => {
  markReported(2);
  const begin = 32 + (ends[1] as number) * FRAME;
  const end = 32 + (ends[2] as number) * FRAME;
  expect(end - begin).toBeGreaterThan(5 * FRAME);
  expect(entriesFound()).toBe(43);
  // All offsets at the beginning, at the end and in frame headers, and every hundredth in between.
  const sizes = range(begin, end).filter((size) => {
    const intoFrame = (size - 32) % FRAME;
    return size < begin + 200 || size > end - 200 || intoFrame < 26 || intoFrame % 97 === 0;
  });
  for (const size of new Set([end - 1, ...sample.oneIn(17, sizes).reverse(), begin])) {
    truncateSync(join(image, "raft.db-wal"), size);
    expect(entriesFound(), `${size} bytes`).toBe(2);
  }
});

test("an incomplete transaction of one frame is ignored, whichever byte is the last", () => {
  markReported(3);
  const begin = 32 + (ends[2] as number) * FRAME;
  expect(wal.length - begin).toBe(FRAME);
  expect(entriesFound()).toBe(43);
  for (const size of new Set([wal.length - 1, ...sample.oneIn(53, range(begin, wal.length)).reverse(), begin])) {
    truncateSync(join(image, "raft.db-wal"), size);
    expect(checkWal(join(image, "raft.db-wal")).frames, `${size} bytes`).toBe(ends[2]);
    if (size % 11 === 0 || size < begin + 50) expect(entriesFound(), `${size} bytes`).toBe(42);
  }
});

test("an incomplete transaction is reported", () => {
  markReported(3);
  truncateSync(join(image, "raft.db-wal"), wal.length - 100);
  expect(readFolder(image)?.notices).toEqual([
    "raft.db-wal ends with 1 frame of an incomplete transaction. It was removed; the transaction had not been reported as persisted.",
  ]);
});

test("a reported transaction must be complete", () => {
  for (let size = 32 + (ends[2] as number) * FRAME; size < wal.length; size += 211) {
    truncateSync(join(image, "raft.db-wal"), size);
    expect(refusalOf(image), `${size} bytes`).toMatch(
      `damaged: raft.db-wal is damaged: only ${ends[2]} of the ${ends[3]} frames that were reported as persisted are valid.`,
    );
    writeFileSync(join(image, "raft.db-wal"), wal);
  }
});

test("synced transactions are detected without the mark if another one follows", () => {
  markReported(0);
  // The first, a middle and the last frame of the large transaction.
  const [, second = 0, third = 0] = ends;
  for (const frame of [second, second + 2, third - 1]) {
    for (const offset of [0, 9, 17, 24, 5000]) {
      const bytes = Buffer.from(wal);
      const at = 32 + frame * FRAME + offset;
      bytes.writeUInt8(bytes.readUInt8(at) ^ 0x10, at);
      writeFileSync(join(image, "raft.db-wal"), bytes);
      const refusal = refusalOf(image);
      // Damage in the last frame of a transaction cannot be told from its end if the salts or the length are affected.
      if (frame === third - 1 && refusal === null) expect(entriesFound()).toBe(2);
      else expect(refusal, `frame ${frame}, byte ${offset}`).toMatch(/^damaged: raft\.db-wal is damaged: frame \d+ is invalid/);
    }
  }
});
