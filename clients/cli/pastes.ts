/** Longest pasted text that is shown in the line. Readline cannot redraw a line that is higher than the screen. */
const MAX_SHOWN_PASTE_LENGTH = 500;
const PLACEHOLDER = /\[Paste \d+: \d+ [a-z]+\]/g;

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
