import { isUtf8 } from "node:buffer";
import { closeSync, fstatSync, openSync, readSync } from "node:fs";

/** Size of the pieces in which files are read. */
export const PIECE_BYTES = 1024 * 1024;
const NEWLINE = 0x0a;

/** Reads a part of an open file. Ends early if the file does. */
export function* readPieces(file: number, size: number, start = 0): Generator<Buffer> {
  for (let at = 0; at < size;) {
    const piece = Buffer.allocUnsafe(Math.min(PIECE_BYTES, size - at));
    const read = readSync(file, piece, 0, piece.length, start + at);
    if (read === 0) return;
    at += read;
    yield piece.subarray(0, read);
  }
}

/** Reads a file up to a size, by default that which it has when it is opened. */
export function* readFilePieces(path: string, size?: number): Generator<Buffer> {
  const file = openSync(path, "r");
  try {
    yield* readPieces(file, size ?? fstatSync(file).size);
  } finally {
    closeSync(file);
  }
}

/** Encodes texts as lines. */
export function* linePieces(lines: Iterable<string>): Generator<Buffer> {
  let text = "";
  for (const line of lines) {
    text += `${line}\n`;
    if (text.length < PIECE_BYTES) continue;
    yield Buffer.from(text);
    text = "";
  }
  if (text !== "") yield Buffer.from(text);
}

/** Calls a function with each line that is not empty, and with its number. The text is null if it is too long, or not UTF-8. */
export async function eachLine(
  pieces: AsyncIterable<Buffer>,
  maxBytes: number,
  visit: (text: string | null, position: number) => void,
): Promise<void> {
  let begun: Buffer[] = [];
  let begunBytes = 0;
  let position = 0;
  const end = (rest: Buffer) => {
    const line = begunBytes + rest.length > maxBytes ? null : begunBytes === 0 ? rest : Buffer.concat([...begun, rest]);
    [begun, begunBytes] = [[], 0];
    position++;
    if (line?.length !== 0) visit(line !== null && isUtf8(line) ? line.toString() : null, position);
  };
  for await (const piece of pieces) {
    let start = 0;
    // A piece that is valid as a whole needs neither a check nor a buffer for each line.
    const isText = piece.length <= maxBytes && isUtf8(piece);
    for (let at = piece.indexOf(NEWLINE); at >= 0; at = piece.indexOf(NEWLINE, start)) {
      if (isText && start > 0 && at > start) visit(piece.toString("utf8", start, at), ++position);
      else end(piece.subarray(start, at));
      start = at + 1;
    }
    begunBytes += piece.length - start;
    if (begunBytes <= maxBytes) begun.push(piece.subarray(start));
  }
  end(Buffer.alloc(0));
}
