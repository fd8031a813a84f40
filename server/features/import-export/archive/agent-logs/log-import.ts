import { appendFileSync, mkdirSync, mkdtempSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { truncate } from "../../../../core/security/error-message.ts";
import { readFilePieces } from "../../../../core/util/file-pieces.ts";
import { Tally } from "../../tally.ts";
import { TransferError } from "../../transfer-error.ts";
import type { Conversation } from "../conversations/conversation.ts";
import { conversationSession } from "../conversations/conversation-session.ts";
import type { ExportFile } from "../conversations/nested-archives.ts";
import type { ImportContext, LogProduct, ReadSession, SessionSource } from "../session-source.ts";
import { UNUSED_SUBAGENTS } from "./agent-log.ts";
import { handover, titleOfRequest } from "./handover.ts";
import { isLogName, type KnownLog, LogFolder } from "./log-folder.ts";
import { decompressed, firstPiece } from "./log-lines.ts";

/** Maximum length of an ID, a folder, a branch or a remote. */
const NAME_LENGTH = 300;
/** Size that any upload may decompress to. */
const SMALL_BYTES = 64 * 1024 * 1024;

/** Position of the signature in the header of a tar archive. */
const TAR_SIGNATURE_RANGE = [257, 264] as const;

/** Builds sessions from the logs of Claude Code and Codex. */
export class LogImport {
  /** Product of the first log. */
  format: LogProduct | null = null;
  /** Size of the logs. */
  bytes = 0;
  readonly #context: ImportContext;
  readonly #folder: LogFolder;
  readonly #maxBytes: number;
  #readBytes = 0;
  #logs: readonly KnownLog[] = [];

  /** @param uploadBytes size of the uploaded file. It bounds the work, although logs are compressed twice or shared by forks. */
  constructor(context: ImportContext, uploadBytes: number) {
    const { archiveBytes, archiveRatio } = context.limits;
    this.#context = context;
    this.#maxBytes = Math.min(archiveBytes, SMALL_BYTES + uploadBytes * archiveRatio);
    this.#folder = new LogFolder({ ...context, onBytes: (bytes) => this.#count(bytes) });
  }

  /** Opens a log, or a tar archive of logs. Returns false for another file. @throws TransferError if it is damaged */
  async openFile(file: ExportFile): Promise<boolean> {
    const start = await firstPiece(file);
    // The export of a chat is an array in one huge line, which would be parsed in vain.
    if (!isTar(start)) return start.toString("latin1", 0, 1) !== "[" && this.open([file]);
    if (await this.open(await tarLogs(file, this.#context, (bytes) => this.#count(bytes)))) return true;
    throw new TransferError("The tar archive has no logs of Claude Code or Codex. Import other exports as ZIP or JSON.");
  }

  /** Returns false, and reports nothing, if none of the files is a log. @throws TransferError if there are too many */
  async open(files: readonly ExportFile[]): Promise<boolean> {
    const { limits, tally } = this.#context;
    if (files.length > limits.archiveItems) throw new TransferError(`The archive exceeds the maximum of ${limits.archiveItems} logs.`);
    const found = new Tally();
    for (const file of files) {
      try {
        if (await this.#folder.add(file)) this.bytes += file.size;
        else found.omit("files without a conversation");
      } catch (error) {
        found.fail("sessions", { entry: file.name }, rejectionReason(error));
      }
    }
    this.#logs = this.#folder.sessions();
    this.format = this.#logs[0]?.product ?? null;
    if (this.format !== null) tally.add(found.take());
    return this.format !== null;
  }

  async *sessions(): SessionSource {
    const { tally } = this.#context;
    for (const [index, file] of this.#logs.entries()) {
      const session = await this.#import(file).catch((error: unknown) => {
        tally.fail("sessions", { entry: file.name }, rejectionReason(error));
        return null;
      });
      yield { session, fraction: (index + 1) / this.#logs.length };
    }
    tally.omit(UNUSED_SUBAGENTS, this.#folder.unusedSubagents());
  }

  async #import(file: KnownLog): Promise<ReadSession | null> {
    const { product, name: entry } = file;
    const omitted = new Tally();
    const {
      id,
      title,
      messages,
      checkout: { folder, branch, remote },
    } = await this.#folder.read(file, omitted.omit.bind(omitted));
    const checkout = { folder: shown(folder), branch: shown(branch), remote: shown(remote) };
    if (await this.#context.ids.skipsLog(id, checkout.folder)) {
      this.#context.tally.omit("logs from the workspaces of existing sessions");
      return null;
    }
    const updatedAt = messages.findLast(({ time }) => time !== null)?.time ?? null;
    const conversation: Conversation = {
      ...{ product, id, messages, updatedAt, createdAt: null },
      title: title || titleOfRequest(messages),
      isArchived: /(^|\/)archived_sessions\//.test(entry),
    };
    // Each member gets their own copy, because that of another one is private.
    const session = await conversationSession(conversation, this.#context, `${product}/${this.#context.userId}`);
    if (session === null) return null;
    const log = { product, entry, checkout, updatedAt };
    if (session.record !== null || session.isRecounted) this.#context.tally.add(omitted.take());
    if (session.record === null) return { ...session, log };
    const importedFrom = { product, id: shown(id), folder: checkout.folder, branch: checkout.branch, updatedAt };
    return {
      ...session,
      log,
      record: { ...session.record, metadata: { importedFrom }, instructions: handover(messages, checkout.folder) },
    };
  }

  #count(bytes: number): void {
    this.#context.checkAborted();
    this.#readBytes += bytes;
    if (this.#readBytes <= this.#maxBytes) return;
    throw new TransferError(`The logs unpack to more than ${this.#maxBytes} bytes. Import fewer of them, or with less compression.`);
  }
}

function shown(text: string): string {
  return truncate(text, NAME_LENGTH).replaceAll("\0", "").toWellFormed();
}

/** Returns the reason for which a log is rejected. Throws other errors again. */
function rejectionReason(error: unknown): string {
  if (error instanceof TransferError) return error.message;
  if (error instanceof RangeError) return "The log has a value that is too long or nested too deeply.";
  throw error;
}

/** Whether bytes are the start of a tar archive. */
function isTar(start: Buffer): boolean {
  return ["ustar\x000", "ustar  "].includes(start.toString("latin1", ...TAR_SIGNATURE_RANGE)) && start.includes(0);
}

/**
 * Unpacks the logs of a tar archive into numbered files of the import's folder, because they are read in another order.
 *
 * @param onBytes receives the size of each decompressed piece, and may throw
 * @throws TransferError if the archive is damaged or exceeds a limit
 */
async function tarLogs(file: ExportFile, { staging, limits }: ImportContext, onBytes: (bytes: number) => void): Promise<ExportFile[]> {
  const entries = (await import("tar-stream")).extract();
  mkdirSync(staging.files, { recursive: true });
  const folder = mkdtempSync(join(staging.files, "logs-"));
  const logs: ExportFile[] = [];
  const source = Readable.from(decompressed(file)).map((piece: Buffer) => {
    onBytes(piece.length);
    return piece;
  });
  source.on("error", (error) => entries.destroy(error)).pipe(entries);
  try {
    for await (const entry of entries) {
      const { name, type, size = 0 } = entry.header;
      const isLog = type === "file" && size > 0 && isLogName(name);
      const path = join(folder, String(logs.length));
      for await (const piece of entry) if (isLog) appendFileSync(path, piece as Buffer);
      if (isLog) logs.push({ name, size, read: () => readFilePieces(path) });
      if (logs.length > limits.archiveItems) break;
    }
  } catch (error) {
    if (error === source.errored || (error as NodeJS.ErrnoException).syscall !== undefined) throw error;
    throw new TransferError("The tar archive is incomplete or damaged. Pack it again.");
  } finally {
    source.destroy();
  }
  return logs;
}
