import { LIMITS } from "../../../generated/gateway/limits.ts";
import { TaskPool } from "../../core/threads/task-pool.ts";
import { TaskLimitError } from "../../core/threads/task-protocol.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { detectContainer } from "./container.ts";
import type { DocumentTasks } from "./documents.worker.ts";
import { cutTo, type ExtractedText, unreadable } from "./extracted-text.ts";
import { decodeUnicode, isBinary, MARK, type TextDocument, withoutLastCharacter } from "./text-document.ts";

/** A file that is loaded only as far as necessary. */
export interface DocumentSource {
  /** In bytes. */
  readonly size: number;
  /** Returns the first bytes. `length` is at most `size`. */
  read(length: number): Promise<Buffer>;
}

/** Maximum size of a character in UTF-8, per UTF-16 code unit. */
const BYTES_PER_UNIT = 3;
/** Room for signatures, and for the end that `withoutLastCharacter` removes. */
const EXTRA_BYTES = 4096;

const threads = new TaskPool<DocumentTasks>(new URL("./documents.worker.ts", import.meta.url), {
  timeMs: LIMITS.documentTime,
  heapMib: LIMITS.documentMemory / 2 ** 20,
});
/** A tenant's documents are loaded one at a time, so that those that wait for a thread need no memory. */
const loading = new SerialQueue();

export function bufferSource(bytes: Buffer): DocumentSource {
  return { size: bytes.length, read: async (length) => bytes.subarray(0, length) };
}

/** Converts the files of a tenant to text. Everything except valid Unicode is decoded in a thread with limited time and memory. */
export class DocumentReader {
  readonly #tenantId: string;

  /** @param tenantId may be omitted in a process that serves one tenant */
  constructor(tenantId = "") {
    this.#tenantId = tenantId;
  }

  /**
   * Returns the text of a PDF, a Word or Excel file, or a text file in any encoding; null for other files.
   *
   * @param wantedLength maximum length in UTF-16 units
   * @throws the errors of the source
   */
  async extract(source: DocumentSource, wantedLength = Number.POSITIVE_INFINITY): Promise<ExtractedText | null> {
    const maxLength = Math.min(wantedLength, LIMITS.documentTextLength);
    const head = await source.read(Math.min(source.size, maxLength * BYTES_PER_UNIT + EXTRA_BYTES));
    const isWhole = head.length >= source.size;
    const container = detectContainer(head);
    if (container === null) {
      const extracted = await this.#plainText(isWhole ? head : withoutLastCharacter(head), maxLength);
      return extracted && { ...extracted, isCut: extracted.isCut || !isWhole };
    }
    if (container === "compound") {
      return unreadable(
        "The file is protected by a password, or has a legacy format of Office. Save it as PDF, docx or xlsx without a password.",
      );
    }
    if (source.size > LIMITS.documentBytes)
      return unreadable(`The file exceeds the maximum size of ${LIMITS.documentBytes} bytes for documents.`);
    return this.#inThread(container, isWhole ? bufferSource(head) : source, maxLength);
  }

  /** Decodes a text file for an edit: `encode` restores every byte. Returns null for a binary file. */
  async decode(bytes: Buffer): Promise<TextDocument | null> {
    return decodeUnicode(bytes) ?? (isBinary(bytes) ? null : threads.run(this.#tenantId, "decode", bytes));
  }

  /** Encodes a text file. Returns null if its encoding lacks one of the characters. */
  async encode({ text, format }: TextDocument): Promise<Buffer | null> {
    if (format.encoding === "utf-8") return Buffer.from(format.hasMark ? MARK + text : text);
    const bytes = await threads.run(this.#tenantId, "encode", { text, format });
    return bytes && Buffer.from(bytes);
  }

  async #plainText(bytes: Buffer, maxLength: number): Promise<ExtractedText | null> {
    const unicode = decodeUnicode(bytes);
    if (unicode !== null) return cutTo({ text: unicode.text, isCut: false, problems: [] }, maxLength);
    return isBinary(bytes) ? null : this.#inThread("text", bufferSource(bytes), maxLength);
  }

  async #inThread(task: "pdf" | "zip" | "text", source: DocumentSource, maxLength: number): Promise<ExtractedText | null> {
    const tenantId = this.#tenantId;
    try {
      return await loading.run(tenantId, async () => threads.run(tenantId, task, { bytes: await source.read(source.size), maxLength }));
    } catch (error) {
      if (error instanceof TaskLimitError) return unreadable(`Reading the file ${error.message}.`);
      throw error;
    }
  }
}
