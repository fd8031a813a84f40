/** Name of the SQL function `containsWords`, which the reader thread provides. */
export const CONTAINS_WORDS = "contains_words";

/** Letters that no accent distinguishes, but that people type without their stroke or ligature. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = { ø: "o", ł: "l", đ: "d", ħ: "h", ŧ: "t", ı: "i", æ: "ae", œ: "oe", ς: "σ" };
const SPECIAL = new RegExp(`[${Object.keys(PLAIN_LETTERS).join("")}]`, "g");
/** Accents, and the vowel points of Hebrew and Arabic. Other marks are part of the letters. */
const ACCENTS = /[\u0300-\u036f]|[\u0591-\u05c7]|[\u064b-\u065f]|\u0670|[\u1ab0-\u1aff]|[\u1dc0-\u1dff]|[\u20d0-\u20ff]|[\ufe20-\ufe2f]/g;

/** Converts a text to a form in which differences of case and accents have disappeared. Pure. */
export function foldText(text: string): string {
  // Upper case first: it also turns "ß" into "SS".
  const folded = text.normalize("NFKD").toUpperCase().toLowerCase().normalize("NFKD");
  return folded.replace(ACCENTS, "").replace(SPECIAL, (letter) => PLAIN_LETTERS[letter] ?? letter);
}

/**
 * Whether a text contains every word of a query, regardless of case and accents. Pure.
 *
 * @param query a result of `foldText`
 */
export function containsWords(text: string, query: string): boolean {
  const folded = foldText(text);
  return query.split(/\s+/).every((word) => folded.includes(word));
}
