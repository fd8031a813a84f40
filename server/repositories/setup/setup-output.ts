import { LIMITS } from "../../../generated/gateway/limits.ts";
import { splitText } from "../../core/util/text.ts";
import { TerminalBuffer } from "../../sessions/agent/output/text-buffers.ts";

/** Length of the end of the output that is kept in any case, in UTF-16 units. The cause of a failure is usually there. */
const TAIL_LENGTH = 16_384;
/** Maximum length of the data of an event. */
const EVENT_LENGTH = 16_384;

/** Collects the output of a command, without the parts that it overwrites. Of a long one, it keeps the start and the end. Pure. */
export class SetupOutput {
  readonly #recent = new TerminalBuffer();
  #left: number;
  #pending = "";
  #excess = "";
  #omitted = 0;
  /** The last part of the output. */
  tail = "";

  constructor(maxLength: number = LIMITS.setupOutput) {
    this.#left = maxLength - TAIL_LENGTH;
  }

  get isTruncated(): boolean {
    return this.#omitted > 0;
  }

  add(text: string): void {
    this.tail = outputTail(this.tail + text);
    this.#recent.add(text);
    if (this.#recent.isFull) this.#keep(this.#recent.take());
  }

  #keep(text: string): void {
    const kept = boundary(text, this.#left);
    this.#pending += text.slice(0, kept);
    this.#left = kept < text.length ? 0 : this.#left - kept;
    const excess = this.#excess + text.slice(kept);
    this.#excess = outputTail(excess);
    this.#omitted += excess.length - this.#excess.length;
  }

  /** Returns the data of the events that are due. @param isLast whether the command has ended */
  take(isLast: boolean): string[] {
    this.#keep(this.#recent.take(isLast));
    const notice = this.#omitted === 0 ? "" : `\n[${this.#omitted} characters of output omitted]\n`;
    const text = this.#pending + (isLast ? notice + this.#excess : "");
    this.#pending = "";
    return text === "" ? [] : splitText(text, EVENT_LENGTH);
  }
}

/** Returns the last position up to a maximum that is not within a character. */
function boundary(text: string, max: number): number {
  if (max >= text.length) return text.length;
  return max > 0 && (text.charCodeAt(max) & 0xfc00) === 0xdc00 ? max - 1 : max;
}

function outputTail(text: string): string {
  return text.slice(boundary(text, Math.max(0, text.length - TAIL_LENGTH)));
}
