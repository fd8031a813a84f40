import { isUtf8 } from "node:buffer";
import { GatewayError } from "../../core/request/gateway-error.ts";

/** Maximum size of the headers of a part, in bytes. */
const HEADER_BYTES = 16 * 1024;
const LINE_END = "\r\n";

/** A part of a form. */
export interface Part {
  /** Headers, with names in lower case. */
  readonly headers: ReadonlyMap<string, string>;
  /** Content. The reader skips what was not read of it before the next part. */
  readonly content: AsyncIterable<Buffer>;
}

/**
 * Returns the boundary between the parts of a form.
 *
 * @param contentType the header of the request
 * @throws GatewayError INVALID_MESSAGE if it is no `multipart/form-data`, or has no valid boundary
 */
export function boundaryOf(contentType: string | undefined): string {
  const [, quoted, plain] =
    /^multipart\/form-data\s*;(?:.*;)?\s*boundary=(?:"([^"]{1,70})"|([^\s;"]{1,70}))/i.exec(contentType ?? "") ?? [];
  const boundary = quoted ?? plain;
  if (boundary !== undefined) return boundary;
  throw new GatewayError("INVALID_MESSAGE", "Send the files as multipart/form-data.", {
    details: [{ path: "/headers/content-type", message: "must be multipart/form-data with a boundary" }],
  });
}

/** Reads the parts of a form (RFC 7578) from a stream, with little memory. */
export class MultipartReader {
  readonly #source: AsyncIterator<Uint8Array>;
  readonly #delimiter: Buffer;
  /** Bytes that were received and not read. The first delimiter needs no line end before it, so there is one. */
  #buffer: Buffer = Buffer.from(LINE_END);

  constructor(source: AsyncIterable<Uint8Array>, boundary: string) {
    this.#source = source[Symbol.asyncIterator]();
    this.#delimiter = Buffer.from(`${LINE_END}--${boundary}`, "latin1");
  }

  /**
   * Reads all parts.
   *
   * @throws GatewayError INVALID_MESSAGE if the form is incomplete or malformed
   */
  async *parts(): AsyncGenerator<Part> {
    for await (const _ of this.#until(this.#delimiter)) {
      // Text before the first part has no meaning.
    }
    while (!(await this.#isEnd())) {
      const headers = await this.#headers();
      const content = this.#until(this.#delimiter);
      yield { headers, content };
      for await (const _ of content) {
        // Skip the rest.
      }
    }
    // A request that was not read to its end closes the connection.
    while (!(await this.#source.next()).done);
  }

  /** Reads what follows a delimiter. Returns whether it is the last one. */
  async #isEnd(): Promise<boolean> {
    while (this.#buffer.length < 2) await this.#receive();
    return this.#buffer.toString("latin1", 0, 2) === "--";
  }

  async #headers(): Promise<Map<string, string>> {
    let bytes = Buffer.alloc(0);
    // The line of the delimiter ends here. Two line ends in a row end the headers.
    for await (const piece of this.#until(Buffer.from(LINE_END + LINE_END))) {
      bytes = Buffer.concat([bytes, piece]);
      if (bytes.length > HEADER_BYTES) throw malformed(`must have at most ${HEADER_BYTES} bytes of headers in a part`);
    }
    const lines = textOf(bytes).split(LINE_END).slice(1);
    return new Map(
      lines.flatMap((line) => {
        const colon = line.indexOf(":");
        return colon < 1 ? [] : [[line.slice(0, colon).trim().toLowerCase(), line.slice(colon + 1).trim()] as const];
      }),
    );
  }

  /** Yields the bytes before a mark, and skips the mark. A loop over it can be left, and continued by another one. */
  #until(mark: Buffer): AsyncIterableIterator<Buffer, undefined> {
    let isFound = false;
    const next = async (): Promise<IteratorResult<Buffer, undefined>> => {
      while (!isFound) {
        const at = this.#buffer.indexOf(mark);
        isFound = at >= 0;
        const length = isFound ? at : Math.max(0, this.#buffer.length - mark.length + 1);
        const piece = this.#buffer.subarray(0, length);
        this.#buffer = this.#buffer.subarray(isFound ? at + mark.length : length);
        if (piece.length > 0) return { done: false, value: piece };
        if (!isFound) await this.#receive();
      }
      return { done: true, value: undefined };
    };
    const pieces: AsyncIterableIterator<Buffer, undefined> = { next, [Symbol.asyncIterator]: () => pieces };
    return pieces;
  }

  async #receive(): Promise<void> {
    const { done, value } = await this.#source.next();
    if (done) throw malformed("must end with the boundary; the upload was cut off");
    this.#buffer = Buffer.concat([this.#buffer, value]);
  }
}

/** Decodes headers: UTF-8, or the code page of old programs. */
function textOf(bytes: Buffer): string {
  return new TextDecoder(isUtf8(bytes) ? "utf-8" : "windows-1252", { ignoreBOM: true }).decode(bytes);
}

function malformed(message: string): GatewayError {
  return new GatewayError("INVALID_MESSAGE", "The body is not a valid form.", { details: [{ path: "/body", message }] });
}
