import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { pipeline, Readable } from "node:stream";
import { crc32, createInflateRaw, inflateRawSync } from "node:zlib";
import { type Entry, fromRandomAccessReaderPromise, RandomAccessReader } from "yauzl";
import { type EntryName, entryName, isSystemFile } from "../../../core/util/archive-names.ts";
import { PIECE_BYTES, readPieces } from "../../../core/util/file-pieces.ts";
import { TransferError } from "../transfer-error.ts";
import { type ArchiveLimits, pathDefect } from "./archive-format.ts";

/** An entry of a ZIP archive, as the archive declares it. */
export interface ZipEntry extends EntryName {
  readonly size: number;
  readonly packedSize: number;
  readonly offset: number;
  readonly crc: number;
  readonly isDeflated: boolean;
  /** Reason why the entry must not be read; null if there is none. */
  readonly defect: string | null;
}

/** Size up to which the compression ratio does not matter. */
const SMALL_BYTES = 1024 * 1024;
/** Size up to which an entry is inflated at once. */
const WHOLE_BYTES = 8 * 1024 * 1024;
/** Maximum total length of the names, for each entry that an archive may have. */
const NAME_UNITS = 400;
const LOCAL_HEADER_BYTES = 30;
const LOCAL_SIGNATURE = 0x04034b50;
const [STORED, DEFLATED] = [0, 8];
/** Types in the mode of a Unix file. Archives from Windows have none. */
const [TYPE_BITS, REGULAR] = [0o170000, 0o100000];

/** Reads a ZIP archive from anywhere. Checks what `yauzl` leaves to its caller, and lets a bad entry affect no other. */
export class ZipReader {
  /** All entries except folders and `systemEntries`. */
  readonly entries: readonly ZipEntry[];
  /** Files that macOS and Windows add, such as `.DS_Store`. */
  readonly systemEntries: readonly ZipEntry[];
  readonly #file: number;

  private constructor(file: number, entries: readonly ZipEntry[]) {
    this.#file = file;
    const { own = [], system = [] } = Object.groupBy(entries, ({ name }) => (isSystemFile(name) ? "system" : "own"));
    this.entries = own;
    this.systemEntries = system;
  }

  /** @throws TransferError if the list of entries cannot be read, or the archive as a whole exceeds a limit */
  static async open(path: string, limits: ArchiveLimits): Promise<ZipReader> {
    const file = openSync(path, "r");
    try {
      const { size } = fstatSync(file);
      const entries = withCheckedNames(await listEntries(file, size, limits).catch(unreadable));
      const total = entries.reduce((sum, entry) => sum + (entry.defect === null ? entry.size : 0), 0);
      const { archiveBytes, archiveRatio } = limits;
      if (total > archiveBytes) throw new TransferError(`The archive has ${total} bytes unpacked. The maximum is ${archiveBytes}.`);
      // Entries can share their compressed data.
      if (total > SMALL_BYTES && total > size * archiveRatio) {
        throw new TransferError(`The archive is compressed more than ${archiveRatio} times. Pack it again with less compression.`);
      }
      return new ZipReader(file, entries);
    } catch (error) {
      closeSync(file);
      throw error;
    }
  }

  /**
   * Reads an entry. Never yields more than its declared size.
   *
   * @throws TransferError if it is bad, which may only be found after its last piece
   */
  async *read(entry: ZipEntry): AsyncGenerator<Buffer> {
    if (entry.defect !== null) throw new TransferError(entry.defect);
    let [size, crc] = [0, 0];
    try {
      for await (const piece of this.#unpacked(entry)) {
        size += piece.length;
        if (size > entry.size) throw wrongSize();
        if (piece.length > 0) crc = crc32(piece, crc);
        yield piece;
      }
    } catch (error) {
      const { code = "" } = error as NodeJS.ErrnoException;
      if (code === "ERR_BUFFER_TOO_LARGE") throw wrongSize();
      throw code.startsWith("Z_") ? new TransferError("The compressed data is damaged.") : error;
    }
    if (size !== entry.size) throw wrongSize();
    if (crc !== entry.crc) throw new TransferError("The content does not match its checksum.");
  }

