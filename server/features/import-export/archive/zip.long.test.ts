import { randomBytes } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { range, useSample } from "../../../../scripts/test/sample.ts";
import { eachLine, PIECE_BYTES } from "../../../core/util/file-pieces.ts";
import { seededRandom } from "../../../test/fixtures/seeded-random.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { zipOf } from "../../skills/testing/skill-uploads.ts";
import { entriesOf, sha256 } from "../testing/archives.ts";
import { TransferError } from "../transfer-error.ts";
import { type ArchiveLimits, pathDefect } from "./archive-format.ts";
import { ZipReader } from "./zip-reader.ts";
import { ZipWriter } from "./zip-writer.ts";

const sample = useSample();

async function written(fill: (zip: ZipWriter) => void, limits: Partial<ArchiveLimits> = {}): Promise<Buffer> {
  const path = join(await temporaryFolder(), "a.zip");
  const zip = new ZipWriter(path, { ...LIMITS, ...limits });
  try {
    fill(zip);
    zip.finish();
  } finally {
    zip.close();
  }
  return readFile(path);
}

/** Returns the hash of each entry, or the message of its defect. */
async function read(archive: Buffer, limits: Partial<ArchiveLimits> = {}, folder?: string): Promise<Record<string, string>> {
  const path = join(folder ?? (await temporaryFolder()), "a.zip");
  await writeFile(path, archive);
  const zip = await ZipReader.open(path, { ...LIMITS, ...limits });
  const found: Record<string, string> = {};
  try {
    for (const entry of zip.entries) found[entry.name] = await buffer(zip.read(entry)).then(sha256, messageOf);
  } finally {
    zip.close();
  }
  return found;
}

function messageOf(error: unknown): string {
  if (error instanceof TransferError) return error.message;
  throw error;
}

test("entries of several pieces, of any compressibility, are read back by the reader and by another library", async () => {
  const zeros = Buffer.alloc(PIECE_BYTES);
  const pieces = { empty: [], "größe/🙂": [Buffer.from("text")], zeros: Array(9).fill(zeros), mixed: [randomBytes(PIECE_BYTES), zeros] };
  const archive = await written((zip) => {
    const { mark } = zip;
    zip.add("withdrawn", Array(5).fill(randomBytes(PIECE_BYTES)));
    zip.rollBack(mark);
    for (const [name, content] of Object.entries(pieces)) zip.add(name, content);
  });
  const hashes = Object.fromEntries(Object.entries(pieces).map(([name, content]) => [name, sha256(Buffer.concat(content))]));
  expect(await read(archive)).toEqual(hashes);
  expect(Object.values(await entriesOf(archive)).map(sha256)).toEqual(Object.values(hashes));
});

test("an archive has more entries than the format without ZIP64 can count", async () => {
  const archive = await written((zip) => {
    for (let index = 0; index <= 0xffff; index++) zip.add(String(index), []);
  });
  await expect(read(archive, { archiveEntries: 0xffff })).rejects.toThrow("The archive has 65536 entries. The maximum is 65535.");
});

test("writer and reader accept what is at their limits, and nothing beyond", async () => {
  const fill = (zip: ZipWriter) => {
    for (const name of ["a", "b"]) zip.add(name, [Buffer.from("12345")]);
  };
  const limits = { archiveEntries: 2, archiveEntryBytes: 5, archiveBytes: 10 };
  const archive = await written(fill, limits);
  expect(await read(archive, limits)).toEqual({ a: sha256("12345"), b: sha256("12345") });
  await expect(written(fill, { archiveEntries: 1 })).rejects.toThrow("maximum of 1 entries");
  await expect(written(fill, { archiveEntryBytes: 4 })).rejects.toThrow("a exceeds the maximum size of 4 bytes");
  await expect(written(fill, { archiveBytes: 9 })).rejects.toThrow("maximum size of 9 bytes");
  await expect(read(archive, { archiveEntries: 1 })).rejects.toThrow("The maximum is 1.");
  await expect(read(archive, { archiveBytes: 9 })).rejects.toThrow("has 10 bytes unpacked");
  expect(await read(archive, { archiveEntryBytes: 4 })).toMatchObject({ a: "The entry has 5 bytes. The maximum is 4." });
});

test("the ratio is limited above 1 MiB, for an entry and for the whole", async () => {
  const zeros = Buffer.alloc(1024 * 1024);
  expect(await read(await zipOf({ a: zeros }))).toEqual({ a: sha256(zeros) });
  expect(await read(await zipOf({ a: Buffer.alloc(zeros.length + 1) }))).toEqual({ a: "The entry is compressed more than 200 times." });
  await expect(read(await zipOf({ a: zeros, b: zeros }))).rejects.toThrow("The archive is compressed more than 200 times");
});

test.each([2000, 9 * 1024 * 1024])("an entry that is larger than the %i bytes that it declares is not unpacked further", async (size) => {
  const archive = await zipOf({ a: Buffer.alloc(size + 100_000) });
  archive.writeUInt32LE(size, archive.lastIndexOf("PK\x01\x02") + 24);
  expect(await read(archive, { archiveRatio: 2000 })).toEqual({ a: "The content does not have the size that the archive declares." });
});

test("a changed byte is reported or changes no content, wherever it is", async () => {
  const texts = { a: "first ".repeat(50), b: "second" };
  const archive = await zipOf({ a: texts.a, b: { content: texts.b, mode: 0o100644 } });
  const [random, folder] = [seededRandom(sample.seed), await temporaryFolder()];
  const intact = Object.values(texts).map(sha256);
  for (const at of sample.oneIn(4, range(0, archive.length))) {
    const changed = Buffer.from(archive);
    changed[at] = (archive[at] ?? 0) ^ (1 + random(255));
    const found = await read(changed, {}, folder).catch((error: unknown) => ({ all: messageOf(error) }));
    for (const result of Object.values(found)) expect(intact.includes(result) || result.endsWith("."), `byte ${at}`).toBe(true);
  }
});

test("a path without a defect stays in its folder", async () => {
  const paths = fc.array(fc.constantFrom("a", ".", "..", "/", "\\", "C:", "\0", " "), { maxLength: 8 }).map((parts) => parts.join(""));
  const stays = (path: string) => pathDefect(path) !== null || join("/folder", path) === `/folder/${path}`;
  await fc.assert(fc.property(paths, stays), sample.runs(500, 2000));
  expect(pathDefect("a/..b/.c")).toBeNull();
});

test("lines are found across pieces, and a long or invalid one costs only itself", async () => {
  async function* pieces() {
    for (const byte of Buffer.concat([Buffer.from("größe\n\n12345678\n"), Buffer.from([0xff, 10]), Buffer.from("last")]))
      yield Buffer.of(byte);
  }
  const found: unknown[] = [];
  await eachLine(pieces(), 7, (text, position) => found.push(`${position} ${text}`));
  expect(found).toEqual(["1 größe", "3 null", "4 null", "5 last"]);
});
