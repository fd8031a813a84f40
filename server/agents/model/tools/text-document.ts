import { encodingOf, tryDecode } from "../../../../packages/text-files/decode-text.ts";

type Encoding = "utf-8" | "utf-16le" | "utf-16be" | "windows-1252";

/** The way in which a text is stored: what an edit has to keep. */
export interface TextFormat {
  readonly encoding: Encoding;
  /** Whether the file starts with a byte order mark. */
  readonly hasMark: boolean;
}

/** A text file. */
export interface TextDocument {
  readonly text: string;
  readonly format: TextFormat;
}

export const PLAIN_FORMAT: TextFormat = { encoding: "utf-8", hasMark: false };

const MARK = "\ufeff";
/** Control characters that no text contains. Tab, line ends, form feed and escape sequences are allowed. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they distinguish binary files from texts
const BINARY = /[\u0000-\u0007\u000e-\u001a\u001c-\u001f]/;

/**
 * Decodes a file: UTF-8, UTF-16, or one byte a character. The code page of the last is unknown; Windows-1252 gives every byte a character,
 * so that an edit changes no other byte. Returns null for a binary file. Pure.
 */
export function decodeDocument(bytes: Uint8Array): TextDocument | null {
  const found = encodingOf(bytes);
  const decoded = tryDecode(bytes, found, { ignoreBOM: true });
  if (decoded !== null && !BINARY.test(decoded)) return documentOf(decoded, found);
  if (found !== "utf-8" || decoded !== null) return null;
  const text = new TextDecoder("windows-1252").decode(bytes);
  return BINARY.test(text) ? null : { text, format: { encoding: "windows-1252", hasMark: false } };
}

function documentOf(decoded: string, encoding: Encoding): TextDocument {
  const hasMark = decoded.startsWith(MARK);
  return { text: hasMark ? decoded.slice(MARK.length) : decoded, format: { encoding, hasMark } };
}

/** Encodes a text as its file was. Returns null if the encoding has no byte for one of the characters. Pure. */
export function encodeDocument(text: string, { encoding, hasMark }: TextFormat): Buffer | null {
  const marked = hasMark ? MARK + text : text;
  switch (encoding) {
    case "utf-8":
      return Buffer.from(marked, "utf8");
    case "utf-16le":
      return Buffer.from(marked, "utf16le");
    case "utf-16be":
      return Buffer.from(marked, "utf16le").swap16();
    case "windows-1252":
      return singleBytes(text);
  }
}

function singleBytes(text: string): Buffer | null {
  const codes = new Map(
    [...new TextDecoder("windows-1252").decode(Uint8Array.from({ length: 256 }, (_, code) => code))]
      .entries()
      .map(([code, character]) => [character, code]),
  );
  const bytes = Buffer.allocUnsafe(text.length);
  for (let at = 0; at < text.length; at++) {
    const code = codes.get(text.charAt(at));
    if (code === undefined) return null;
    bytes[at] = code;
  }
  return bytes;
}

/** The line end that most lines of a text have; `\n` for a text of one line. Pure. */
export function lineEndOf(text: string): "\n" | "\r\n" {
  let [plain, windows] = [0, 0];
  for (let at = text.indexOf("\n"); at !== -1; at = text.indexOf("\n", at + 1)) {
    if (text[at - 1] === "\r") windows++;
    else plain++;
  }
  return windows > plain ? "\r\n" : "\n";
}

/** Gives all lines of a text the same line end. Pure. */
export function withLineEnds(text: string, lineEnd: "\n" | "\r\n"): string {
  const plain = text.replaceAll("\r\n", "\n");
  return lineEnd === "\n" ? plain : plain.replaceAll("\n", lineEnd);
}
