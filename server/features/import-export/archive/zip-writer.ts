import { createHash } from "node:crypto";
import { closeSync, ftruncateSync, openSync, writeSync } from "node:fs";
import { constants, crc32, deflateRawSync } from "node:zlib";
import type { ArchiveEntry } from "../../../../generated/gateway/types.ts";
import { readFilePieces } from "../../../core/util/file-pieces.ts";
import { TransferError } from "../transfer-error.ts";
import type { ArchiveLimits } from "./archive-format.ts";

/** An entry, with what the central directory needs. */
interface Written {
  readonly entry: ArchiveEntry;
  readonly offset: number;
  readonly crc: number;
  readonly packedSize: number;
}

/** The fields of an entry in the manifest that do not follow from its content. */
export type EntryDetails = Pick<ArchiveEntry, "executable" | "privatePaths">;

/** Entries in the file of another `ZipWriter`. */
export interface ZipPart {
  readonly path: string;
  readonly written: readonly Written[];
  readonly end: ZipMark;
}

/** Position to which a `ZipWriter` can return. */
export interface ZipMark {
  readonly entries: number;
  readonly offset: number;
  readonly bytes: number;
}

const LOCAL_HEADER_BYTES = 30;
const MAX_16 = 0xffff;
const MAX_32 = 0xffffffff;
/** Version 4.5 of the format, which has ZIP64, and Unix as the system. */
const VERSION = 45;
const MADE_BY = (3 << 8) | VERSION;
const UTF8_NAMES = 0x800;
const DEFLATE = 8;
/** 1980-01-01, the date of all entries, so that the same content gives the same archive. */
const DATE = (1 << 5) | 1;
/** Size of the sample that decides whether a piece is worth compressing. */
const SAMPLE_BYTES = 4096;
/** Number of entries of the central directory that are written at once. */
const DIRECTORY_BATCH = 1000;

/**
 * Writes a ZIP archive, synchronously. Unlike `yazl` it takes linear time for many entries, can remove entries again, and keeps the
 * compression ratio within the limit of imports.
 */
export class ZipWriter {
  readonly #path: string;
  readonly #file: number;
  readonly #limits: ArchiveLimits;
  readonly #written: Written[] = [];
  #offset = 0;
  #bytes = 0;

  constructor(path: string, limits: ArchiveLimits) {
    this.#path = path;
    this.#file = openSync(path, "wx", 0o600);
    this.#limits = limits;
  }

  get entries(): ArchiveEntry[] {
    return this.#written.map(({ entry }) => entry);
  }

