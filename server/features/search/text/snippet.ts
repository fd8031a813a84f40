import type { MarkedText } from "../../../../generated/gateway/types.ts";
import type { Needle } from "./query.ts";
import { foldWord, nameParts, textPrefix, type Word, wordsOf } from "./words.ts";

interface Range {
  readonly start: number;
  readonly end: number;
}

/** A match in a text. */
interface Mark extends Range {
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
  const best = mostVariedStart(marks);
  const start = best <= LEAD ? 0 : wordStartAfter(text, best - LEAD, best);
  const end = start + textPrefix(text.slice(start), LENGTH).length;
  const pieces = piecesOf(text, marks, start, end);
  if (start > 0) pieces.unshift({ text: "…", marked: false });
  if (end < text.length) pieces.push({ text: "…", marked: false });
  return joined(pieces);
}

/** Returns the start of the first match from which a snippet shows the most different words. */
function mostVariedStart(marks: readonly Mark[]): number {
  let best = { start: 0, variety: 0 };
  for (const [first, { start }] of marks.entries()) {
    if (marks[first - 1]?.start === start) continue;
    const end = start + LENGTH - LEAD;
    const shown = new Set<Needle>();
    for (let at = first, mark = marks[at]; mark !== undefined && mark.start < end; mark = marks[++at]) {
      if (mark.end <= end) shown.add(mark.needle);
    }
    if (shown.size > best.variety) best = { start, variety: shown.size };
  }
  return best.start;
}

/** Returns the start of the first word in a range, or of the first character if the range has no space. */
function wordStartAfter(text: string, from: number, to: number): number {
  const space = text.indexOf(" ", from - 1);
  return space >= 0 && space < to ? space + 1 : textPrefix(text, from).length;
}

/** Returns the matches, ordered by their start. */
function marksOf(text: string, needles: readonly Needle[]): Mark[] {
  const marks: Mark[] = [];
  const left = new Map(needles.map((needle) => [needle, MAX_MARKS]));
  // Folded words have no ASCII punctuation, so there is nothing to escape.
  const anyNeedle = new RegExp(needles.map((needle) => needle.text).join("|"));
  for (const word of wordsOf(text)) {
    if (!anyNeedle.test(word.folded)) continue;
    let [parts, characters]: [string[]?, Range[]?] = [];
    const getParts = () => (parts ??= nameParts(word));
    for (const [needle, count] of left) {
      const found = offsetsOf(word, getParts, needle, count);
      if (found.length === 0) continue;
      characters ??= charactersOf(word);
      for (const offset of found) {
        const [first, last] = [characters[offset] ?? characters.at(-1), characters[offset + needle.text.length - 1]];
        marks.push({ start: first?.start ?? word.start, end: last?.end ?? word.start + word.text.length, needle });
      }
      if (count > found.length) left.set(needle, count - found.length);
      else left.delete(needle);
    }
    if (left.size === 0) break;
  }
  return marks.sort((one, other) => one.start - other.start);
}

/** Returns the offsets of a needle in a folded word. */
function offsetsOf({ folded }: Word, getParts: () => readonly string[], { text, place }: Needle, max: number): number[] {
  if (!folded.includes(text)) return [];
  const offsets: number[] = [];
  if (place === "anywhere") {
    for (let at = folded.indexOf(text); at >= 0 && offsets.length < max; at = folded.indexOf(text, at + text.length)) offsets.push(at);
    return offsets;
  }
  const fits = (part: string) => (place === "whole" ? part === text : part.startsWith(text));
  if (fits(folded)) return [0];
  let offset = 0;
  for (const part of getParts()) {
    if (fits(part)) return [offset];
    offset += part.length;
  }
  return [];
}

/** Returns, for each code unit of a folded word, the range of its whole character in the text. */
function charactersOf(word: Word): Range[] {
  const ranges: Range[] = [];
  for (const { 0: character, index } of word.text.matchAll(CHARACTER)) {
    const range = { start: word.start + index, end: word.start + index + character.length };
    const { length } = word.text === word.folded ? character : foldWord(character);
    for (let unit = 0; unit < length; unit++) ranges.push(range);
  }
  return ranges;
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
