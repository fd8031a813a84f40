/** Number of bytes that `detectContainer` needs. */
export const SIGNATURE_BYTES = 1024;

const SIGNATURES = [
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are part of the signature
  ["zip", /^PK\x03\x04/],
  ["compound", /^\xd0\xcf.\xe0\xa1\xb1/],
  // Some servers write text before a PDF. A comment of high bytes distinguishes that from a text about PDF.
  // `file-type` and `magic-bytes.js` miss such a file.
  ["pdf", /^(?:\xef\xbb\xbf)?\s*%PDF-|^[^\0]*%PDF-\d\.\d\s+%[\x80-\xff]{4}/],
] as const;

/** Outer format of a document. Office stores its legacy formats and encrypted files as compound files. */
export type Container = (typeof SIGNATURES)[number][0];

/** Detects a container by the start of a file, because names and media types are often wrong. Returns null for other files. Pure. */
export function detectContainer(bytes: Buffer): Container | null {
  const start = bytes.toString("latin1", 0, SIGNATURE_BYTES);
  return SIGNATURES.find(([, signature]) => signature.test(start))?.[0] ?? null;
}
