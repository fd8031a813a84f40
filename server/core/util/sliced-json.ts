import { pauseIfLarge, yieldIfBusy } from "./time-slice.ts";

/* Parses large JSON without holding up the thread. It only finds places to cut: `JSON.parse` checks and converts each piece. */

/** Length up to which any JSON is parsed within a few ms. */
export const SMALL_JSON = 64 * 1024;

const PIECE_LENGTH = 8 * 1024;
/** Part of a string's content that does not end within an escape. */
const CONTENT = /(?:[^"\\]{1,256}|\\u[\da-fA-F]{4}|\\[^u]){0,1024}/y;
/** Numbers, literals, colons and white space. */
const FILLER = /[^"[\]{},]{1,65536}/y;
const COLON = /\s*:/y;

export interface JsonBounds {
  /** Maximum number of values, counted as in `exceededBound`. */
  readonly values: number;
  readonly depth: number;
}

export interface SlicingOptions extends JsonBounds {
  /** Parses the pieces. `JSON.parse` by default. */
  readonly parse?: Parse;
}

type Parse = (text: string) => unknown;

export type SlicedJson = { readonly value: unknown } | { readonly problem: keyof JsonBounds | "syntax" };

/** A value that is already parsed, with its place in the text. */
interface Parsed {
  readonly start: number;
  readonly end: number;
  readonly value: unknown;
}

/** Returns the same value as `parse`, and lets other work run meanwhile. */
export async function parseInSlices(text: string, options: SlicingOptions, pieceLength = PIECE_LENGTH): Promise<SlicedJson> {
  const scanner = new Scanner(text, pieceLength, options.parse ?? JSON.parse);
  await pauseIfLarge(text);
  try {
    while (!scanner.isDone) {
      await yieldIfBusy();
      const problem = scanner.readPiece(options);
      if (problem !== null) return { problem };
    }
    await pauseIfLarge(text);
    return { value: scanner.result() };
  } catch (error) {
    if (error instanceof SyntaxError) return { problem: "syntax" };
    throw error;
  }
}

class Scanner {
  readonly #text: string;
  readonly #parse: Parse;
  readonly #pieceLength: number;
  readonly #open: Container[] = [];
  #root: Parsed | null = null;
  /** The long string that is being read. */
  #string: { start: number; pieces: string[] } | null = null;
  #at = 0;
  #values = 0;

  constructor(text: string, pieceLength: number, parse: Parse) {
    this.#text = text;
    this.#parse = parse;
    this.#pieceLength = pieceLength;
  }

  get isDone(): boolean {
    return this.#at >= this.#text.length;
  }

  /** Returns the bound that is exceeded, if any. */
  readPiece({ values, depth }: JsonBounds): keyof JsonBounds | null {
    const end = Math.min(this.#at + this.#pieceLength, this.#text.length);
    while (this.#at < end) {
      this.#at = this.#string === null ? this.#readToken(this.#at) : this.#readContent(this.#string, this.#at);
      if (this.#open.length > depth) return "depth";
      if (this.#values > values) return "values";
    }
    return null;
  }

  result(): unknown {
    if (this.#open.length > 0 || this.#string !== null) throw new SyntaxError("The text is incomplete.");
    if (this.#root === null) return this.#parse(this.#text);
    JSON.parse(around(this.#root, this.#text, 0, this.#text.length));
    return this.#root.value;
  }

  #readToken(at: number): number {
    switch (this.#text[at]) {
      case '"': {
        const end = this.#endOf(CONTENT, at + 1);
        if (this.#text[end] === '"') return end + 1;
        this.#string = { start: at, pieces: [] };
        break;
      }
      case "[":
      case "{":
        this.#values++;
        this.#open.push(new Container(this.#text, at, this.#parse));
        break;
      case ",":
        this.#values++;
        this.#open.at(-1)?.endMember(at, this.#pieceLength);
        break;
      case "]":
      case "}":
        this.#keep(this.#open.pop()?.close(at, this.#pieceLength) ?? null);
        break;
      default:
        return this.#endOf(FILLER, at);
    }
    return at + 1;
  }

  #readContent(string: { start: number; pieces: string[] }, at: number): number {
    if (this.#text[at] === '"') {
      this.#string = null;
      // A name is parsed with its member.
      if (this.#endOf(COLON, at + 1) === 0) this.#keep({ start: string.start, end: at + 1, value: string.pieces.join("") });
      return at + 1;
    }
    const end = this.#endOf(CONTENT, at);
    if (end === at) throw new SyntaxError("An escape is invalid.");
    string.pieces.push(JSON.parse(`"${this.#text.slice(at, end)}"`));
    return end;
  }

  #keep(parsed: Parsed | null): void {
    if (parsed === null) return;
    const parent = this.#open.at(-1);
    if ((parent === undefined ? this.#root : parent.child) !== null) throw new SyntaxError("A comma is missing.");
    if (parent === undefined) this.#root = parsed;
    else parent.child = parsed;
  }

  /** Returns 0 without a match. */
  #endOf(sticky: RegExp, start: number): number {
    sticky.lastIndex = start;
    sticky.test(this.#text);
    return sticky.lastIndex;
  }
}

/** An array or object whose end is not yet read. */
class Container {
  /** Value of the current member, if it is large. */
  child: Parsed | null = null;
  readonly #text: string;
  readonly #parse: Parse;
  readonly #start: number;
  readonly #closing: "]" | "}";
  #value: object | null = null;
  #unparsedFrom: number;
  #memberFrom: number;

  constructor(text: string, start: number, parse: Parse) {
    this.#text = text;
    this.#parse = parse;
    this.#start = start;
    this.#closing = text[start] === "[" ? "]" : "}";
    this.#unparsedFrom = start + 1;
    this.#memberFrom = start + 1;
  }

  endMember(at: number, pieceLength: number): void {
    if (this.child !== null) {
      if (this.#unparsedFrom < this.#memberFrom) this.#add(this.#text.slice(this.#unparsedFrom, this.#memberFrom - 1));
      this.#add(around(this.child, this.#text, this.#memberFrom, at), this.child);
      this.child = null;
      this.#unparsedFrom = at + 1;
    } else if (at - this.#unparsedFrom >= pieceLength) {
      this.#add(this.#text.slice(this.#unparsedFrom, at));
      this.#unparsedFrom = at + 1;
    }
    this.#memberFrom = at + 1;
  }

  /** Returns null if it is small, and so is parsed with its neighbours. */
  close(at: number, pieceLength: number): Parsed | null {
    const [start, end] = [this.#start, at + 1];
    if (this.#text[at] !== this.#closing) throw new SyntaxError("The brackets do not match.");
    if (this.#value === null && this.child === null) {
      return end - start < pieceLength ? null : { start, end, value: this.#parse(this.#text.slice(start, end)) };
    }
    this.endMember(at, 0);
    return { start, end, value: this.#value };
  }

  /** @param child value of the only member */
  #add(members: string, child?: Parsed): void {
    const entries = Object.entries(this.#parse(`${this.#text[this.#start]}${members}${this.#closing}`) as object);
    if (entries.length === 0) throw new SyntaxError("A value is missing.");
    this.#value ??= this.#closing === "]" ? [] : {};
    for (const [name, parsed] of entries) {
      const value = child === undefined ? parsed : child.value;
      if (Array.isArray(this.#value)) this.#value.push(value);
      // An assignment to `__proto__` would set the prototype.
      else Object.defineProperty(this.#value, name, { value, writable: true, enumerable: true, configurable: true });
    }
  }
}

/** Returns a part of a text with a placeholder for a parsed value, so that its surroundings can be checked. */
function around({ start, end }: Parsed, text: string, from: number, to: number): string {
  return `${text.slice(from, start)}[]${text.slice(end, to)}`;
}