  close(): void {
    closeSync(this.#file);
  }

  #unpacked({ offset, size, packedSize, isDeflated }: ZipEntry): Iterable<Buffer> | AsyncIterable<Buffer> {
    const header = Buffer.alloc(LOCAL_HEADER_BYTES);
    if (Number.isSafeInteger(offset)) readSync(this.#file, header, 0, header.length, offset);
    if (header.readUInt32LE(0) !== LOCAL_SIGNATURE) throw new TransferError("The header of the entry is damaged.");
    const pieces = readPieces(this.#file, packedSize, offset + header.length + header.readUInt16LE(26) + header.readUInt16LE(28));
    if (!isDeflated) return pieces;
    if (size <= WHOLE_BYTES && packedSize <= PIECE_BYTES) {
      const [packed = Buffer.alloc(0)] = pieces;
      return [inflateRawSync(packed, { maxOutputLength: size + 1, chunkSize: size + 64 })];
    }
    // An error also ends the iteration of the last stream.
    return pipeline(Readable.from(pieces, { objectMode: false }), createInflateRaw({ chunkSize: PIECE_BYTES }), () => undefined);
  }
}

async function listEntries(file: number, fileSize: number, limits: ArchiveLimits): Promise<ZipEntry[]> {
  const options = { decodeStrings: false, autoClose: false, validateEntrySizes: false };
  const zip = await fromRandomAccessReaderPromise(new SynchronousReader(file), fileSize, options);
  if (zip.entryCount > limits.archiveEntries) {
    throw new TransferError(`The archive has ${zip.entryCount} entries. The maximum is ${limits.archiveEntries}.`);
  }
  const entries: ZipEntry[] = [];
  let nameUnits = 0;
  for await (const entry of zip.eachEntry()) {
    const { name, isNameAssumed } = entryName(entry);
    nameUnits += name.length;
    if (nameUnits > NAME_UNITS * limits.archiveEntries) throw new TransferError("The names of the archive's entries are too long.");
    const { uncompressedSize: size, compressedSize: packedSize, relativeOffsetOfLocalHeader: offset, crc32: crc } = entry;
    entries.push({
      name,
      isNameAssumed,
      size,
      packedSize,
      offset,
      crc,
      isDeflated: entry.compressionMethod === DEFLATED,
      defect: defectOf(entry, limits),
    });
  }
  return entries;
}

/** Checks the names of entries, and leaves out folders. */
function withCheckedNames(stored: readonly ZipEntry[]): ZipEntry[] {
  const entries = new Map<string, ZipEntry>();
  for (const entry of stored) {
    const { name } = entry;
    if (name.endsWith("/") && pathDefect(name.slice(0, -1)) === null) continue;
    const defect = entries.has(name) ? "The archive has several entries with this name." : (pathDefect(name) ?? entry.defect);
    entries.set(name, { ...entry, defect });
  }
  return [...entries.values()];
}

function defectOf(entry: Entry, { archiveEntryBytes, archiveRatio }: ArchiveLimits): string | null {
  const { uncompressedSize: size, compressedSize, compressionMethod: method } = entry;
  const type = (entry.externalFileAttributes >>> 16) & TYPE_BITS;
  if (type !== 0 && type !== REGULAR) return "The entry is a link or a device, and not a regular file.";
  if (entry.isEncrypted()) return "The entry has a password. Pack the archive without one.";
  if (method !== STORED && method !== DEFLATED) return `The entry uses the compression method ${method}. Pack the archive with Deflate.`;
  if (size > archiveEntryBytes) return `The entry has ${size} bytes. The maximum is ${archiveEntryBytes}.`;
  if (size > SMALL_BYTES && size > compressedSize * archiveRatio) return `The entry is compressed more than ${archiveRatio} times.`;
  // Otherwise many entries could read through one long run of empty blocks.
  return compressedSize > 2 * size + 1024 ? "The compressed data is much larger than the content." : null;
}

/** Reads the central directory in large pieces and without the thread pool, whose round trips take most of the time. */
class SynchronousReader extends RandomAccessReader {
  readonly #file: number;
  #ahead: Buffer = Buffer.alloc(0);
  #start = 0;

  constructor(file: number) {
    super();
    this.#file = file;
  }

  override read(buffer: Buffer, offset: number, length: number, position: number, done: (error: Error | null) => void): void {
    let failure: Error | null = null;
    try {
      if (position < this.#start || position + length > this.#start + this.#ahead.length) {
        this.#ahead = Buffer.concat([...readPieces(this.#file, Math.max(length, PIECE_BYTES), position)]);
        this.#start = position;
      }
      const from = position - this.#start;
      if (this.#ahead.copy(buffer, offset, from, from + length) < length) failure = new Error("unexpected end of file");
    } catch (error) {
      failure = error as Error;
    }
    queueMicrotask(() => done(failure));
  }
}

function unreadable(error: NodeJS.ErrnoException): never {
  if (error instanceof TransferError || error.syscall !== undefined) throw error;
  throw new TransferError("The ZIP archive is incomplete or damaged: its list of entries cannot be read. Download or export it again.");
}

function wrongSize(): TransferError {
  return new TransferError("The content does not have the size that the archive declares.");
}
