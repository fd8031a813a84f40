/** Longest pasted text that is shown in the line. Readline cannot redraw a line that is higher than the screen. */
const MAX_SHOWN_PASTE_LENGTH = 500;
const PLACEHOLDER = /\[Paste \d+: \d+ [a-z]+\]/g;

const [PASTE_START, PASTE_END] = ["\x1b[200~", "\x1b[201~"];
const CTRL_C = "\x03";
/** Several lines without editing keys. If they arrive at once, a terminal that does not mark pasted text has pasted them. */
const UNMARKED_LINES = /^(?=[\r\n]*[^\r\n]+[\r\n]+[^\r\n])[\P{Cc}\t\r\n]*$/u;

/** A line that is being typed. */
export interface EditedLine {
  readonly line: string;
  readonly cursor: number;
}

/** Pasted texts that a line cannot show. A placeholder stands for each, also in the history. */
export class Pastes {
  readonly #texts = new Map<string, string>();

  /** Returns the characters to insert into the line for a pasted text. */
  add(pasted: string): string {
    const text = pasted.replace(/\r\n?/g, "\n");
    let end = text.length;
    while (text[end - 1] === "\n") end--;
    const content = text.slice(0, end);
    if (content.length <= MAX_SHOWN_PASTE_LENGTH && !/[\p{Cc}\u2028\u2029]/u.test(content)) return content;
    const lines = content.split("\n").length;
    const placeholder = `[Paste ${this.#texts.size + 1}: ${lines > 1 ? `${lines} lines` : `${content.length} characters`}]`;
    this.#texts.set(placeholder, text);
    return placeholder;
  }

  /** Replaces the placeholders of a line by their texts. */
  expand(line: string): string {
    return line.replace(PLACEHOLDER, (placeholder) => this.#texts.get(placeholder) ?? placeholder);
  }

  /** Makes a key treat placeholders as single characters. Returns the corrected line; null if the key has split none. */
  settle(before: EditedLine, after: EditedLine): EditedLine | null {
    const deleted = before.line.length - after.line.length;
    if (deleted > 0) {
      const start = this.#around(before.line, after.cursor)?.start ?? after.cursor;
      const end = this.#around(before.line, after.cursor + deleted)?.end ?? after.cursor + deleted;
      return end - start === deleted ? null : { line: before.line.slice(0, start) + before.line.slice(end), cursor: start };
    }
    const entered = this.#around(after.line, after.cursor);
    return entered === null ? null : { line: after.line, cursor: after.cursor < before.cursor ? entered.start : entered.end };
  }

  /** Returns the range of the placeholder that a position is inside of; null if there is none. */
  #around(line: string, position: number): { start: number; end: number } | null {
    for (const { 0: placeholder, index: start } of line.matchAll(PLACEHOLDER)) {
      const end = start + placeholder.length;
      if (start < position && position < end && this.#texts.has(placeholder)) return { start, end };
    }
    return null;
  }
}

/** Keys, or the whole text of a paste. */
interface InputPiece {
  readonly text: string;
  readonly isPasted: boolean;
}

/** Separates pasted text from keys in the input of a terminal with bracketed paste. Chunks may end anywhere. */
export class PasteDecoder {
  /** End of the last chunk, if it may begin a marker. */
  #held = "";
  /** Text of the paste in progress; null if there is none. */
  #pasted: string | null = null;

  push(chunk: string): InputPiece[] {
    if (this.#pasted === null && this.#held === "" && UNMARKED_LINES.test(chunk)) return [{ text: chunk, isPasted: true }];
    // Ctrl-C ends a paste whose end marker was lost.
    if (this.#pasted !== null && chunk === CTRL_C) return this.push(PASTE_END);
    const pieces: InputPiece[] = [];
    let rest = this.#held + chunk;
    for (;;) {
      const marker = this.#pasted === null ? PASTE_START : PASTE_END;
      const found = rest.indexOf(marker);
      const lastEscape = rest.lastIndexOf("\x1b");
      const end = found >= 0 ? found : lastEscape >= 0 && marker.startsWith(rest.slice(lastEscape)) ? lastEscape : rest.length;
      if (this.#pasted !== null) this.#pasted += rest.slice(0, end);
      else if (end > 0) pieces.push({ text: rest.slice(0, end), isPasted: false });
      if (found < 0) {
        this.#held = rest.slice(end);
        break;
      }
      if (this.#pasted !== null) pieces.push({ text: this.#pasted, isPasted: true });
      this.#pasted = this.#pasted === null ? "" : null;
      rest = rest.slice(found + marker.length);
    }
    return pieces;
  }
}
