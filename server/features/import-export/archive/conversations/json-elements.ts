import { encodingOf } from "../../../../../packages/text-files/decode-text.ts";
import { TransferError } from "../../transfer-error.ts";

/** An element of a JSON array, or a line. It has a text, or the reason why it has none. */
export type JsonElement = { text: string } | { defect: string };

const [QUOTE, BACKSLASH, COMMA, NEWLINE, SPACE] = [0x22, 0x5c, 0x2c, 0x0a, 0x20];
const [OPEN_ARRAY, CLOSE_ARRAY, OPEN_OBJECT, CLOSE_OBJECT] = [0x5b, 0x5d, 0x7b, 0x7d];

/**
 * Splits a JSON array, or values that follow each other, without holding more than one element. Does not parse the elements, so that a
 * broken one costs only itself as long as its brackets and quotes match, or it has its own line.
 */
export class ElementSplitter {
  readonly #maxBytes: number;
  #shape: "unknown" | "array" | "sequence" = "unknown";
  #isInElement = false;
  #depth = 0;
  #isInString = false;
  #isEscaped = false;
  #isAtLineStart = false;
  #parts: string[] = [];
  #bytes = 0;

  /** @param maxBytes maximum size of an element in UTF-8 */
  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /** Returns the elements that end in the next piece of the text. */
  *push(text: string): Generator<JsonElement> {
    let start = 0;
    for (let at = 0; at < text.length; at++) {
      const code = text.charCodeAt(at);
      const beginsLine = this.#isAtLineStart;
      this.#isAtLineStart = code === NEWLINE;
      if (beginsLine && code === OPEN_OBJECT && this.#isInElement && this.#shape === "sequence") yield this.#end(text.slice(start, at));
      if (!this.#isInElement) {
        if (this.#isBetweenElements(code)) continue;
        this.#isInElement = true;
        start = at;
      }
      if (this.#isInString) {
        this.#isInString = this.#isEscaped || code !== QUOTE;
        this.#isEscaped = !this.#isEscaped && code === BACKSLASH;
      } else if (code === QUOTE) this.#isInString = true;
      else if (code === OPEN_OBJECT || code === OPEN_ARRAY) this.#depth++;
      else if (this.#depth > 0) {
        if ((code === CLOSE_OBJECT || code === CLOSE_ARRAY) && --this.#depth === 0) yield this.#end(text.slice(start, at + 1));
      } else if (code === COMMA || code === NEWLINE || code === CLOSE_ARRAY) {
        yield this.#end(text.slice(start, at));
        this.#isBetweenElements(code);
      }
    }
    if (this.#isInElement) this.#keep(text.slice(start));
  }

  /** Returns what is left at the end of the text. */
  *finish(): Generator<JsonElement> {
    const isCut = this.#shape === "array" || this.#depth > 0 || this.#isInString;
    if (isCut) yield { defect: "The file ends too early. Download it again to get the remaining conversations." };
    else if (this.#isInElement) yield this.#end("");
  }

  /** Whether a character outside of the elements begins none. Follows the brackets of the outer array. */
  #isBetweenElements(code: number): boolean {
    if (code <= SPACE || code === COMMA) return true;
    if (code === OPEN_ARRAY && this.#shape === "unknown") this.#shape = "array";
    else if (code === CLOSE_ARRAY && this.#shape === "array") this.#shape = "unknown";
    else {
      if (this.#shape === "unknown") this.#shape = "sequence";
      return false;
    }
    return true;
  }

  #keep(text: string): void {
    this.#bytes += Buffer.byteLength(text);
    if (this.#bytes <= this.#maxBytes) this.#parts.push(text);
    else this.#parts = [];
  }

  #end(rest: string): JsonElement {
    this.#keep(rest);
    const isTooLarge = this.#bytes > this.#maxBytes;
    const element = isTooLarge
      ? { defect: `The conversation exceeds the maximum size of ${this.#maxBytes} bytes.` }
      : { text: this.#parts.join("") };
    this.#parts = [];
    this.#bytes = this.#depth = 0;
    this.#isInElement = this.#isInString = this.#isEscaped = false;
    return element;
  }
}

/**
 * Reads the elements of a JSON file in UTF-8 or UTF-16.
 *
 * @throws TransferError if it has another encoding
 */
export async function* jsonElements(pieces: AsyncIterable<Buffer> | Iterable<Buffer>, maxBytes: number): AsyncGenerator<JsonElement> {
  const splitter = new ElementSplitter(maxBytes);
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  for await (const piece of pieces) {
    decoder ??= new TextDecoder(encodingOf(piece), { fatal: true });
    yield* splitter.push(decoded(decoder, piece));
  }
  yield* splitter.finish();
}

function decoded(decoder: InstanceType<typeof TextDecoder>, piece: Buffer): string {
  try {
    return decoder.decode(piece, { stream: true });
  } catch {
    throw new TransferError("The file is not text in UTF-8 or UTF-16. Import it as it was downloaded, or save it as UTF-8.");
  }
}
