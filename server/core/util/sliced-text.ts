import { isAscii } from "node:buffer";
import { StringDecoder } from "node:string_decoder";
import { pauseIfLarge, yieldIfBusy } from "./time-slice.ts";

const DECODED_PIECE_BYTES = 256 * 1024;

/** Decodes UTF-8 as `toString` does, and lets other work run meanwhile. */
export async function decodeInSlices(bytes: Buffer): Promise<string> {
  await pauseIfLarge(bytes);
  if (isAscii(bytes)) return bytes.toString("latin1");
  const decoder = new StringDecoder();
  const pieces: string[] = [];
  for (let at = 0; at < bytes.length; at += DECODED_PIECE_BYTES) {
    await yieldIfBusy();
    pieces.push(decoder.write(bytes.subarray(at, at + DECODED_PIECE_BYTES)));
  }
  return [...pieces, decoder.end()].join("");
}
