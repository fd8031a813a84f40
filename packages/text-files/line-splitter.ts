const NEWLINE = 0x0a;

/** A line exceeds the maximum length. */
export class LineTooLongError extends Error {
  override readonly name = "LineTooLongError";
}

/** Splits a stream of bytes into lines. Buffers at most one incomplete line. */
export class LineSplitter {
  readonly #limit: number;
  #pieces: Buffer[] = [];
  #length = 0;

  /** @param limit maximum length of a line without its line end, in bytes */
  constructor(limit: number) {
    this.#limit = limit;
  }

  /**
   * Returns the lines that a chunk completes, without line ends.
   *
   * @throws LineTooLongError
   */
  *push(chunk: Buffer): Generator<Buffer> {
    let start = 0;
    for (let end = chunk.indexOf(NEWLINE); end !== -1; end = chunk.indexOf(NEWLINE, start)) {
      yield this.#complete(chunk.subarray(start, end));
      start = end + 1;
    }
    if (start < chunk.length) this.#gather(chunk.subarray(start));
  }

  /** Returns the text after the last line end. */
  rest(): Buffer {
    return this.#complete(Buffer.alloc(0));
  }

  #complete(last: Buffer): Buffer {
    this.#check(last.length);
    if (this.#length === 0) return last;
    const line = Buffer.concat([...this.#pieces, last]);
    this.#pieces = [];
    this.#length = 0;
    return line;
  }

  #gather(piece: Buffer): void {
    this.#check(piece.length);
    this.#pieces.push(piece);
    this.#length += piece.length;
  }

  #check(more: number): void {
    if (this.#length + more > this.#limit) throw new LineTooLongError(`Line exceeds the maximum size of ${this.#limit} bytes.`);
  }
}
