import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { type Cursor, completeLength, removeOverwritten, START } from "./printed-lines.ts";

/** Length from which output that redraws is written without waiting for `redrawTime`, in UTF-16 units. */
const OVERFLOW_UNITS = 32 * 1024;

/** Collects text until it is written to the log. */
export class TextBuffer {
  #text = "";

  add(text: string): void {
    this.#text += text;
  }

  /** Whether the buffer has reached `coalesceBytes` and should be written. */
  get isFull(): boolean {
    return isLong(this.#text);
  }

  /**
   * Removes and returns the text. The first half of a surrogate pair at its end stays in the buffer.
   *
   * @param isLast no more text follows: an incomplete character becomes U+FFFD
   */
  take(isLast = false): string {
    const text = this.#text;
    const end = !isLast && (text.charCodeAt(text.length - 1) & 0xfc00) === 0xd800 ? text.length - 1 : text.length;
    this.#text = text.slice(end);
    return text.slice(0, end).toWellFormed();
  }
}

/** Collects the output of a terminal, without the parts that later output overwrites. */
export class TerminalBuffer {
  #text = "";
  #cursor: Cursor = START;
  /** Length of the text after overwritten parts were last removed. */
  #compacted = 0;

  add(data: string): void {
    this.#text += data;
  }

  /** Whether the output, without overwritten parts, has reached `coalesceBytes`. */
  get isFull(): boolean {
    if (!isLong(this.#text)) return false;
    this.#compact();
    return isLong(this.#text);
  }

  /** Like `isFull`, with a limit that holds many frames of a progress bar with several lines. */
  get isOverflowing(): boolean {
    // Compacting only after the length has doubled takes linear time.
    if (this.#text.length >= Math.max(LIMITS.coalesceBytes, 2 * this.#compacted)) this.#compact();
    return this.#compacted >= OVERFLOW_UNITS;
  }

  /** Removes and returns the output. An incomplete character or control sequence at its end stays in the buffer. */
  take(isLast = false): string {
    const end = isLast ? this.#text.length : completeLength(this.#text);
    const { text, cursor } = removeOverwritten(this.#text.slice(0, end), this.#cursor);
    this.#text = this.#text.slice(end);
    this.#cursor = cursor;
    this.#compacted = 0;
    return text.toWellFormed();
  }

  #compact(): void {
    const end = completeLength(this.#text);
    this.#text = removeOverwritten(this.#text.slice(0, end), this.#cursor).text + this.#text.slice(end);
    this.#compacted = this.#text.length;
  }
}

function isLong(text: string): boolean {
  // A UTF-16 unit has at most three bytes in UTF-8, so that short texts need not be measured.
  return text.length * 3 >= LIMITS.coalesceBytes && Buffer.byteLength(text) >= LIMITS.coalesceBytes;
}
