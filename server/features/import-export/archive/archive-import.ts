import { closeSync, openSync, readSync, statSync } from "node:fs";
import * as validators from "../../../../generated/gateway/archive-validators.js";
import type { ImportFormat, RoomEvent } from "../../../../generated/gateway/types.ts";
import type { Validator } from "../../../../generated/runtime/validation.ts";
import { EventFormat } from "../../../../packages/rooms/src/core/events.ts";
import { DATA_BYTES, META_BYTES } from "../../../../packages/rooms/src/core/limits.ts";
import { type Folders, Layout } from "../../../core/storage/data-folder/layout.ts";
import { giveWay } from "../../../core/threads/thread-priority.ts";
import { eachLine, readFilePieces } from "../../../core/util/file-pieces.ts";
import { hasMoreValues } from "../../../core/util/json.ts";
import type { Location } from "../tally.ts";
import { TransferError } from "../transfer-error.ts";
import { isLogName } from "./agent-logs/log-folder.ts";
import type { LogImport } from "./agent-logs/log-import.ts";
import { type ListName, listEntry, MANIFEST, roomEventsEntry } from "./archive-format.ts";
import { checkedJson } from "./checked-json.ts";
import type { ConversationImport } from "./conversations/conversation-import.ts";
import { type ExportFile, hasConversations, NestedArchives } from "./conversations/nested-archives.ts";
import { hasDiskSpace, stagedBytes } from "./disk-space.ts";
import { ListedEntries } from "./listed-entries.ts";
import { SessionIds, type SessionIdsOptions } from "./session-ids.ts";
import { archivedSessions } from "./session-import.ts";
import type { ImportContext, ImportRules, ReadSession, SessionSource } from "./session-source.ts";
import type { ThreadContext } from "./thread-context.ts";
import { ZipReader } from "./zip-reader.ts";

/** Highest number of an imported event. It leaves the room enough numbers for its own. */
const MAX_ROOM_EVENT_SEQ = 2 ** 48;

/** The file of an import, and how it is imported. */
export interface ImportRequest extends ImportRules, Pick<SessionIdsOptions, "copyKey" | "added" | "inPlaceLogs" | "hidden"> {
  readonly path: string;
  /** Name under which the file was uploaded. */
  readonly name: string;
  /** Folders in which sessions wait until they are added. */
  readonly folders: Folders;
}

/** A session with the size that it adds to the storage. */
export type MeasuredSession = ReadSession & { readonly bytes: number };

/** Sessions that were read since the last call. */
export interface SessionBatch {
  readonly sessions: MeasuredSession[];
  /** Share of the sessions that is read. */
  readonly fraction: number;
  readonly isLast: boolean;
}

const VALIDATORS: Readonly<Record<ListName, Validator>> = {
  projects: validators.ArchivedProject,
  repositories: validators.ArchivedRepository,
  files: validators.ArchivedFile,
  skills: validators.ArchivedSkill,
  automations: validators.ArchivedAutomation,
  settings: validators.ArchivedSetting,
  roles: validators.ArchivedRole,
  rooms: validators.ArchivedRoom,
  members: validators.ArchivedMember,
  credentials: validators.ArchivedCredential,
};

/** Limits of a batch: each is one transaction of the registry. */
const [BATCH_SESSIONS, BATCH_MS] = [100, 200];

/** Reads the file of an import: the archive of a gateway, or conversations of another product. */
export class ArchiveImport {
  readonly giveWay = giveWay;
  readonly #request: ImportRequest;
  readonly #context: ImportContext;
  #zip: ZipReader | null = null;
  #nested: NestedArchives | null = null;
  #entries: ListedEntries | null = null;
  #conversations: ConversationImport | LogImport | null = null;
  #source: SessionSource | null = null;
  #bytes = 0;
  #sessions = 0;

  constructor(request: ImportRequest, context: ThreadContext) {
    this.#request = request;
    this.#context = { ...request, ...context, staging: new Layout(request.folders), ids: new SessionIds({ ...request, ...context }) };
  }

