import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";

/** A file is not readable text. The message gives the position, the cause and the remedy. */
export class TextFileError extends Error {
  override readonly name = "TextFileError";
}

export type UnicodeEncoding = "utf-8" | "utf-16le" | "utf-16be";

/** Returns the encoding that a file declares with its byte order mark; UTF-8 if it has none. Pure. */
export function encodingOf([first, second]: Uint8Array): UnicodeEncoding {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  return first === 0xfe && second === 0xff ? "utf-16be" : "utf-8";
}

/** Returns null if the bytes are not valid in this encoding. */
export function tryDecode(bytes: Uint8Array, encoding: UnicodeEncoding, options: TextDecoderOptions = {}): string | null {
  try {
    return new TextDecoder(encoding, { ...options, fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Decodes a file for display. Invalid bytes become U+FFFD, so never write the result back. Pure. */
export function decodeLossily(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

/** Decodes UTF-8, or UTF-16 with a byte order mark. Returns null for any other file, and for one with a NUL character. Pure. */
export function decodeUnicode(bytes: Uint8Array): string | null {
  const text = tryDecode(bytes, encodingOf(bytes));
  return text === null || text.includes("\0") ? null : text;
}

/**
 * Decodes a text file like `decodeUnicode`. Pure.
 *
 * @param path name of the file, for messages
 * @throws TextFileError if the file has another encoding or is binary; guessing could corrupt names and passwords
 */
export function decodeText(bytes: Uint8Array, path: string): string {
  const text = decodeUnicode(bytes);
  if (text !== null) return text;
  const [valid = ""] = decodeLossily(bytes).split(/[\0\ufffd]/, 1);
  const [line, encoding] = [valid.split("\n").length, encodingOf(bytes).toUpperCase()];
  throw new TextFileError(`${path}, line ${line} is not ${encoding}. The file has another encoding, or is not text. Save it as UTF-8.`);
}

/**
 * Reads a text file written by a user.
 *
 * @throws TextFileError if it is not text; the file system's error if it cannot be read
 */
export async function readText(path: string): Promise<string> {
  return decodeText(await readFile(path), path);
}

/** Synchronous version of `readText`. */
export function readTextSync(path: string): string {
  return decodeText(readFileSync(path), path);
}
