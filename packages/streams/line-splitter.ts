const NEWLINE = 0x0a;

/** The next bytes of a line that exceeds the limit. */
export interface Excess {
  readonly pieces: readonly Buffer[];
  readonly isFirst: boolean;
  readonly isLast: boolean;
}

/** Splits a stream of bytes into lines. Buffers at most one incomplete line, up to a limit. */
export class LineSplitter {
  readonly #limit: number;
  #pieces: Buffer[] = [];
  /** Length of the incomplete line, with the bytes that were discarded. */
  #length = 0;

  /** @param limit maximum length of a line without its line end, in bytes */
  constructor(limit: number) {
    this.#limit = limit;
  }

  /** Returns the lines that a chunk completes, without line ends. A line is discarded as soon as it exceeds the limit, and null stands for it. */
  *push(chunk: Buffer): Generator<Buffer | null> {
    for (const line of this.pushWithExcess(chunk)) {
      if (Buffer.isBuffer(line)) yield line;
      else if (line.isFirst) yield null;
    }
  }

  /** Like `push`, but returns a line that exceeds the limit in parts. */
  *pushWithExcess(chunk: Buffer): Generator<Buffer | Excess> {
    for (let start = 0; start < chunk.length;) {
      const end = chunk.indexOf(NEWLINE, start);
      const piece = chunk.subarray(start, end === -1 ? chunk.length : end);
      start += piece.length + 1;
      const isDiscarded = this.#length > this.#limit;
      this.#length += piece.length;
      if (this.#length <= this.#limit) {
        this.#pieces.push(piece);
        if (end !== -1) yield this.rest();
        continue;
      }
      const pieces = [...this.#pieces, piece];
      this.#pieces = [];
      if (end !== -1) this.#length = 0;
      yield { pieces, isFirst: !isDiscarded, isLast: end !== -1 };
    }
  }

  /** Removes and returns the bytes after the last line end. */
  rest(): Buffer {
    const pieces = this.#pieces;
    this.#pieces = [];
    this.#length = 0;
    // Most lines are within one chunk, and need no copy.
    return (pieces.length === 1 ? pieces[0] : undefined) ?? Buffer.concat(pieces);
  }
}
