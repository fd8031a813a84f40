const [PASTE_START, PASTE_END] = ["\x1b[200~", "\x1b[201~"];
const CTRL_C = "\x03";
/** Several lines without editing keys. If they arrive at once, a terminal that does not mark pasted text has pasted them. */
const UNMARKED_LINES = /^(?=[\r\n]*[^\r\n]+[\r\n]+[^\r\n])[\P{Cc}\t\r\n]*$/u;

/** Keys, or the whole text of a paste. */
export interface InputPiece {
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
