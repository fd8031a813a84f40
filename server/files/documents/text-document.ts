import { encodingOf, tryDecode } from "../../../packages/text-files/decode-text.ts";

/** Storage format of a text, which an edit has to keep. */
export interface TextFormat {
  readonly encoding: string;
  /** Whether the file starts with a byte order mark. */
  readonly hasMark: boolean;
}

/** A text file. */
export interface TextDocument {
  readonly text: string;
  readonly format: TextFormat;
}

export const PLAIN_FORMAT: TextFormat = { encoding: "utf-8", hasMark: false };

export const MARK = "\ufeff";
/** Control characters that no text contains. Those of terminals, and the end-of-file mark of DOS, are allowed. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they distinguish binary files from texts
const BINARY = /[\u0000-\u0006\u0010-\u0019\u001c-\u001f]|\u001a(?!$)/;
/** Number of bytes in which UTF-16 without a byte order mark is detected. */
const HEAD_BYTES = 4096;

/** Returns the encoding of a file, assuming that it is Unicode. Pure. */
export function unicodeEncodingOf(bytes: Buffer): string {
  const found = encodingOf(bytes);
  const head = bytes.subarray(0, Math.min(bytes.length, HEAD_BYTES) & ~1);
  if (found !== "utf-8" || !head.includes(0)) return found;
  // The first character is not ASCII, but spaces and line ends are.
  const [little = 0, big = 0] = [head, Buffer.from(head).swap16()].map((units) => units.toString("utf16le").split(/[ \n]/).length);
  if (little === big) return found;
  // In UTF-8 with a stray NUL, most spaces and line ends have none beside them.
  const plain = new TextDecoder().decode(head, { stream: true }).replaceAll("\0", "");
  if (plain.split(/[ \n]/).length > 2 * Math.max(little, big) && !plain.includes("\ufffd") && !BINARY.test(plain)) return found;
  return little > big ? "utf-16le" : "utf-16be";
}

/** Decodes valid UTF-8 or UTF-16. Returns null for any other file. Pure. */
export function decodeUnicode(bytes: Buffer): TextDocument | null {
  const encoding = unicodeEncodingOf(bytes);
  const text = tryDecode(bytes, encoding, { ignoreBOM: true });
  if (text === null || (encoding === "utf-8" ? isBinaryUtf8(text) : BINARY.test(text))) return null;
  return toDocument(text, encoding);
}

/** Logs and exports contain a few control characters. */
function isBinaryUtf8(text: string): boolean {
  const head = text.slice(0, HEAD_BYTES);
  return text.includes("\0") || head.split(BINARY).length - 1 > head.length / 4;
}

/** Separates a decoded text from its byte order mark. Pure. */
export function toDocument(decoded: string, encoding: string): TextDocument {
  const hasMark = decoded.startsWith(MARK);
  return { text: hasMark ? decoded.slice(MARK.length) : decoded, format: { encoding, hasMark } };
}

/** Whether a file is certainly not text, judged by its start. Pure. */
export function isBinary(bytes: Buffer): boolean {
  const encoding = unicodeEncodingOf(bytes);
  // Without a byte order mark, only valid UTF-16 counts as text.
  const isMarked = (bytes[0] ?? 0) >= 0xfe;
  const head = new TextDecoder(encoding).decode(bytes.subarray(0, HEAD_BYTES), { stream: bytes.length > HEAD_BYTES });
  return BINARY.test(head) || (encoding !== "utf-8" && !isMarked && head.includes("\ufffd"));
}

/** Removes the last character from the first part of a file, because it may be incomplete. Pure. */
export function withoutLastCharacter(bytes: Buffer): Buffer {
  const encoding = unicodeEncodingOf(bytes);
  if (encoding !== "utf-8") {
    const end = bytes.length & ~1;
    const isSurrogate = ((bytes[end - (encoding === "utf-16le" ? 1 : 2)] ?? 0) & 0xfc) === 0xd8;
    return bytes.subarray(0, isSurrogate ? end - 2 : end);
  }
  // No encoding uses a byte below the digits within a character.
  const tail = bytes.subarray(-HEAD_BYTES);
  const boundary = tail.findLastIndex((byte) => byte < 0x30);
  const end = boundary >= 0 ? boundary + 1 : tail.findLastIndex((byte) => (byte & 0xc0) !== 0x80);
  return bytes.subarray(0, bytes.length - tail.length + Math.max(end, 0));
}
