import { createHash } from "node:crypto";
import { createWriteStream } from "node:fs";
import { Transform } from "node:stream";
import { pipeline } from "node:stream/promises";
import { crc32 } from "node:zlib";
import { type Entry, openPromise, type ZipFile as ZipReader } from "yauzl";
import { ZipFile } from "yazl";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { entryName } from "../../core/util/archive-names.ts";
import { syncPath } from "../../core/util/files.ts";
import { checkPath, invalidSkill, isIgnored, quoted } from "./file-rules.ts";
import type { RawFile } from "./skill-files.ts";

/** Maximum number of entries, including those of operating systems and folders. */
const MAX_ENTRIES = 20 * LIMITS.skillFiles;
/** Types in the mode of a Unix file. */
const TYPE_BITS = 0o170000;
const REGULAR = 0o100000;
const LINK = 0o120000;
const EXECUTABLE_BITS = 0o111;
/** The time of all files, so that the same files always give the same archive. */
const TIME = new Date(1980, 0, 1);

/**
 * Reads the files of a ZIP archive that a user has packed. Leaves out those of operating systems.
 *
 * @throws GatewayError INVALID_MESSAGE that names the problem and the remedy; FILE_TOO_LARGE
 */
export async function unpack(path: string): Promise<RawFile[]> {
  const zip = await openPromise(path, { decodeStrings: false, autoClose: false }).catch(damaged);
  try {
    if (zip.entryCount > MAX_ENTRIES) {
      throw invalidSkill(`The archive has ${zip.entryCount} entries. A skill can have ${LIMITS.skillFiles} files.`);
    }
    const files: RawFile[] = [];
    const total = new TotalSize();
    const entries = await Array.fromAsync(zip.eachEntry()).catch(damaged);
    for (const entry of entries) {
      const { name, isNameAssumed } = entryName(entry);
      if (isIgnored(name)) continue;
      const checked = checkPath(name);
      const mode = entry.externalFileAttributes >>> 16;
      checkType(checked, mode & TYPE_BITS);
      if (name.endsWith("/")) continue;
      if (entry.isEncrypted()) throw invalidSkill("The archive has a password. Pack the folder without one.");
      const content = await readEntry(zip, entry, total);
      files.push({ path: checked, content, isExecutable: (mode & EXECUTABLE_BITS) !== 0, isNameAssumed });
      if (files.length > LIMITS.skillFiles) throw invalidSkill(`The skill has more than ${LIMITS.skillFiles} files. Leave out some.`);
    }
    return files;
  } finally {
    zip.close();
  }
}

/** Counts the size of files while they are read, because an archive can declare any. */
export class TotalSize {
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  /** @throws GatewayError FILE_TOO_LARGE */
  add(bytes: number): void {
    this.#bytes += bytes;
    if (this.#bytes <= LIMITS.skillUnpackedBytes) return;
    throw new GatewayError("FILE_TOO_LARGE", `The files of the skill exceed the maximum total size of ${LIMITS.skillUnpackedBytes} bytes.`);
  }
}

/**
 * Writes an archive with all files in one folder. The same files always give the same archive.
 *
 * @param target a new file. It is on the disk when the promise resolves
 * @returns the size and the SHA-256 hash of the archive
 */
export async function pack(folder: string, files: readonly RawFile[], target: string): Promise<{ size: number; hash: string }> {
  const zip = new ZipFile();
  for (const { path, content, isExecutable } of files) {
    const mode = REGULAR | (isExecutable ? 0o755 : 0o644);
    zip.addBuffer(content, `${folder}/${path}`, { mode, mtime: TIME, forceDosTimestamp: true });
  }
  zip.end();
  const hash = createHash("sha256");
  let size = 0;
  const count = new Transform({
    transform(piece: Buffer, _, done) {
      size += piece.length;
      hash.update(piece);
      done(null, piece);
    },
  });
  await pipeline(zip.outputStream, count, createWriteStream(target, { flags: "wx" }));
  await syncPath(target);
  return { size, hash: hash.digest("hex") };
}

/** Reads an archive that `pack` has written. Paths are relative to the folder of the skill. */
export async function readPacked(path: string, isWanted: (path: string) => boolean = () => true): Promise<RawFile[]> {
  const zip = await openPromise(path, { autoClose: false });
  try {
    const files: RawFile[] = [];
    for await (const entry of zip.eachEntry()) {
      const name = entry.fileName.slice(entry.fileName.indexOf("/") + 1);
      if (!isWanted(name)) continue;
      const isExecutable = ((entry.externalFileAttributes >>> 16) & EXECUTABLE_BITS) !== 0;
      files.push({ path: name, content: await readEntry(zip, entry, new TotalSize()), isExecutable });
    }
    return files;
  } finally {
    zip.close();
  }
}

/** Lists the files of an archive that `pack` has written. */
export async function listPacked(path: string): Promise<{ path: string; size: number }[]> {
  const zip = await openPromise(path, { autoClose: false });
  try {
    const files: { path: string; size: number }[] = [];
    for await (const { fileName, uncompressedSize: size } of zip.eachEntry()) {
      files.push({ path: fileName.slice(fileName.indexOf("/") + 1), size });
    }
    return files;
  } finally {
    zip.close();
  }
}

async function readEntry(zip: ZipReader, entry: Entry, total: TotalSize): Promise<Buffer> {
  const pieces: Buffer[] = [];
  try {
    for await (const piece of await zip.openReadStreamPromise(entry)) {
      total.add((piece as Buffer).length);
      pieces.push(piece as Buffer);
    }
  } catch (error) {
    return damaged(error);
  }
  const content = Buffer.concat(pieces);
  if (crc32(content) !== entry.crc32)
    throw invalidSkill("The ZIP archive is damaged: a file does not match its checksum. Pack the folder again.");
  return content;
}

/** @param type bits of the mode; 0 if the archive was packed on Windows */
function checkType(path: string, type: number): void {
  if (type === LINK) throw invalidSkill(`${quoted(path)} is a link. Replace it by the file that it leads to, and pack the folder again.`);
  if (type !== 0 && type !== REGULAR && type !== 0o040000) throw invalidSkill(`${quoted(path)} is not a regular file. Leave it out.`);
}

function damaged(error: unknown): never {
  if (error instanceof GatewayError) throw error;
  const { code, message } = error as NodeJS.ErrnoException;
  // Errors of the file system have a code, and so have those of damaged compressed data.
  if (code !== undefined && !code.startsWith("Z_")) throw error;
  throw invalidSkill(`The ZIP archive cannot be read: ${message}. Pack the folder again.`);
}
