import { randomUUID } from "node:crypto";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { TransferError } from "../../transfer-error.ts";
import { hasDiskSpace } from "../disk-space.ts";
import type { ImportContext } from "../session-source.ts";
import { ZipReader } from "../zip-reader.ts";

/** Archives with conversations, as OpenAI's privacy portal and Claude name them. */
const NAMED = /(^|\/)conversations[^/]*\.zip$/i;
/** Files with conversations, also in a folder. ChatGPT numbers those of large exports. */
const CONVERSATIONS = /(^|\/)conversations(-\d+)?\.jsonl?$/i;
/** Unpacked size up to which the compression ratio does not matter. */
const SMALL_BYTES = 1024 * 1024;

/** The uploaded file, or an entry of it. */
export interface ExportFile {
  readonly name: string;
  readonly size: number;
  /** @throws TransferError if the file is bad */
  read(): AsyncIterable<Buffer> | Iterable<Buffer>;
}

export function hasConversations({ name }: { name: string }): boolean {
  return CONVERSATIONS.test(name);
}

/** Opens the archives within an archive. Together they must keep the limits of one. */
export class NestedArchives {
  readonly #context: ImportContext;
  readonly #opened: ZipReader[] = [];
  /** Amounts that may still be unpacked. */
  readonly #room: { archives: number; entries: number; bytes: number };

  /** @param size of the uploaded file, in bytes */
  constructor(size: number, context: ImportContext) {
    const { archiveBytes, archiveRatio, archiveEntries: entries } = context.limits;
    this.#context = context;
    this.#room = { archives: LIMITS.nestedArchives, entries, bytes: Math.min(archiveBytes, Math.max(SMALL_BYTES, size * archiveRatio)) };
  }

  /**
   * Lists the files of an archive. Unless it has conversations itself, its inner archives count as folders.
   *
   * @throws TransferError if an inner archive is bad, and no other has conversations
   */
  async files(zip: ZipReader, folder = "", depth = 0): Promise<ExportFile[]> {
    const files = zip.entries.map(
      (entry): ExportFile => ({ name: folder + entry.name, size: entry.defect ? 0 : entry.size, read: () => zip.read(entry) }),
    );
    if (files.some(hasConversations)) return files;
    const pattern = files.some(({ name }) => NAMED.test(name)) ? NAMED : /\.zip$/i;
    const found = [files.filter(({ name }) => !pattern.test(name))];
    const defects: [entry: string, message: string][] = [];
    for (const file of files.filter(({ name }) => pattern.test(name))) {
      try {
        found.push(await this.files(await this.#open(file, depth), `${file.name}/`, depth + 1));
      } catch (error) {
        if (!(error instanceof TransferError)) throw error;
        defects.push([file.name, error.message]);
      }
    }
    const all = found.flat();
    if (defects[0] !== undefined && !all.some(hasConversations)) throw new TransferError(defects[0].join(" cannot be used. "));
    for (const [entry, message] of defects) this.#context.tally.error({ entry }, message);
    return all;
  }

  close(): void {
    for (const zip of this.#opened.splice(0)) zip.close();
  }

  async #open(file: ExportFile, depth: number): Promise<ZipReader> {
    const { staging, limits, checkAborted } = this.#context;
    const room = this.#room;
    const tooMuch = new TransferError("The archives within the archive exceed its limits. Unpack it, and import this file.");
    if (depth >= LIMITS.nestedArchiveDepth || --room.archives < 0) throw tooMuch;
    await mkdir(staging.files, { recursive: true });
    if (!hasDiskSpace(staging.files, file.size))
      throw new TransferError("The gateway has no disk space for it. Ask its operator to free some.");
    async function* pieces() {
      for await (const piece of file.read()) {
        checkAborted();
        yield piece;
      }
    }
    const path = join(staging.files, `${randomUUID()}.zip`);
    // The reader keeps the file open, so its name is not needed afterwards.
    const zip = await writeFile(path, pieces())
      .then(() => ZipReader.open(path, { ...limits, archiveEntries: room.entries }))
      .finally(() => rm(path, { force: true }));
    this.#opened.push(zip);
    room.entries -= zip.entries.length + zip.systemEntries.length;
    room.bytes -= zip.entries.reduce((sum, { defect, size }) => sum + (defect ? 0 : size), 0);
    if (room.bytes < 0) throw tooMuch;
    return zip;
  }
}
