import iconv from "iconv-lite";
import type { ExtractedText } from "./extracted-text.ts";
import { guessEncoding } from "./guess-encoding.ts";
import { MARK, type TextDocument, toDocument, unicodeEncodingOf } from "./text-document.ts";

const INVALID = "\ufffd";
/** Number of bytes by which damaged UTF-8 is distinguished from legacy encodings. */
const UTF8_SAMPLE_BYTES = 65_536;

/** Decodes a text that is not valid Unicode. Returns null for a binary file. Pure. */
export function legacyText(bytes: Buffer): ExtractedText | null {
  const { text, format } = decode(bytes);
  if (text.includes("\0")) return null;
  const { encoding } = format;
  const problems = text.includes(INVALID) ? [`Bytes that are not valid in ${encoding} were replaced by ${INVALID}.`] : [];
  return { text, isCut: false, problems, ...(encoding.startsWith("utf-") ? {} : { encoding }) };
}

/** Decodes a text that is not valid Unicode, so that `encode` restores every byte. Returns null for a binary file. Pure. */
export function decodeLosslessly(bytes: Buffer): TextDocument | null {
  if (bytes.includes(0)) return null;
  const document = decode(bytes);
  return encode(document)?.equals(bytes) ? document : toDocument(bytes.toString("latin1"), "iso-8859-1");
}

/** Encodes a text. Returns null if the encoding lacks one of its characters. Pure. */
export function encode({ text, format: { encoding, hasMark } }: TextDocument): Buffer | null {
  const marked = hasMark ? MARK + text : text;
  const bytes = iconv.encode(marked, encoding);
  return iconv.decode(bytes, encoding, { stripBOM: false }) === marked ? bytes : null;
}

function decode(bytes: Buffer): TextDocument {
  const unicode = unicodeEncodingOf(bytes);
  const encoding = unicode !== "utf-8" || isMostlyUtf8(bytes) ? unicode : guessEncoding(bytes);
  return toDocument(iconv.decode(bytes, encoding, { stripBOM: false }).toWellFormed(), encoding);
}

/** Multi-byte encodings form some valid sequences of UTF-8 by chance, but more invalid ones. */
function isMostlyUtf8(bytes: Buffer): boolean {
  const start = bytes.findIndex((byte) => byte >= 0x80);
  const beyondAscii = bytes.toString("utf8", start, start + UTF8_SAMPLE_BYTES).replace(/\p{ASCII}+/gu, "");
  return beyondAscii.replaceAll(INVALID, "").length * 3 >= beyondAscii.length * 2;
}
