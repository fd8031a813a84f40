import { clearScreenDown, createInterface, cursorTo, type Interface, type Key, moveCursor } from "node:readline";
import { PassThrough, type Readable, type Writable } from "node:stream";
import { type EditedLine, PasteDecoder, Pastes } from "./pastes.ts";

/** Asks the terminal to mark pasted text, and to stop that. */
const [MARK_PASTES, UNMARK_PASTES] = ["\x1b[?2004h", "\x1b[?2004l"];
/** Keys that replace the line by one of the history. */
const HISTORY_KEYS = /^(up|down|ctrl [np])$/;

/** Stream of typed lines. */
export type Input = Readable & { isTTY?: boolean; setRawMode?: (isRaw: boolean) => unknown };

/** Stream for printed text. */
export type Output = Writable & { isTTY?: boolean; columns?: number };

/** Receives the user's input. */
export interface TerminalOwner {
  line(text: string): void;
  /** The input has ended. */
  end(): void;
  /** Ctrl-C was pressed. */
  interrupt(): void;
}

/**
 * A terminal that prints text while the user types. Without an interactive terminal it only reads lines and prints text. Otherwise
 * it keeps the line being typed below the printed text; while there is one, incomplete lines of output are held back.
 * Pasted text becomes part of that line, and is sent only with it.
 */
export class Terminal {
  /** Whether the input and output are an interactive terminal. */
  readonly interactive: boolean;
  readonly #output: Output;
  readonly #readline: Interface;
  readonly #input: Input;
  readonly #pastes = new Pastes();
  /** The line before the key that is being processed. */
  #before: EditedLine = { line: "", cursor: 0 };
  #label: string | null = null;
  #held = "";
  #atLineStart = true;
  /** Whether the prompt and the typed line are visible. */
  #shown = false;
  #closed = false;

  constructor(input: Input, output: Output, owner: TerminalOwner) {
    this.interactive = input.isTTY === true && output.isTTY === true;
    this.#output = output;
    this.#input = input;
    const keys = this.interactive ? this.#keysOf(input) : input;
    this.#readline = createInterface({ input: keys, ...(this.interactive ? { output } : {}), terminal: this.interactive });
    this.#readline.on("line", (line) => {
      this.#shown = false;
      this.#atLineStart = true;
      this.#flush();
      owner.line(this.#pastes.expand(line));
    });
    this.#readline.on("SIGINT", () => owner.interrupt());
    this.#readline.on("close", () => {
      if (!this.#closed) owner.end();
    });
    if (this.interactive) {
      keys.prependListener("keypress", (text: string | undefined) => this.#beforeKey(text));
      keys.on("keypress", (_text: unknown, key: Key) => this.#afterKey(key));
      // Readline pauses its input after Ctrl-Z.
      this.#readline.on("SIGCONT", () => this.#readline.resume());
    }
  }

  get width(): number | undefined {
    return this.interactive ? this.#output.columns : undefined;
  }

  /** Prints text. */
  print(text: string): void {
    if (text === "") return;
    if (!this.#isTyping()) {
      this.#hide();
      this.#write(text);
      return;
    }
    this.#held += text;
    const whole = this.#held.lastIndexOf("\n") + 1;
    if (whole === 0) return;
    const lines = this.#held.slice(0, whole);
    this.#held = this.#held.slice(whole);
    this.#hide();
    this.#write(lines);
    this.#show();
  }

  /** Shows a prompt; null to remove it. */
  ask(label: string | null): void {
    if (!this.interactive || this.#closed) return;
    if (label !== null && label === this.#label && this.#shown) return;
    this.#label = label;
    if (label !== null || this.#readline.line !== "") {
      this.#show();
    } else {
      this.#hide();
      this.#flush();
    }
  }

  /** Adds text to the line that is being typed, as if it was pasted. */
  restore(text: string): void {
    if (!this.interactive || this.#closed) return;
    const line = [this.#pastes.add(text), this.#readline.line].filter(Boolean).join(" ");
    Object.assign(this.#readline, { line, cursor: line.length });
    this.#show();
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#hide();
    this.#flush();
    this.#readline.close();
    this.#input.pause();
  }

  /** Returns the keys that readline gets, in which pasted text cannot act as Enter or another editing key. */
  #keysOf(input: Input): Input {
    const decoder = new PasteDecoder();
    const keys = new PassThrough();
    input.setEncoding("utf8");
    input.on("data", (chunk: string) => {
      for (const { text, isPasted } of decoder.push(chunk)) keys.write(isPasted ? this.#pastes.add(text) : text);
    });
    input.on("end", () => keys.end());
    input.on("error", (error) => keys.destroy(error));
    // Readline leaves the raw mode when it closes, and for Ctrl-Z.
    const setRawMode = (isRaw: boolean) => {
      input.setRawMode?.(isRaw);
      if (process.env["TERM"] !== "dumb") this.#output.write(isRaw ? MARK_PASTES : UNMARK_PASTES);
    };
    return Object.assign(keys, { setRawMode });
  }

  /** Whether a prompt is visible or the user is typing. */
  #isTyping(): boolean {
    return this.interactive && !this.#closed && (this.#shown || this.#readline.line !== "");
  }

  /** Shows the input line before its first character is typed. */
  #beforeKey(text: string | undefined): void {
    this.#before = { line: this.#readline.line, cursor: this.#readline.cursor };
    if (!this.#shown && text !== undefined && /^\P{Cc}/u.test(text)) this.#show();
  }

  /** Keeps placeholders whole. Removes the input line once it is empty, and prints the text held back. */
  #afterKey({ name = "", ctrl }: Key): void {
    const { line, cursor } = this.#readline;
    const isReplaced = HISTORY_KEYS.test(ctrl ? `ctrl ${name}` : name);
    const settled = isReplaced || line === "" ? null : this.#pastes.settle(this.#before, { line, cursor });
    if (settled !== null && !this.#closed) {
      Object.assign(this.#readline, settled);
      this.#show();
    }
    if (this.#shown && this.#label === null) this.ask(null);
  }

  #show(): void {
    if (!this.#atLineStart) this.#write("\n");
    this.#readline.setPrompt(this.#label ?? "> ");
    this.#readline.prompt(true);
    this.#shown = true;
  }

  #hide(): void {
    if (!this.#shown) return;
    moveCursor(this.#output, 0, -this.#readline.getCursorPos().rows);
    cursorTo(this.#output, 0);
    clearScreenDown(this.#output);
    this.#shown = false;
    this.#atLineStart = true;
  }

  #flush(): void {
    const held = this.#held;
    this.#held = "";
    if (held !== "") this.#write(held);
  }

  #write(text: string): void {
    this.#output.write(text);
    this.#atLineStart = text.endsWith("\n");
  }
}
