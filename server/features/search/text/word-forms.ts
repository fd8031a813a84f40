import { stemmer as arabic } from "@orama/stemmers/arabic";
import { stemmer as dutch } from "@orama/stemmers/dutch";
import { stemmer as english } from "@orama/stemmers/english";
import { stemmer as french } from "@orama/stemmers/french";
import { stemmer as german } from "@orama/stemmers/german";
import { stemmer as italian } from "@orama/stemmers/italian";
import { stemmer as portuguese } from "@orama/stemmers/portuguese";
import { stemmer as russian } from "@orama/stemmers/russian";
import { stemmer as spanish } from "@orama/stemmers/spanish";
import { stemmer as swedish } from "@orama/stemmers/swedish";
import { stemmer as turkish } from "@orama/stemmers/turkish";
import { foldWord } from "./words.ts";

/*
 * The index holds no stems, because the language of a text is unknown. A search looks up the words of the vocabulary that share a stem with
 * a word of the query in any language of its script. Stemmers can therefore change without a rebuild.
 */

interface Language {
  readonly script: RegExp;
  /** Returns the stem of a folded word. Restores the accents of endings that the stemmer depends on. */
  readonly stem: (word: string) => string;
  /** Minimum length of a stem. Shorter ones join unrelated words of other languages, such as "data" and "date". */
  readonly shortest: number;
}

/** The stem of a word in one language. */
export interface Stem {
  /** Prefix of all words with the stem. */
  readonly prefix: string;
  readonly isStemOf: (word: string) => boolean;
}

const MAX_CORRECTED_LENGTH = 40;
/** The letters of an alphabet lie in one aligned range of this many code points. */
const BLOCK_SIZE = 128;
const LATIN = /^[a-z]+$/;
const CYRILLIC = /^\p{sc=Cyrillic}+$/u;
const LANGUAGES: readonly Language[] = [
  { script: LATIN, shortest: 3, stem: (word) => english(word).replace(/y$/, "i") },
  { script: LATIN, shortest: 4, stem: german },
  { script: LATIN, shortest: 5, stem: (word) => french(word.replace(/ee(s?)$/, "ée$1")) },
  { script: LATIN, shortest: 4, stem: (word) => spanish(word.replace(/cion$/, "ción")) },
  { script: LATIN, shortest: 5, stem: (word) => portuguese(word.replace(/(ao|oes)$/, "ão")) },
  ...[italian, dutch, swedish, turkish].map((stem) => ({ script: LATIN, shortest: 5, stem })),
  { script: CYRILLIC, shortest: 3, stem: (word) => russian(word.replace(/(?<=[аеиоуыя])и$/, "й")) },
  { script: /^\p{sc=Arabic}+$/u, shortest: 3, stem: arabic },
];

/** Returns the stems of a folded word. Pure. */
export function stemsOf(word: string): Stem[] {
  return LANGUAGES.flatMap(({ script, stem, shortest }) => {
    const own = script.test(word) ? stem(word) : "";
    if (own.length < shortest) return [];
    // Stemmers add or replace a last vowel: "saving" becomes "save", and "retry" becomes "retri".
    const prefix = foldWord(own).replace(/[ei]$/, "");
    return { prefix, isStemOf: (other) => other.startsWith(prefix) && stem(other) === own };
  });
}

/** Returns the texts that differ from a folded word by one missing, added or replaced letter, or by two swapped ones. Pure. */
export function neighboursOf(word: string): string[] {
  const characters = [...word];
  if (word === "" || characters.length > MAX_CORRECTED_LENGTH) return [];
  const first = Math.floor((word.codePointAt(0) ?? 0) / BLOCK_SIZE) * BLOCK_SIZE;
  const letters = String.fromCodePoint(...Array.from({ length: BLOCK_SIZE }, (_, at) => first + at)).match(/[\p{Ll}\p{Lo}]/gu) ?? [];
  const edited = [...characters, ""].flatMap((character, at) => [
    characters.toSpliced(at, 1),
    characters.toSpliced(at, 2, characters[at + 1] ?? "", character),
    ...letters.flatMap((letter) => [characters.toSpliced(at, 0, letter), characters.toSpliced(at, 1, letter)]),
  ]);
  return [...new Set(edited.map((one) => one.join("")))];
}
