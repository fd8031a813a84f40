import { pipeline, Readable } from "node:stream";
import { createGunzip, createZstdDecompress } from "node:zlib";
import { encodingOf } from "../../../../../packages/text-files/decode-text.ts";
import { eachLine } from "../../../../core/util/file-pieces.ts";
import { hasMoreValues, parsedJson } from "../../../../core/util/json.ts";
import { type Fields, isRecord } from "../../../../core/util/objects.ts";
import { TransferError } from "../../transfer-error.ts";
import type { ArchiveLimits } from "../archive-format.ts";
import type { ExportFile } from "../conversations/nested-archives.ts";

/** Decompressors by the first bytes of their input. */
const DECOMPRESSORS = [
  ["1f8b", createGunzip],
  ["28b52ffd", createZstdDecompress],
] as const;
const CHUNK_BYTES = 256 * 1024;

/** Reads a file, and decompresses it if it is in the format of gzip or Zstandard. @throws TransferError if it is damaged */
export async function* decompressed(file: ExportFile): AsyncGenerator<Buffer> {
  let create: (typeof DECOMPRESSORS)[number][1] | undefined;
  let isFirst = true;
  for await (const piece of file.read()) {
    if (isFirst) create = DECOMPRESSORS.find(([magic]) => piece.toString("hex", 0, 4).startsWith(magic))?.[1];
    if (create !== undefined) break;
    isFirst = false;
    yield piece;
  }
  if (create === undefined) return;
  try {
    // An error also ends the iteration of the last stream.
    yield* pipeline(Readable.from(file.read(), { objectMode: false }), create({ chunkSize: CHUNK_BYTES }), () => undefined);
  } catch (error) {
    throw /^Z(STD)?_/.test((error as NodeJS.ErrnoException).code ?? "") ? new TransferError("The compressed data is damaged.") : error;
  }
}

/** Returns the start of a file after decompression. */
export async function firstPiece(file: ExportFile): Promise<Buffer> {
  for await (const piece of decompressed(file)) return piece;
  return Buffer.alloc(0);
}

/**
 * Calls a function with each line of a log, or with the reason why it cannot be read, until that returns false.
 *
 * @param onBytes receives the size of each decompressed piece, and may throw
 */
export async function eachLogLine(
  file: ExportFile,
  { limits, onBytes }: { limits: ArchiveLimits; onBytes: (bytes: number) => void },
  visit: (line: Fields | string, position: number) => boolean,
): Promise<void> {
  let isWanted = true;
  async function* inUtf8(): AsyncGenerator<Buffer> {
    let decoder: InstanceType<typeof TextDecoder> | undefined;
    for await (const piece of decompressed(file)) {
      onBytes(piece.length);
      decoder ??= new TextDecoder(encodingOf(piece));
      yield decoder.encoding === "utf-8" ? piece : Buffer.from(decoder.decode(piece, { stream: true }));
      if (!isWanted) return;
    }
  }
  await eachLine(inUtf8(), limits.archiveJsonBytes, (text, position) => {
    if (isWanted && text?.trim() !== "") isWanted = visit(parsedLine(text, limits), position);
  });
}

function parsedLine(text: string | null, { archiveJsonBytes, archiveJsonValues }: ArchiveLimits): Fields | string {
  if (text === null) return `The line is not UTF-8, or exceeds the maximum size of ${archiveJsonBytes} bytes.`;
  if (hasMoreValues([text], archiveJsonValues)) return `The line has more than ${archiveJsonValues} JSON values.`;
  // Trimming also removes a byte order mark.
  const value = parsedJson(text.trim());
  return isRecord(value) ? value : "The line is not a complete JSON object.";
}
