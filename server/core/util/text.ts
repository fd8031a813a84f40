import { stripVTControlCharacters } from "node:util";
import { gapMark } from "../../../packages/strings/without-middle.ts";

/** Marks a gap if there is no room for its length. */
const SHORT_GAP_MARK = "[…]";

/** Line ends, and characters that are invisible or change the direction of text. */
const INVISIBLE_CHARACTERS = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu;

/** Start of an operating system command, such as a title or a link. */
const TERMINAL_OSC = "\u001b]";

/** Cuts text to a number of UTF-16 code units, including an ellipsis. Does not split a surrogate pair. */
export function shortened(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length - 1).replace(/[\ud800-\udbff]$/, "")}…`;
}

/** Returns the number of code points, by which the spec measures texts. */
export function codePointCount(text: string): number {
  return text.replace(/[\ud800-\udbff][\udc00-\udfff]/g, " ").length;
}

/**
 * Shortens data for an agent to a number of code points. Keeps the start and the end, where logs have their errors, and marks the gap.
 *
 * @param length that of the text, if it is known
 */
export function excerpt(text: string, max: number, length = codePointCount(text)): string {
  if (length <= max) return text;
  const kept = max - gapMark(length).length;
  if (kept < 2) return SHORT_GAP_MARK;
  const tail = Math.floor(kept / 2);
  const head = kept - tail;
  // A code point has at most two units, so the rest need not be split.
  const prefix = [...text.slice(0, 2 * head)].slice(0, head).join("");
  const end = [...text.slice(-2 * tail)].slice(-tail).join("");
  return prefix + gapMark(length - kept) + end;
}

/**
 * Splits a text between code points.
 *
 * @param units maximum length of a piece in UTF-16 units; at least 2
 */
export function splitText(text: string, units: number): string[] {
  if (text.length <= units) return [text];
  const pieces: string[] = [];
  for (let start = 0; start < text.length;) {
    let end = Math.min(start + units, text.length);
    if (end < text.length && (text.charCodeAt(end - 1) & 0xfc00) === 0xd800) end--;
    pieces.push(text.slice(start, end));
    start = end;
  }
  return pieces;
}

/** Returns text that people wrote as a single line, in which every character can be seen. */
export function inOneLine(text: string): string {
  return text.toWellFormed().replace(INVISIBLE_CHARACTERS, " ").trim();
}

/** Removes the escape sequences of terminals. Splits the text first, because Node.js takes quadratic time for unfinished commands. Pure. */
export function withoutEscapes(text: string): string {
  return text
    .split(TERMINAL_OSC)
    .map((piece, index) => stripVTControlCharacters(index === 0 ? piece : TERMINAL_OSC + piece))
    .join("");
}

/** Formats Unix milliseconds as the API does: ISO 8601 in UTC. */
export function isoTime(time: number): string {
  return new Date(time).toISOString();
}

/** Removes the slashes at the end of a URL. */
export function withoutSlash(url: string): string {
  return url.replace(/(?<!\/)\/+$/, "");
}
