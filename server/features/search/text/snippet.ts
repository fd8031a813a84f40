import type { MarkedText } from "../../../../generated/gateway/types.ts";
import type { Needle } from "./query.ts";
import { beginningOf, foldWord, partsOf, type Word, wordsOf } from "./words.ts";

/** A match in a text. */
interface Mark {
  readonly start: number;
  readonly end: number;
  readonly needle: Needle;
}

/** Length of a snippet, in UTF-16 code units. */
const LENGTH = 200;
/** Length of the text before the first match. */
const LEAD = 40;
/** Number of matches of each word among which the best place is chosen. */
const MAX_MARKS = 50;
const CHARACTER = /\P{M}[\p{M}ﾞﾟ]*/gu;

/** Splits a whole text at the matches. Pure. */
export function markText(text: string, needles: readonly Needle[]): MarkedText[] {
  return piecesOf(text, marksOf(text, needles), 0, text.length);
}

/** Returns the part of a text that has the most words of a query, in one line, split at the matches. Pure. */
export function snippetOf(whole: string, needles: readonly Needle[]): MarkedText[] {
  const text = whole.replace(/[\s\p{Cc}]+/gu, " ").trim();
  const marks = marksOf(text, needles);
  const variety = ({ start }: Mark) =>
    new Set(marks.filter((mark) => mark.start >= start && mark.end <= start + LENGTH - LEAD).map(({ needle }) => needle)).size;
  let best = { start: 0, variety: 0 };
  for (const mark of marks) {
    const found = variety(mark);
    if (found > best.variety) best = { start: mark.start, variety: found };
  }
  const start = best.start <= LEAD ? 0 : wordStartAfter(text, best.start - LEAD, best.start);
  const end = start + beginningOf(text.slice(start), LENGTH).length;
  const pieces = piecesOf(text, marks, start, end);
  if (start > 0) pieces.unshift({ text: "…", marked: false });
  if (end < text.length) pieces.push({ text: "…", marked: false });
  return joined(pieces);
}

/** Returns the start of the first word in a range, or of the first character if the range has no space. */
function wordStartAfter(text: string, from: number, to: number): number {
  const space = text.indexOf(" ", from - 1);
  return space >= 0 && space < to ? space + 1 : beginningOf(text, from).length;
}

/** Returns the matches, ordered by their start. */
function marksOf(text: string, needles: readonly Needle[]): Mark[] {
  const marks: Mark[] = [];
  const left = new Map(needles.map((needle) => [needle, MAX_MARKS]));
  for (const word of wordsOf(text)) {
    for (const [needle, count] of left) {
      const found = offsetsOf(word, needle, count);
      if (found.length === 0) continue;
      for (const offset of found) marks.push({ ...rangeOf(word, offset, offset + needle.text.length), needle });
      if (count > found.length) left.set(needle, count - found.length);
      else left.delete(needle);
    }
    if (left.size === 0) break;
  }
  return marks.sort((one, other) => one.start - other.start);
}

/** Returns the offsets of a needle in a folded word. */
function offsetsOf(word: Word, { text, place }: Needle, most: number): number[] {
  const { folded } = word;
  if (!folded.includes(text)) return [];
  const offsets: number[] = [];
  if (place === "anywhere") {
    for (let at = folded.indexOf(text); at >= 0 && offsets.length < most; at = folded.indexOf(text, at + text.length)) offsets.push(at);
    return offsets;
  }
  const fits = (part: string) => (place === "whole" ? part === text : part.startsWith(text));
  if (fits(folded)) return [0];
  let offset = 0;
  for (const part of partsOf(word)) {
    if (fits(part)) return [offset];
    offset += part.length;
  }
  return [];
}

/** Converts a range of a folded word to the range of whole characters in the text. */
function rangeOf(word: Word, from: number, to: number): { start: number; end: number } {
  let start = word.start;
  let reached = 0;
  for (const { 0: character, index } of word.text.matchAll(CHARACTER)) {
    if (reached <= from) start = word.start + index;
    reached += foldWord(character).length;
    if (reached >= to) return { start, end: word.start + index + character.length };
  }
  return { start, end: word.start + word.text.length };
}

function piecesOf(text: string, marks: readonly Mark[], start: number, end: number): MarkedText[] {
  const pieces: MarkedText[] = [];
  let reached = start;
  for (const mark of marks) {
    const [from, to] = [Math.max(mark.start, reached), Math.min(mark.end, end)];
    if (from >= to) continue;
    pieces.push({ text: text.slice(reached, from), marked: false }, { text: text.slice(from, to), marked: true });
    reached = to;
  }
  return joined([...pieces, { text: text.slice(reached, end), marked: false }]);
}

/** Drops empty pieces, and joins neighbours of the same kind. */
function joined(pieces: readonly MarkedText[]): MarkedText[] {
  const result: MarkedText[] = [];
  for (const { text, marked } of pieces) {
    const last = result.at(-1);
    if (last?.marked === marked) last.text += text;
    else if (text !== "") result.push({ text, marked });
  }
  return result;
}
