import { existsSync } from "node:fs";
import type { ArchiveManifest } from "../../../../generated/gateway/types.ts";
import { toStorageError } from "../../../../packages/event-log/storage-error.ts";
import { type Folders, Layout } from "../../../core/storage/data-folder/layout.ts";
import { giveWay } from "../../../core/threads/thread-priority.ts";
import { linePieces, readFilePieces } from "../../../core/util/file-pieces.ts";
import { hasMoreValues } from "../../../core/util/json.ts";
import type { SessionRecord } from "../../../sessions/session-record.ts";
import { TransferError } from "../transfer-error.ts";
import { ARCHIVE_VERSION, contentHashOf, type ListName, listEntry, MANIFEST, roomEventsEntry, sessionEntries } from "./archive-format.ts";
import { type ExtractedVersions, exportSession, joinedPieces, type PackedCheckpoints, versionFiles } from "./session-export.ts";
import type { ThreadContext } from "./thread-context.ts";
import { type EntryDetails, type ZipPart, ZipWriter } from "./zip-writer.ts";

/** Writes the archive of an export. All methods throw TransferError if it exceeds a limit. */
export class ArchiveExport {
  readonly giveWay = giveWay;
  readonly #context: ThreadContext;
  readonly #zip: ZipWriter;

  constructor(path: string, context: ThreadContext) {
    this.#context = context;
    this.#zip = new ZipWriter(path, context.limits);
  }

  /** Adds sessions. Leaves out one whose database is damaged, or that is deleted meanwhile. Returns the IDs of the others. */
  async addSessions(
    records: readonly SessionRecord[],
    packs: ReadonlyMap<string, PackedCheckpoints>,
    versions: ReadonlyMap<string, ExtractedVersions>,
    folders: Folders,
  ): Promise<string[]> {
    const { tally } = this.#context;
    const added: string[] = [];
    const layouts = { layout: new Layout(folders), logs: this.#context.layout };
    for (const record of records) {
      const { mark } = this.#zip;
      try {
        const [packed, extracted] = [packs.get(record.id), versions.get(record.id)];
        await exportSession(record, { ...this.#context, ...layouts, packed, extracted, add: (...entry) => this.#add(...entry) });
        tally.count("sessions", "done");
        added.push(record.id);
      } catch (error) {
        const { code } = error as NodeJS.ErrnoException;
        const isMissing = code === "ENOENT" || code === "SQLITE_CANTOPEN";
        if (!isMissing && toStorageError(error).failure !== "corrupt") throw error;
        this.#zip.rollBack(mark);
        const message = isMissing ? "The session was deleted during the export." : "The database of the session is damaged.";
        tally.fail("sessions", { entry: sessionEntries(record.id).folder }, message);
      }
    }
    return added;
  }

  /** Adds those versions of an added session that the archive lacks. */
  async addVersions(sessionId: string, extracted: ExtractedVersions | undefined, folders: Folders): Promise<void> {
    const added = new Set(this.#zip.entries.map(({ name }) => name));
    const prefix = sessionEntries(sessionId).versions;
    for (const [hash, paths] of await versionFiles(new Layout(folders), sessionId, extracted)) {
      if (!added.has(prefix + hash) && paths.every(existsSync)) this.#add(prefix + hash, joinedPieces(paths));
    }
  }

  takePart(): ZipPart {
    return this.#zip.takePart();
  }

  addPart(part: ZipPart): void {
    this.#zip.addPart(part);
  }

  /** Adds a list, unless it is empty. */
  addList(name: ListName, items: readonly unknown[]): void {
    const { archiveItems, archiveJsonBytes, archiveJsonValues } = this.#context.limits;
    const lines = items.map((item) => JSON.stringify(item));
    if (!this.#fitsList(lines)) {
      throw new TransferError(
        `The list of ${name} exceeds the maximum of ${archiveItems} items, ${archiveJsonBytes} bytes or ${archiveJsonValues} values. Delete some.`,
      );
    }
    if (items.length > 0) this.#add(listEntry(name), linePieces(lines));
  }

  /** Adds the events of a room, unless there are none. Leaves out the oldest ones if they exceed the limits of a list. */
  addRoomEvents(roomId: string, lines: readonly string[]): void {
    const entry = roomEventsEntry(roomId);
    let kept = lines;
    while (!this.#fitsList(kept)) kept = kept.slice(Math.ceil(kept.length / 10));
    const omitted = lines.length - kept.length;
    if (omitted > 0) this.#context.tally.warn({ entry }, `The history is too large. Its oldest ${omitted} events are not exported.`);
    if (kept.length > 0) this.#add(entry, linePieces(kept));
  }

  /** Adds a file. Returns false if it is missing. */
  addFile(name: string, path: string): boolean {
    if (!existsSync(path)) return false;
    this.#add(name, readFilePieces(path));
    return true;
  }

  /** Adds the manifest, and completes the archive. */
  finish(): { bytes: number; contentHash: string } {
    const { entries, mark } = this.#zip;
    const head: Omit<ArchiveManifest, "entries"> = { format: "diminuendo", version: ARCHIVE_VERSION };
    // One line for each entry, so that manifests can be compared with `diff`.
    const lines = entries.map((entry, index) => JSON.stringify(entry) + (index + 1 < entries.length ? "," : ""));
    this.#add(MANIFEST, linePieces([`${JSON.stringify(head).slice(0, -1)},"entries":[`, ...lines, "]}"]));
    this.#zip.finish();
    return { bytes: mark.bytes, contentHash: contentHashOf(entries) };
  }

  close(): void {
    this.#zip.close();
  }

  #fitsList(lines: readonly string[]): boolean {
    const { archiveItems, archiveJsonBytes, archiveJsonValues } = this.#context.limits;
    const bytes = lines.reduce((sum, line) => sum + Buffer.byteLength(line) + 1, 0);
    return lines.length <= archiveItems && bytes <= archiveJsonBytes && !hasMoreValues(lines, archiveJsonValues);
  }

  #add(name: string, pieces: Iterable<Buffer>, details?: EntryDetails): void {
    const { checkAborted } = this.#context;
    function* checked() {
      for (const piece of pieces) {
        checkAborted();
        yield piece;
      }
    }
    this.#zip.add(name, checked(), details);
  }
}
