import { hash } from "node:crypto";

/** A random number for each byte. Other numbers would end the sharing with stored chunks. */
const GEAR = Int32Array.from({ length: 256 }, (_, byte) => hash("sha256", Uint8Array.of(byte), "buffer").readInt32BE());

/**
 * Cuts content at boundaries chosen by a rolling hash, so that an edit changes only the chunks around it. Pure.
 *
 * @param isCoarse whether chunks have about 96 KiB instead of 3 KiB
 * @returns the chunks, and the bytes after the last cut
 */
export function cutChunks(bytes: Buffer, isCoarse: boolean): { chunks: Buffer[]; rest: Buffer } {
  const bits = isCoarse ? 16 : 11;
  const [min, max] = [1 << (bits - 1), 1 << (bits + 2)];
  const chunks: Buffer[] = [];
  let start = 0;
  for (let at = min, rolling = 0; at < bytes.length; at++) {
    rolling = ((rolling << 1) + (GEAR[bytes[at] as number] as number)) | 0;
    if (rolling >>> (32 - bits) !== 0 && at - start < max) continue;
    chunks.push(bytes.subarray(start, at + 1));
    start = at + 1;
    at += min;
    rolling = 0;
  }
  return { chunks, rest: bytes.subarray(start) };
}
