import { foldText } from "../../../core/storage/fold-text.ts";

/** A word of a text, or a run of characters of a script that has no spaces between words. */
export interface Word {
  /** The word as it is written. */
  readonly text: string;
  /** Offset in the text, in UTF-16 code units. */
  readonly start: number;
  /** The word without case and accents. */
  readonly folded: string;
  readonly isUnspaced: boolean;
}

/** Korean has spaces, but attaches particles to its words. */
const UNSPACED_SCRIPTS = ["Han", "Hiragana", "Katakana", "Hangul", "Thai", "Lao", "Khmer", "Myanmar", "Tibetan"];
/** Includes the marks for long and voiced sounds, which both kinds of kana share. */
const UNSPACED = `[[${UNSPACED_SCRIPTS.map((name) => `\\p{sc=${name}}`).join("")}ーｰﾞﾟ]&&[\\p{L}\\p{N}]]`;
const SPACED = `[[\\p{L}\\p{N}]--${UNSPACED}]`;
const MAX_REPEATED = 9999;
/** Invisible characters (`DI`) do not end a word. Repetitions are bounded, because each one takes space on the stack. */
const WORD = new RegExp(
  `(${UNSPACED}[${UNSPACED}\\p{M}\\p{DI}]{0,${MAX_REPEATED}})|${SPACED}[${SPACED}\\p{M}\\p{DI}]{0,${MAX_REPEATED}}|\\p{Extended_Pictographic}`,
  "gv",
);
const NOT_ASCII = /\P{ASCII}/u;
/** The Arabic tatweel only stretches a word. Soft hyphens, zero-width characters and marks of direction are invisible. */
const IGNORED = /\u0640|\p{DI}/gu;
/** Some characters decompose into spaces and punctuation, such as "½". */
const ASCII_PUNCTUATION = /[\p{ASCII}--[a-z0-9]]/gv;
/** Places at which a name in code has a new part: `read|Stream`, `HTTP|Server`, `utf|8`. Zero-width spaces and non-joiners also separate parts. */
const PART_BOUNDARY = /[\u200b\u200c]|(?<=\p{Ll})(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll}{2})|(?<=\p{L})(?=\p{N})|(?<=\p{N})(?=\p{Lu})/u;
const MAY_HAVE_PARTS = /.[\p{Lu}\p{N}\u200b\u200c]/u;
/** Hexadecimal digits with letters between numbers, as in hashes and UUIDs. Their parts mean nothing, and each would be a new word. */
const HASH = /^[a-f]*\d+[a-f]+\d[\da-f]*$/;

/** Removes case and accents from a word. Pure. */
export function foldWord(word: string): string {
  if (!NOT_ASCII.test(word)) return word.toLowerCase();
  return foldText(word).replace(IGNORED, "").replace(ASCII_PUNCTUATION, "").normalize("NFC");
}

/** Splits a text into words. Pure. */
export function wordsOf(text: string): Word[] {
  const words: Word[] = [];
  const longest = NOT_ASCII.test(text) ? MAX_REPEATED : text.length;
  for (let at = 0; at < text.length;) {
    const start = at;
    while (at < text.length && isAlphanumeric(text.charCodeAt(at))) at++;
    // Most words are ASCII, for which the pattern is several times slower.
    if (at - start <= longest && (at === text.length || text.charCodeAt(at) < 0x80)) {
      const word = text.slice(start, at++);
      if (word !== "") words.push({ text: word, start, folded: word.toLowerCase(), isUnspaced: false });
      continue;
    }
    WORD.lastIndex = start;
    const match = WORD.exec(text);
    if (match === null) break;
    at = WORD.lastIndex;
    const folded = foldWord(match[0]);
    if (folded !== "") words.push({ text: match[0], start: match.index, folded, isUnspaced: match[1] !== undefined });
  }
  return words;
}

function isAlphanumeric(code: number): boolean {
  return (code >= 0x61 && code <= 0x7a) || (code >= 0x41 && code <= 0x5a) || (code >= 0x30 && code <= 0x39);
}

/** Returns the folded parts of a name like `createReadStream`; none if it has only one. Pure. */
export function nameParts({ text, isUnspaced }: Word): string[] {
  if (isUnspaced || !MAY_HAVE_PARTS.test(text) || HASH.test(text)) return [];
  const parts = text.split(PART_BOUNDARY);
  return parts.length === 1 ? [] : parts.map(foldWord).filter((part) => part !== "");
}

/** Returns a name like `c++` or `f#`, if the word is its letter; else null. Pure. */
export function languageNameOf({ folded, start }: Word, text: string): string | null {
  if (folded.length !== 1) return null;
  if (text.startsWith("++", start + 1)) return `${folded}++`;
  return text[start + 1] === "#" ? `${folded}#` : null;
}

/** Returns the first part of a text, without splitting a surrogate pair. Pure. */
export function textPrefix(text: string, length: number): string {
  if (text.length <= length) return text;
  return text.slice(0, (text.codePointAt(length - 1) ?? 0) > 0xffff ? length - 1 : length);
}
