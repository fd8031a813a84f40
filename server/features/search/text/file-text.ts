import { encodingOf } from "../../../../packages/text-files/decode-text.ts";

/** First byte of the byte order marks of UTF-16, at least. Without a mark, binary files would pass for UTF-16. */
const MARK = 0xfe;
/** Control characters that texts do not contain. */
const BINARY = /[\p{Cc}--\s]/v;

/**
 * Decodes the beginning of a file, which may end within a character. Returns an empty text for a binary file. A legacy code page is taken
 * for Windows-1252: if that is wrong, the words in ASCII are still found. Pure.
 */
export function fileText(bytes: Uint8Array): string {
  const encoding = (bytes[0] ?? 0) >= MARK ? encodingOf(bytes) : "utf-8";
  const text = new TextDecoder(encoding).decode(bytes, { stream: true });
  if (text.includes("\0")) return "";
  if (!text.includes("\ufffd")) return text;
  // A few damaged bytes do not make a text with other characters beyond ASCII a legacy one.
  const decoded = /[\P{ASCII}--\ufffd]/v.test(text) ? text : new TextDecoder("windows-1252").decode(bytes);
  return BINARY.test(text) ? "" : decoded;
}
