import { detect } from "chardet";
import iconv from "iconv-lite";
import { type ExtractedText, unreadable } from "./extracted-text.ts";

/** Size of the sample for chardet, which takes about a second for each megabyte. */
const SAMPLE_BYTES = 65_536;

/** Decodes a text that is not valid Unicode, and names the assumed encoding as a problem. Returns null for a binary file. Pure. */
export function legacyText(bytes: Buffer): ExtractedText | null {
  const start = Math.max(0, bytes.findIndex((byte) => byte > 0x7f) - SAMPLE_BYTES / 2);
  const encoding: string = detect(bytes.subarray(start, start + SAMPLE_BYTES)) ?? "unknown";
  if (!iconv.encodingExists(encoding)) return unreadable("The encoding of the file is not supported. Save it as UTF-8.");
  const text = iconv.decode(bytes, encoding).toWellFormed();
  if (text.includes("\0")) return null;
  const problem = `The file is not valid Unicode. It was read as ${encoding}, which is a guess. If characters are wrong, save it as UTF-8.`;
  return { text, isCut: false, problems: [problem] };
}
