import { LIMITS } from "../../../generated/gateway/limits.ts";
import { decodeLossily, encodingOf } from "../../../packages/text-files/decode-text.ts";
import { TaskPool } from "../../core/threads/task-pool.ts";
import { TaskLimitError } from "../../core/threads/task-protocol.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { detectContainer } from "./container.ts";
import type { DocumentTasks } from "./documents.worker.ts";
import { cutTo, type ExtractedText, unreadable } from "./extracted-text.ts";

/** A file that is loaded only as far as necessary. */
export interface DocumentSource {
  /** In bytes. */
  readonly size: number;
  /** Returns the first bytes. `length` is at most `size`. */
  read(length: number): Promise<Buffer>;
}

/** Maximum size of a character in UTF-8, per UTF-16 code unit. */
const BYTES_PER_UNIT = 3;
/** Room for signatures, and for an incomplete character at the end. */
const EXTRA_BYTES = 4096;
/** Number of bytes in which `BINARY` is sought. */
const SNIFFED_BYTES = 4096;
/** Control characters that no text contains. Those of terminals, and the end-of-file mark of DOS, are allowed. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they distinguish binary files from texts
const BINARY = /[\u0000-\u0006\u0010-\u0019\u001c-\u001f]|\u001a(?!$)/;

const threads = new TaskPool<DocumentTasks>(new URL("./documents.worker.ts", import.meta.url), {
  timeMs: LIMITS.documentTime,
  heapMib: LIMITS.documentMemory / 2 ** 20,
});
/** A tenant's documents are loaded one at a time, so that those that wait for a thread need no memory. */
const loading = new SerialQueue();

export function bufferSource(bytes: Buffer): DocumentSource {
  return { size: bytes.length, read: async (length) => bytes.subarray(0, length) };
}

/** Whether a file that is not valid Unicode is certainly not text, judged by its start. Pure. */
export function isBinary(bytes: Buffer): boolean {
  return BINARY.test(decodeLossily(bytes.subarray(0, SNIFFED_BYTES)));
}

/** Converts the files of a tenant to text. Everything except valid Unicode is decoded in a thread with limited time and memory. */
export class DocumentReader {
  readonly #tenantId: string;

  /** @param tenantId may be omitted in a process that serves one tenant */
  constructor(tenantId = "") {
    this.#tenantId = tenantId;
  }

  /**
   * Returns the text of a PDF, a Word or Excel file, or a text file; null for other files.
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
      const extracted = await this.#plainText(head, isWhole, maxLength);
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

  async #plainText(bytes: Buffer, isWhole: boolean, maxLength: number): Promise<ExtractedText | null> {
    let text: string;
    try {
      text = new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes, { stream: !isWhole });
    } catch {
      return isBinary(bytes) ? null : this.#inThread("text", bufferSource(bytes), maxLength);
    }
    // Logs and exports contain a few control characters.
    const head = text.slice(0, SNIFFED_BYTES);
    if (text.includes("\0") || head.split(BINARY).length - 1 > head.length / 4) return null;
    return cutTo({ text, isCut: false, problems: [] }, maxLength);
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