  get mark(): ZipMark {
    return { entries: this.#written.length, offset: this.#offset, bytes: this.#bytes };
  }

  /**
   * Adds an entry. After an error, call `rollBack` or give up.
   *
   * @throws TransferError if the archive exceeds a limit
   */
  add(name: string, pieces: Iterable<Buffer>, details: EntryDetails = {}): void {
    const { archiveEntryBytes } = this.#limits;
    const offset = this.#offset;
    const start = offset + LOCAL_HEADER_BYTES + Buffer.byteLength(name);
    const digest = createHash("sha256");
    let [size, crc] = [0, 0];
    this.#offset = start;
    const write = (piece: Buffer, isLast: boolean) => {
      size += piece.length;
      if (size > archiveEntryBytes) throw tooLarge(`${name} exceeds the maximum size of ${archiveEntryBytes} bytes.`);
      this.#count(1, piece.length);
      digest.update(piece);
      if (piece.length > 0) crc = crc32(piece, crc);
      this.#append(this.#compressed(piece, isLast));
    };
    let previous: Buffer | undefined;
    for (const piece of pieces) {
      if (previous !== undefined) write(previous, false);
      previous = piece;
    }
    write(previous ?? Buffer.alloc(0), true);
    const entry = { name, size, hash: digest.digest("hex"), ...details };
    const written = { entry, offset, crc, packedSize: this.#offset - start };
    this.#writeAt(offset, localHeader(written));
    this.#written.push(written);
  }

  /** Returns all entries for `addPart` of another writer, and starts over. They are valid until the next entry is added. */
  takePart(): ZipPart {
    const part = { path: this.#path, written: [...this.#written], end: this.mark };
    this.rollBack({ entries: 0, offset: 0, bytes: 0 });
    return part;
  }

  /** Adds entries that another writer has compressed. @throws TransferError like `add` */
  addPart({ path, written, end }: ZipPart): void {
    this.#count(written.length, end.bytes);
    const start = this.#offset;
    for (const piece of readFilePieces(path, end.offset)) this.#append(piece);
    for (const entry of written) this.#written.push({ ...entry, offset: start + entry.offset });
  }

  /** Removes everything that was added after a mark. */
  rollBack({ entries, offset, bytes }: ZipMark): void {
    this.#written.length = entries;
    this.#offset = offset;
    this.#bytes = bytes;
  }

  /** Writes the central directory. */
  finish(): void {
    const start = this.#offset;
    for (let from = 0; from < this.#written.length; from += DIRECTORY_BATCH) {
      this.#append(Buffer.concat(this.#written.slice(from, from + DIRECTORY_BATCH).map(directoryHeader)));
    }
    this.#append(directoryEnd(this.#written.length, start, this.#offset));
    ftruncateSync(this.#file, this.#offset);
  }

  close(): void {
    closeSync(this.#file);
  }

  /** Counts further bytes, and checks that they and further entries fit. */
  #count(entries: number, bytes: number): void {
    const { archiveEntries, archiveBytes } = this.#limits;
    this.#bytes += bytes;
    if (this.#written.length + entries > archiveEntries)
      throw tooLarge(`The archive would exceed the maximum of ${archiveEntries} entries.`);
    if (this.#bytes > archiveBytes) throw tooLarge(`The archive would exceed the maximum size of ${archiveBytes} bytes.`);
  }

  /** Compresses a piece by itself. All but the last piece end at a byte boundary without ending the stream, so they can be joined. */
  #compressed(piece: Buffer, isLast: boolean): Buffer {
    const finishFlush = isLast ? constants.Z_FINISH : constants.Z_SYNC_FLUSH;
    const options = { finishFlush, level: isCompressible(piece) ? 1 : 0, chunkSize: piece.length + 1024 };
    const packed = deflateRawSync(piece, options);
    if (piece.length <= packed.length * this.#limits.archiveRatio) return packed;
    // Codes for single bytes compress by a factor of 8 at most.
    return deflateRawSync(piece, { ...options, strategy: constants.Z_HUFFMAN_ONLY });
  }

  #append(bytes: Buffer): void {
    this.#writeAt(this.#offset, bytes);
    this.#offset += bytes.length;
  }

  #writeAt(offset: number, bytes: Buffer): void {
    for (let at = 0; at < bytes.length;) at += writeSync(this.#file, bytes, at, bytes.length - at, offset + at);
  }
}

function tooLarge(message: string): TransferError {
  return new TransferError(`${message} Export single sessions, or delete some first.`);
}

function isCompressible(piece: Buffer): boolean {
  if (piece.length < 8 * SAMPLE_BYTES) return true;
  const middle = piece.length >> 1;
  return deflateRawSync(piece.subarray(middle, middle + SAMPLE_BYTES), { level: 1 }).length < 0.95 * SAMPLE_BYTES;
}

/** A field of a header: its size in bytes, and its value. */
type Field = readonly [bytes: 2 | 4 | 8, value: number];

/** Encodes a record of the format (APPNOTE.TXT, section 4.3). */
function record(signature: number, fields: readonly Field[], name = ""): Buffer {
  const bytes = Buffer.allocUnsafe(fields.reduce((sum, [size]) => sum + size, 4 + Buffer.byteLength(name)));
  let at = bytes.writeUInt32LE(signature);
  for (const [size, value] of fields) at = size === 8 ? bytes.writeBigUInt64LE(BigInt(value), at) : bytes.writeUIntLE(value, at, size);
  bytes.write(name, at);
  return bytes;
}

// biome-ignore format: The fields stand in the groups of the format.
function commonFields({ entry: { name, size }, crc, packedSize }: Written, extraBytes: number): Field[] {
  return [
    [2, VERSION], [2, UTF8_NAMES], [2, DEFLATE], [2, 0], [2, DATE],
    [4, crc], [4, packedSize], [4, size], [2, Buffer.byteLength(name)], [2, extraBytes],
  ];
}

function localHeader(written: Written): Buffer {
  return record(0x04034b50, commonFields(written, 0), written.entry.name);
}

// biome-ignore format: The fields stand in the groups of the format.
function directoryHeader(written: Written): Buffer {
  const { entry, offset } = written;
  // Other programs unpack all entries as private files, because versions and packs have the content of private ones.
  const mode = entry.executable ? 0o100700 : 0o100600;
  // The extra field of ZIP64 has the ID 1 and a length of 8.
  const extra = offset < MAX_32 ? Buffer.alloc(0) : record(0x00080001, [[8, offset]]);
  const fields: Field[] = [
    [2, MADE_BY], ...commonFields(written, extra.length),
    [2, 0], [2, 0], [2, 0], [4, mode * 0x10000], [4, Math.min(offset, MAX_32)],
  ];
  return Buffer.concat([record(0x02014b50, fields, entry.name), extra]);
}

// biome-ignore format: The fields stand in the groups of the format.
function directoryEnd(count: number, start: number, end: number): Buffer {
  const short = Math.min(count, MAX_16);
  const last = record(0x06054b50, [[4, 0], [2, short], [2, short], [4, end - start], [4, Math.min(start, MAX_32)], [2, 0]]);
  if (count < MAX_16 && start < MAX_32) return last;
  return Buffer.concat([
    record(0x06064b50, [[8, 44], [2, MADE_BY], [2, VERSION], [8, 0], [8, count], [8, count], [8, end - start], [8, start]]),
    record(0x07064b50, [[4, 0], [8, end], [4, 1]]),
    last,
  ]);
}
