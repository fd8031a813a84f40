import { LIMITS } from "../../../generated/gateway/limits.ts";
import { toCpuMs } from "../../core/threads/task-protocol.ts";

/** Readers stop before the deadline of their thread, so that a slow document still yields its first part. */
const MAX_CPU_MS = LIMITS.documentTime * 0.7;
/** The same for elapsed time, which ends first on a busy machine. */
const MAX_ELAPSED_MS = 55_000;

/** The text of a document. */
export interface ExtractedText {
  /** Empty if nothing can be read. */
  readonly text: string;
  /** Whether the document continues after the text. */
  readonly isCut: boolean;
  /** Sentences about content that cannot be read or may be misread, for people and models. */
  readonly problems: readonly string[];
  /** Number of pages, for a PDF that can be opened. */
  readonly pages?: number;
}

export function unreadable(problem: string): ExtractedText {
  return { text: "", isCut: false, problems: [problem] };
}

/** Shortens a text to a number of UTF-16 units, without splitting a character. Pure. */
export function cutTo(extracted: ExtractedText, maxLength: number): ExtractedText {
  if (extracted.text.length <= maxLength) return extracted;
  return { ...extracted, text: extracted.text.slice(0, maxLength).replace(/[\ud800-\udbff]$/, ""), isCut: true };
}

/** Collects the text of a document, up to a length and a time. */
export class TextCollector {
  readonly problems = new Set<string>();
  readonly #maxLength: number;
  readonly #deadline = cpuMs() + MAX_CPU_MS;
  readonly #startedAt = performance.now();
  #text = "";
  #isCut = false;

  constructor(maxLength: number) {
    this.#maxLength = maxLength;
  }

  add(text: string): void {
    if (this.#text.length <= this.#maxLength) this.#text += text;
  }

  /** Returns whether to read the next part of the document. If not, the text counts as cut. */
  continues(): boolean {
    this.#isCut ||= this.#text.length > this.#maxLength || cpuMs() > this.#deadline || performance.now() - this.#startedAt > MAX_ELAPSED_MS;
    return !this.#isCut;
  }

  result(): ExtractedText {
    const { text, ...rest } = cutTo({ text: this.#text, isCut: this.#isCut, problems: [...this.problems] }, this.#maxLength);
    // PostgreSQL and providers reject NUL and lone surrogates.
    return { ...rest, text: text.replaceAll("\0", "").trim().toWellFormed() };
  }
}

function cpuMs(): number {
  return toCpuMs(process.threadCpuUsage());
}
