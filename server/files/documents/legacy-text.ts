import { analyse } from "chardet";
import iconv from "iconv-lite";
import type { ExtractedText } from "./extracted-text.ts";
import { MARK, type TextDocument, toDocument, unicodeEncodingOf } from "./text-document.ts";

const INVALID = "\ufffd";
/** Number of bytes by which damaged UTF-8 is distinguished from legacy encodings. */
const UTF8_SAMPLE_BYTES = 65_536;

const DEFAULT_ENCODING = "windows-1252";
const GUESS_SAMPLE_BYTES = 16_384;
/** Encodings that chardet reports, and those that contain them. */
const SUPERSETS: Readonly<Record<string, string>> = { "iso-8859-1": DEFAULT_ENCODING, "iso-8859-9": "windows-1254", "koi8-r": "koi8-u" };

/** Letters beyond ASCII of the languages that use each encoding, in lower case. The order decides between equal candidates. */
const LATIN_ALPHABETS: Readonly<Record<string, readonly string[]>> = {
  [DEFAULT_ENCODING]: [
    "äöüßé",
    "àâçéèêëîïôùûœ",
    "áéíóúñüªº",
    "áàâãçéêíóôõúªº",
    "àèéìòù",
    "åäöé",
    "æøåé",
    "áðéíóúýþæö",
    "àçèéíïòóúü",
    "äöõüšž",
  ],
  "windows-1250": ["ąćęłńóśźż", "áčďéěíňóřšťúůýž", "áäčďéíĺľňóôŕšťúýž", "áéíóöőúüű", "ăâîşţ", "čćđšž"],
  "iso-8859-2": ["ąćęłńóśźż", "áčďéěíňóřšťúůýž", "áäčďéíĺľňóôŕšťúýž", "čćđšž"],
  "windows-1254": ["çğıİöşüâî"],
  "iso-8859-15": ["àâçéèêëîïôùûœ", "äöüßé", "áéíóúñü", "æøåé"],
  "windows-1257": ["ąčęėįšųūž", "āčēģīķļņšūž"],
  "windows-1258": ["àáâăèéêíóôơùúưđ\u0300\u0301\u0303\u0309\u0323"],
};

const CYRILLIC = /[оеаинтсрвлкмдпуі]/g;
const ARABIC = /[اليمونرتبعدسف]|ة(?!\p{L})/gu;
const GREEK = /[αάοόιίεέτσνηυρπκμ]|ς(?!\p{L})/gu;
/** Frequent characters of the other encodings. They make up about three quarters of a text. */
const FREQUENT_CHARACTERS: Readonly<Record<string, RegExp>> = {
  "windows-1251": CYRILLIC,
  "koi8-u": CYRILLIC,
  ibm866: CYRILLIC,
  "iso-8859-5": CYRILLIC,
  "windows-1253": GREEK,
  "iso-8859-7": GREEK,
  "windows-1255": /[יוהלארתבמשנע]|[םן](?!\p{L})/gu,
  "windows-1256": ARABIC,
  "iso-8859-6": ARABIC,
  "windows-874": /[านรอกเงมยลวดทสตะ]|\u0e48|\u0e49|\u0e31|\u0e35|\u0e34/g,
};

/** Bytes of the punctuation and the common characters (level 1) of multi-byte encodings. Smaller sets come first. */
const COMMON_MULTI_BYTE: Readonly<Record<string, RegExp>> = {
  shift_jis: /^[\x81-\x83\x88-\x98]/,
  "euc-kr": /^[\xa1\xa3\xb0-\xc8][\xa1-\xfe]/,
  gb18030: /^[\xa1\xa3\xb0-\xd7][\xa1-\xfe]/,
  "euc-jp": /^[\xa1\xa3-\xa5\xb0-\xcf][\xa1-\xfe]/,
  big5: /^[\xa1\xa4-\xc6]/,
};

/** Sequences that wrong encodings produce: invalid bytes, a capital or thorn within a word, and other alphabets within Latin words. */
const IMPLAUSIBLE = /[\ufffd\x80-\x9f]|[\p{Ll}--\p{ASCII}]\p{Lu}|[a-z][\p{L}--\p{sc=Latin}][a-z]|[a-z]þ/gv;
const PUNCTUATION = /[\p{ASCII}\u00a0‘’‚“”„–—…•€™®°§]|(?<!\p{L})[«»£©¿¡µ±×]|[«»²](?!\p{L})/gu;

/** Decodes a text that is not valid Unicode. Returns null for a binary file. Pure. */
export function legacyText(bytes: Buffer): ExtractedText | null {
  const { text, format } = decode(bytes);
  if (text.includes("\0")) return null;
  const { encoding } = format;
  const problems = text.includes(INVALID) ? [`Bytes that are not valid in ${encoding} were replaced by ${INVALID}.`] : [];
  return { text, isCut: false, problems, ...(encoding.startsWith("utf-") ? {} : { encoding }) };
}

