import { isUtf8 } from "node:buffer";

/** Number of bytes that `detectMediaType` needs from the start of a file. */
export const HEAD_BYTES = 4096;

const TEXT = "text/plain";
const BINARY = "application/octet-stream";
/**
 * Starts of files whose type must be certain, because agents and browsers show them. Libraries compare too few bytes: `file-type` takes a
 * text that starts with `GIF` for an image, and both it and `magic-bytes.js` take one that starts with `%PDFLaTeX` for a PDF.
 */
const SIGNATURES: readonly (readonly [string, RegExp])[] = [
  ["image/png", /^\x89PNG\r\n/],
  ["image/jpeg", /^\xff\xd8\xff/],
  ["image/gif", /^GIF8[79]a/],
  ["image/webp", /^RIFF.{4}WEBP/s],
  ["image/avif", /^.{4}ftypavi[fs]/s],
  ["image/heic", /^.{4}ftyp(?:hei[cx]|mif1)/s],
  ["application/pdf", /^%PDF-/],
];
/** Types that browsers may show. The others could contain scripts. */
const SHOWN: ReadonlySet<string> = new Set(["image/png", "image/jpeg", "image/gif", "image/webp", "image/avif", TEXT]);

/**
 * Determines the media type of a file: by its content if it begins like an image or a PDF, otherwise as declared, unless the content
 * contradicts that. Pure.
 *
 * @param head start of the content, at most `HEAD_BYTES`
 * @param declared type named by the client; undefined if it named none
 */
export function detectMediaType(head: Buffer, declared: string | undefined): string {
  const start = head.toString("latin1", 0, 32);
  const found = SIGNATURES.find(([, signature]) => signature.test(start));
  if (found !== undefined) return found[0];
  const isText = !head.includes(0) && isUtf8(head.subarray(0, wholeCharacters(head)));
  const [, type = BINARY] = /^\s*([\w!#$&^.+-]{1,63}\/[\w!#$&^.+-]{1,63})\s*(?:;|$)/.exec(declared?.toLowerCase() ?? "") ?? [];
  const isWrong = SIGNATURES.some(([name]) => name === type);
  // Operating systems take TypeScript for a video, for example.
  const isMisnamed = isText && /^(?:image|audio|video)\/(?!svg)/.test(type);
  if (type !== BINARY && !isWrong && !isMisnamed) return type;
  return isText ? TEXT : BINARY;
}

/** Whether a browser may show a file instead of saving it. */
export function isShown(mimeType: string): boolean {
  return SHOWN.has(mimeType);
}

/** Returns the length without a character that is cut off at the end. */
function wholeCharacters(head: Buffer): number {
  if (head.length < HEAD_BYTES) return head.length;
  let end = head.length - 1;
  while (end > head.length - 4 && ((head[end] ?? 0) & 0xc0) === 0x80) end--;
  return (head[end] ?? 0) < 0x80 ? head.length : end;
}
