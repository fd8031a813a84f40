import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";

/** A file is not readable text. The message gives the position, the cause and the remedy. */
export class TextFileError extends Error {
  override readonly name = "TextFileError";
}

const LINE_FEED = 0x0a;
const UTF_16_MARKS = [
  { first: 0xff, second: 0xfe, encoding: "utf-16le" },
  { first: 0xfe, second: 0xff, encoding: "utf-16be" },
] as const;

/**
 * Decodes a text file as saved by editors: UTF-8 or UTF-16, with or without a byte order mark. Pure.
 *
 * @param path name of the file, for messages
 * @throws TextFileError if the file uses a legacy code page or is binary; guessing could corrupt names and passwords
 */
export function decodeText(bytes: Uint8Array, path: string): string {
  const encoding = encodingOf(bytes);
  const text = tryDecode(bytes, encoding);
  if (text === null && encoding !== "utf-8") throw new TextFileError(`${path} is not valid UTF-16. Save it as UTF-8.`);
  if (text === null) {
    throw new TextFileError(
      `${path}, line ${firstInvalidLine(bytes)} is not UTF-8. The file seems to use a legacy code page, such as Windows-1252. Save it as UTF-8.`,
    );
  }
  const end = text.indexOf("\0");
  if (end >= 0)
    throw new TextFileError(`${path}, line ${lineAt(text, end)} contains a NUL character, so this is not a text file. Save it as UTF-8.`);
  return text;
}

/**
 * Detects the encoding. UTF-16 without a byte order mark has a zero byte beside its first character, which is always ASCII in the
 * files read here.
 */
export function encodingOf([first, second]: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" {
  const marked = UTF_16_MARKS.find((mark) => mark.first === first && mark.second === second);
  if (marked !== undefined) return marked.encoding;
  if (first === undefined || second === undefined || (first === 0 && second === 0)) return "utf-8";
  if (second === 0) return "utf-16le";
  return first === 0 ? "utf-16be" : "utf-8";
}

/** Returns null if the bytes are not valid in this encoding. */
export function tryDecode(bytes: Uint8Array, encoding: string, options: TextDecoderOptions = {}): string | null {
  try {
    return new TextDecoder(encoding, { ...options, fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Returns the first line that is not valid UTF-8. No character spans two lines, so each can be decoded separately. */
function firstInvalidLine(bytes: Uint8Array): number {
  for (let line = 1, start = 0; ; line += 1) {
    const end = bytes.indexOf(LINE_FEED, start);
    if (end < 0 || tryDecode(bytes.subarray(start, end), "utf-8") === null) return line;
    start = end + 1;
  }
}

function lineAt(text: string, index: number): number {
  return text.slice(0, index).split("\n").length;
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