/** Decodes a text that is not valid Unicode, so that `encode` restores every byte. Returns null for a binary file. Pure. */
export function decodeLosslessly(bytes: Buffer): TextDocument | null {
  if (bytes.includes(0)) return null;
  const document = decode(bytes);
  return encode(document)?.equals(bytes) ? document : toDocument(bytes.toString("latin1"), "iso-8859-1");
}

/** Encodes a text. Returns null if the encoding lacks one of its characters. Pure. */
export function encode({ text, format: { encoding, hasMark } }: TextDocument): Buffer | null {
  const marked = hasMark ? MARK + text : text;
  const bytes = iconv.encode(marked, encoding);
  return iconv.decode(bytes, encoding, { stripBOM: false }) === marked ? bytes : null;
}

function decode(bytes: Buffer): TextDocument {
  const unicode = unicodeEncodingOf(bytes);
  const encoding = unicode !== "utf-8" || isMostlyUtf8(bytes) ? unicode : guessEncoding(bytes);
  return toDocument(iconv.decode(bytes, encoding, { stripBOM: false }).toWellFormed(), encoding);
}

/** Multi-byte encodings form some valid sequences of UTF-8 by chance, but more invalid ones. */
function isMostlyUtf8(bytes: Buffer): boolean {
  const start = bytes.findIndex((byte) => byte >= 0x80);
  const beyondAscii = bytes.toString("utf8", start, start + UTF8_SAMPLE_BYTES).replace(/\p{ASCII}+/gu, "");
  return beyondAscii.replaceAll(INVALID, "").length * 3 >= beyondAscii.length * 2;
}

/**
 * Guesses the legacy encoding of a text. The statistics of chardet need several sentences of prose, which tables and source code lack, so
 * they are combined with a check of each candidate's characters. Pure.
 */
function guessEncoding(bytes: Buffer): string {
  const sample = nonAsciiSample(bytes);
  const confidences = new Map(
    analyse(sample)
      .reverse()
      .map(({ name, confidence }) => [SUPERSETS[name.toLowerCase()] ?? name.toLowerCase(), confidence / 100]),
  );
  const scores = Object.keys({ ...LATIN_ALPHABETS, ...FREQUENT_CHARACTERS, ...COMMON_MULTI_BYTE }).map((encoding) => {
    const confidence = confidences.get(encoding) ?? 0;
    // Between Latin encodings, chardet mostly judges the ASCII letters.
    const bonus = encoding in LATIN_ALPHABETS ? (encoding === DEFAULT_ENCODING ? 0.14 : 0.1) + confidence * 0.02 : confidence * 0.5;
    return { encoding, score: plausibility(iconv.decode(sample, encoding), encoding) + bonus };
  });
  return scores.reduce((best, next) => (next.score > best.score ? next : best)).encoding;
}

/** Returns the first words that have bytes beyond ASCII. */
function nonAsciiSample(bytes: Buffer): Buffer {
  let sample = " ";
  for (const [word] of bytes.toString("latin1").matchAll(/[0-9@-\xff]{1,4096}/g)) {
    if (/[\x80-\xff]/.test(word)) sample += `${word} `;
    if (sample.length > GUESS_SAMPLE_BYTES) break;
  }
  return Buffer.from(sample, "latin1");
}

/** Returns about 1 for a text in its own encoding, and less in another. */
function plausibility(text: string, encoding: string): number {
  const characters = [...text.replace(PUNCTUATION, "")];
  if (characters.length === 0) return 1;
  const share = (isExpected: (character: string) => boolean) => characters.filter(isExpected).length / characters.length;
  const rate = (pattern: RegExp, within = text) => (within.match(pattern)?.length ?? 0) / characters.length;
  const penalty = 2 * rate(IMPLAUSIBLE);
  const [alphabets = [], frequent, common] = [LATIN_ALPHABETS[encoding], FREQUENT_CHARACTERS[encoding], COMMON_MULTI_BYTE[encoding]];
  if (common !== undefined) {
    // Many encodings look like half-width katakana in Shift JIS, so these count less.
    const katakana = 0.8 * rate(/[ｦ-ﾝ]|(?<=[ｳｶ-ﾄﾊ-ﾎ])[ﾞﾟ]/gu);
    return share((character) => common.test(iconv.encode(character, encoding).toString("latin1"))) + katakana - penalty;
  }
  if (frequent !== undefined) {
    const frequency = (rate(frequent) + 3 * rate(frequent, text.toLowerCase())) / 3;
    return Math.min(frequency, 0.9 + frequency / 10) - penalty - rate(/[a-z]\P{ASCII}|\P{ASCII}[a-z]/giu);
  }
  const shareOf = (alphabet: string) => share((character) => alphabet.includes(character) || alphabet.includes(character.toLowerCase()));
  // A list of names mixes languages.
  return (
    (Math.max(...alphabets.map(shareOf)) + shareOf(alphabets.join(""))) / 2 -
    penalty -
    rate(/\P{ASCII}(?=\P{ASCII}{3})|(?<=\P{ASCII}{3})\P{ASCII}/gu)
  );
}