  /** Recognizes the file. Returns the number of sessions that threads can share. @throws TransferError if it cannot be imported at all */
  async open(): Promise<number> {
    const { path, name } = this.#request;
    if (isZip(path)) await this.#openZip();
    else await this.#openFile({ name, size: statSync(path).size, read: () => readFilePieces(path) });
    if (!hasDiskSpace(this.#context.staging.files, this.#bytes)) {
      throw new TransferError(`The gateway has no disk space for the ${this.#bytes} bytes of the file. Ask its operator to free some.`);
    }
    return this.#sessions;
  }

  /** Builds further sessions. @throws TransferError if the file turns out to contain no conversations */
  async nextSessions(): Promise<SessionBatch> {
    const sessions: MeasuredSession[] = [];
    const deadline = performance.now() + BATCH_MS;
    for (;;) {
      this.#context.checkAborted();
      const next = await this.#source?.next();
      if (next === undefined || next.done) return { sessions, fraction: 1, isLast: true };
      const { session, fraction } = next.value;
      if (session !== null) sessions.push({ ...session, bytes: session.record ? stagedBytes(this.#context.staging, session.id) : 0 });
      if (sessions.length >= BATCH_SESSIONS || performance.now() > deadline) return { sessions, fraction, isLast: false };
    }
  }

  /** Returns the valid items of a list, and reports the others. */
  list(name: ListName): Promise<{ item: unknown; position: number }[]> {
    return this.#items(
      listEntry(name),
      (text) => checkedJson(text, VALIDATORS[name]),
      (...problem) => this.#context.tally.fail(name, ...problem),
    );
  }

  /** Returns the valid events of a room as its log stores them, and reports the others. */
  async roomEvents(roomId: string): Promise<string[]> {
    const read = roomEventReader(roomId, this.#context);
    const items = await this.#items(roomEventsEntry(roomId), read, (...problem) => this.#context.tally.error(...problem));
    return items.map(({ item }) => item);
  }

  /** Reads an entry with one item per line. @param read throws TransferError for a bad line, which is passed to `reject` */
  async #items<Item>(entry: string, read: (text: string | null) => Item, reject: (at: Location, message: string) => void) {
    const { tally, limits } = this.#context;
    const listed = this.#entries?.find(entry);
    if (this.#entries === null || listed === undefined) return [];
    this.#entries.skip([entry]);
    const lines: [text: string | null, position: number][] = [];
    try {
      if (listed.size > limits.archiveJsonBytes)
        throw new TransferError(`The list exceeds the maximum size of ${limits.archiveJsonBytes} bytes.`);
      await eachLine(this.#entries.read(entry), limits.archiveJsonBytes, (...line) => {
        if (lines.push(line) > limits.archiveItems)
          throw new TransferError(`The list exceeds the maximum of ${limits.archiveItems} lines.`);
      });
      const texts = lines.map(([text]) => text ?? "");
      if (hasMoreValues(texts, limits.archiveJsonValues))
        throw new TransferError(`The list has more than ${limits.archiveJsonValues} values.`);
    } catch (error) {
      tally.error({ entry }, transferErrorMessage(error));
      return [];
    }
    return lines.flatMap(([text, position]) => {
      try {
        return [{ item: read(text), position }];
      } catch (error) {
        reject({ entry, position }, transferErrorMessage(error));
        return [];
      }
    });
  }

  /** Writes an entry to a new file. @throws TransferError if it is missing, bad, or larger than `maxBytes` */
  async extract(name: string, path: string, { hash, maxBytes }: { hash?: string; maxBytes: number }): Promise<void> {
    try {
      if ((this.#entries?.find(name)?.size ?? 0) > maxBytes) throw new TransferError(`It exceeds the maximum size of ${maxBytes} bytes.`);
      await this.#entries?.extract(name, path, hash);
    } catch (error) {
      throw new TransferError(`${name} cannot be used. ${transferErrorMessage(error)}`);
    }
  }

  /**
   * Reports the entries that nothing has needed, and describes the file.
   *
   * @param known entries that items refer to, whether they were read or not
   */
  finish(known: readonly string[]): { format: ImportFormat; bytes: number; contentHash?: string } {
    const entries = this.#entries;
    if (entries === null) return { format: this.#conversations?.format ?? "", bytes: this.#bytes };
    entries.skip(known);
    for (const entry of entries.unused()) {
      this.#context.tally.error({ entry }, entries.defectOf(entry) ?? "The entry belongs to no item that this gateway can import.");
    }
    return { format: "diminuendo", bytes: this.#bytes, contentHash: entries.contentHash };
  }

  async close(): Promise<void> {
    await this.#source?.return(undefined);
    this.#zip?.close();
    this.#nested?.close();
    this.#context.ids.close();
  }

  async #openZip(): Promise<void> {
    const zip = await ZipReader.open(this.#request.path, this.#context.limits);
    this.#zip = zip;
    // An archive that was unpacked and packed again has a folder around everything.
    const manifest =
      zip.entries.find(({ name }) => name === MANIFEST) ?? zip.entries.find(({ name }) => name.slice(name.indexOf("/") + 1) === MANIFEST);
    const isOwn = zip.entries.some(({ name }) => /(^|\/)sessions\/[^/]+\/session\.json$/.test(name));
    const named = isOwn || zip.entries.some(hasConversations) ? [] : zip.entries.filter(({ name }) => isLogName(name));
    const logFiles = named.map((entry) => ({ ...entry, read: () => zip.read(entry) }));
    if (logFiles.length > 0 && (await this.#openLogs((logs) => logs.open(logFiles)))) return;
    this.#nested = new NestedArchives(statSync(this.#request.path).size, this.#context);
    const isForeign = !isOwn && (manifest === undefined || zip.entries.some(hasConversations));
    const all = isForeign ? await this.#nested.files(zip) : [];
    const { files, others } = Object.groupBy(all, (file) => (hasConversations(file) ? "files" : "others"));
    if (files !== undefined) {
      files.sort((a, b) => (a.name < b.name ? -1 : 1));
      return this.#openConversations(files, others);
    }
    if (manifest === undefined) {
      throw new TransferError(
        `The archive contains neither ${MANIFEST} nor conversations.json. Import an export of Diminuendo, ChatGPT or Claude, ` +
          "or logs of Claude Code or Codex. " +
          'If the export has several archives, import those whose names begin with "conversations".',
      );
    }
    this.#entries = await ListedEntries.open(zip, manifest, this.#context);
    const entries = this.#entries;
    this.#bytes = entries.all.reduce((sum, { name, size }) => sum + (entries.defectOf(name) === null ? size : 0), 0);
    const { count, source } = await archivedSessions(entries, this.#context);
    this.#sessions = count;
    this.#source = source;
  }

  async #openFile(file: ExportFile): Promise<void> {
    if (!(await this.#openLogs((logs) => logs.openFile(file)))) await this.#openConversations([file]);
  }

  /** Returns whether `open` has found logs of coding agents. */
  async #openLogs(open: (logs: LogImport) => Promise<boolean>): Promise<boolean> {
    const { LogImport } = await import("./agent-logs/log-import.ts");
    const logs = new LogImport(this.#context, statSync(this.#request.path).size);
    if (!(await open(logs))) return false;
    this.#bytes = logs.bytes;
    this.#conversations = logs;
    this.#source = logs.sessions();
    return true;
  }

  async #openConversations(files: readonly ExportFile[], others: readonly ExportFile[] = []): Promise<void> {
    const { ConversationImport } = await import("./conversations/conversation-import.ts");
    this.#bytes = files.reduce((sum, { size }) => sum + size, 0);
    this.#conversations = new ConversationImport(files, this.#context, others);
    this.#source = this.#conversations.sessions();
  }
}

function isZip(path: string): boolean {
  const start = Buffer.alloc(2);
  const file = openSync(path, "r");
  try {
    readSync(file, start);
  } finally {
    closeSync(file);
  }
  return start.toString("latin1") === "PK";
}

/** Returns the message of a `TransferError`, and throws other errors again. */
function transferErrorMessage(error: unknown): string {
  if (error instanceof TransferError) return error.message;
  throw error;
}

/** Returns a function that checks the lines of a room's history in their order, and converts each to the form of the log. */
function roomEventReader(roomId: string, { keepsAuthors, userId, now }: ImportRules): (text: string | null) => string {
  const format = new EventFormat(roomId);
  let lastSeq = 0;
  return (text) => {
    const event = checkedJson<RoomEvent>(text, validators.RoomEvent);
    if (event.roomId !== roomId) throw new TransferError("The event belongs to another room.");
    if (event.seq <= lastSeq || event.seq > MAX_ROOM_EVENT_SEQ)
      throw new TransferError(`The event has the number ${event.seq} after ${lastSeq}.`);
    const data = JSON.stringify(event.data ?? null);
    const meta = event.meta === undefined ? undefined : JSON.stringify(event.meta);
    if (Buffer.byteLength(data) > DATA_BYTES || Buffer.byteLength(meta ?? "") > META_BYTES) {
      throw new TransferError(`The event exceeds the maximum size of ${DATA_BYTES} bytes for data, or ${META_BYTES} for meta.`);
    }
    lastSeq = event.seq;
    // Agents would answer an event of the future, and retention would keep it.
    return format.write(event.seq, Math.min(event.ts, now), keepsAuthors ? event : { ...event, from: userId }, data, meta);
  };
}
