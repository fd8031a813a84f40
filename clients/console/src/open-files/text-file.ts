import { diffArrays } from "diff";

/** The text of a file, with all that is needed to write the same bytes again. */
export interface TextFile {
  /** Text whose lines end with `\n`. */
  readonly text: string;
  /** Text with the line endings of the file. */
  readonly original: string;
  /** `unknown` if the bytes are not valid Unicode. They are then shown as Windows-1252, and cannot be written again. */
  readonly encoding: "utf-8" | "utf-16le" | "utf-16be" | "unknown";
  /** Whether the file begins with a byte order mark. */
  readonly hasMark: boolean;
}

const MARK = "\ufeff";
/** Time after which the comparison of two texts is given up, in ms. */
export const DIFF_TIMEOUT_MS = 2000;

/** Returns the text of a file; null if it is binary. Pure. @param isPart whether the bytes are only the first part of the file */
export function decodeText(bytes: Uint8Array, isPart = false): TextFile | null {
  const start = (bytes[0] ?? 0) * 256 + (bytes[1] ?? 0);
  const expected = start === 0xfffe ? "utf-16le" : start === 0xfeff ? "utf-16be" : "utf-8";
  const unicode = decodeStrictly(bytes, expected, isPart);
  const decoded = unicode ?? new TextDecoder("windows-1252").decode(bytes);
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they distinguish binary data from text
  if ((unicode === null ? /[\0-\x08\x0e-\x1a]/ : /\0/).test(decoded)) return null;
  const hasMark = decoded.startsWith(MARK);
  const original = decoded.slice(hasMark ? 1 : 0);
  return { text: original.replace(endingIn(original), "\n"), original, encoding: unicode === null ? "unknown" : expected, hasMark };
}

/** Returns the bytes of an edited file. Each line keeps its ending, and new lines get the most frequent one. Pure. */
export function encodeText(file: TextFile, text: string): Uint8Array<ArrayBuffer> {
  const content = (file.hasMark ? MARK : "") + withEndings(file, text);
  if (!file.encoding.startsWith("utf-16")) return new TextEncoder().encode(content);
  const view = new DataView(new ArrayBuffer(content.length * 2));
  for (let at = 0; at < content.length; at++) view.setUint16(at * 2, content.charCodeAt(at), file.encoding === "utf-16le");
  return new Uint8Array(view.buffer);
}

function decodeStrictly(bytes: Uint8Array, encoding: string, isPart: boolean): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes, { stream: isPart });
  } catch {
    return null;
  }
}

/** A single `\r` ends a line only in a file without `\n`. Elsewhere it is content, as in the log of a progress bar. */
function endingIn(original: string): RegExp {
  return original.includes("\n") ? /\r?\n/g : /\r/g;
}

function withEndings({ text: before, original }: TextFile, text: string): string {
  const endings = original.match(endingIn(original)) ?? [];
  const byKind = [...Map.groupBy(endings, (ending) => ending).values()].sort((one, other) => other.length - one.length);
  const usual = byKind[0]?.[0] ?? "\n";
  if (byKind.length <= 1) return text.replaceAll("\n", usual);
  const lines = text.split("\n");
  const kept: (string | undefined)[] = [];
  let [at, replaced] = [0, [] as string[]];
  for (const { added, removed, count } of diffArrays(before.split("\n"), lines, { timeout: DIFF_TIMEOUT_MS }) ?? []) {
    const own = added ? replaced : endings.slice(at, at + count);
    if (!removed) for (let index = 0; index < count; index++) kept.push(own[index]);
    if (!added) at += count;
    replaced = removed ? own : [];
  }
  return lines.map((line, index) => (index === lines.length - 1 ? line : line + (kept[index] ?? usual))).join("");
}
