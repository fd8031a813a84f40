import { isUtf8 } from "node:buffer";
import { setImmediate } from "node:timers/promises";
import type { Dicer } from "@fastify/busboy";
import { GatewayError } from "../../core/request/gateway-error.ts";

/** Maximum size of the headers of a part, in bytes. */
const HEADER_BYTES = 16 * 1024;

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
 * @throws GatewayError INVALID_MESSAGE if it is not `multipart/form-data`, or has no valid boundary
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

/** A part of which the parser has seen the start. */
interface PendingPart {
  headers?: RawHeaders;
  readonly pieces: Buffer[];
  isComplete: boolean;
}

type RawHeaders = Readonly<Record<string, readonly string[]>>;

/**
 * Reads the parts of a form (RFC 7578), and from the source only as fast as they are consumed. Uses the parser below Busboy, because
 * Busboy itself hides the headers of a part, and drops parts that it does not understand.
 *
 * @throws GatewayError INVALID_MESSAGE if the form is incomplete or malformed
 */
export async function* readParts(source: AsyncIterable<Uint8Array>, boundary: string): AsyncGenerator<Part> {
  const { Dicer } = await import("@fastify/busboy");
  // The parser cuts headers off at its limit without an error, so its limit is above ours.
  const parser = new Dicer({ boundary, maxHeaderSize: 2 * HEADER_BYTES } as Dicer.Config);
  const chunks = source[Symbol.asyncIterator]();
  const pending: PendingPart[] = [];
  let isComplete = false;
  let isCutOff = false;
  const cutOff = () => (isCutOff = true);
  parser.on("finish", () => (isComplete = true)).on("error", cutOff);
  parser.on("part", (stream) => {
    const part: PendingPart = { pieces: [], isComplete: false };
    pending.push(part);
    stream.on("header", (headers) => (part.headers = headers as RawHeaders)).on("error", cutOff);
    stream.on("data", (piece: Buffer) => part.pieces.push(piece)).on("end", () => (part.isComplete = true));
  });

  async function receive(): Promise<void> {
    const { done, value } = await chunks.next();
    // Without a line break after the last boundary, only the end of the body completes a form.
    if (done) parser.end();
    else parser.write(value);
    // By then the parser has emitted all events for this chunk.
    await setImmediate();
    if (isCutOff || (done && !isComplete)) throw malformed("must end with the boundary; the upload was cut off");
  }

  async function* contentOf(part: PendingPart): AsyncGenerator<Buffer> {
    while (part.pieces.length > 0 || !part.isComplete) {
      if (part.pieces.length > 0) yield* part.pieces.splice(0);
      else await receive();
    }
  }

  while (pending.length > 0 || !isComplete) {
    const [part] = pending;
    if (part?.headers !== undefined) {
      yield { headers: decodeHeaders(part.headers), content: contentOf(part) };
      for await (const _ of contentOf(part));
      pending.shift();
    } else if (part?.isComplete) throw malformed("must have an empty line after the headers of a part");
    else await receive();
  }
  // A request that was not read to its end closes the connection.
  while (!(await chunks.next()).done);
}

function decodeHeaders(raw: RawHeaders): Map<string, string> {
  if (Object.entries(raw).flat(2).join("").length > HEADER_BYTES) {
    throw malformed(`must have at most ${HEADER_BYTES} bytes of headers in a part`);
  }
  return new Map(Object.entries(raw).map(([name, values]) => [name.trim(), headerText(Buffer.from(values.at(-1) ?? "", "latin1")).trim()]));
}

function headerText(bytes: Buffer): string {
  if (!isUtf8(bytes)) throw malformed("must have the names of its files, and all other headers of its parts, in UTF-8");
  return bytes.toString();
}

function malformed(message: string): GatewayError {
  return new GatewayError("INVALID_MESSAGE", "The body is not a valid form.", { details: [{ path: "/body", message }] });
}
