import { isUtf8 } from "node:buffer";
import { type Entry, getFileNameLowLevel } from "yauzl";

/* Names in archives that people pack, for all readers of such archives. Each reader checks whether a decoded path is safe. */

/** Name of a ZIP entry: text with slashes between folders, or bytes in a code page that the archive does not declare. */
export type StoredName = string | Buffer;

const UTF_8_FLAG = 0x800;
const SYSTEM_FILE = /(^|\/)(__MACOSX|\.DS_Store|Thumbs\.db|ehthumbs\.db|desktop\.ini|\._[^/]*)(\/|$)/i;
/** The code page that the ZIP format prescribes. */
const DEFAULT_CODE_PAGE = "cp437";
/** Code pages in which Windows writes names, depending on its language. The earlier one wins a tie. */
const CODE_PAGES = [437, 850, 852, 857, 775, 866, 737, 862, 720, 874, 932, 936, 949, 950].map((number) => `cp${number}`);
/** Maximum number of non-ASCII characters that are compared, of the names and of the text. */
const SAMPLE_LENGTH = 20_000;
/** Maximum number of names that are compared, and of bytes of each. */
const [SAMPLE_NAMES, SAMPLE_NAME_BYTES] = [100, 300];

/** Whether macOS or Windows has added an entry to a folder or an archive. */
export function isSystemFile(path: string): boolean {
  return path === "./" || SYSTEM_FILE.test(plainPath(path));
}

/** Returns the form in which names are compared, because macOS separates letters from their accents. */
export function composedName(name: string): string {
  return name.normalize("NFC");
}

/** Reads the name of a ZIP entry. macOS and many programs on Linux write UTF-8 without setting its flag. */
export function storedName({ generalPurposeBitFlag: flags, fileNameRaw: bytes, extraFields }: Entry): StoredName {
  const name = getFileNameLowLevel(UTF_8_FLAG, bytes, extraFields, true);
  // The name differs from the bytes if an extra field has it in Unicode.
  const isUnicode = (flags & UTF_8_FLAG) !== 0 || isUtf8(bytes) || name !== bytes.toString();
  return isUnicode ? plainPath(name) : Buffer.from(bytes);
}

/** Whether an entry is a file with an ASCII name, at the top of the archive or in a folder there. */
export function isTopFile(name: StoredName, fileName: string): boolean {
  if (typeof name === "string") return name.slice(name.indexOf("/") + 1) === fileName;
  return plainPath(name.toString("latin1")).endsWith(`/${fileName}`);
}

/**
 * Returns the decoder for the names of one archive. Names are too short for statistical detection of a code page, so it uses the one
 * under which most of their letters occur in a text of the archive.
 *
 * @param readText returns a text that mentions the names, or is in their language. Called only if a name is not in Unicode
 */
export async function nameDecoder(names: readonly StoredName[], readText: () => Promise<string>): Promise<(name: StoredName) => string> {
  const legacy = names.filter((name) => typeof name !== "string");
  if (legacy.length === 0) return String;
  const { default: iconv } = await import("iconv-lite");
  const letters = new Set(nonAscii(await readText()).filter((character) => /[\p{L}\p{M}]/u.test(character)));
  const sample = legacy.slice(0, SAMPLE_NAMES).map((name) => name.subarray(0, SAMPLE_NAME_BYTES));
  let best = { codePage: DEFAULT_CODE_PAGE, share: 0 };
  for (const codePage of CODE_PAGES) {
    const characters = nonAscii(sample.map((name) => iconv.decode(name, codePage)).join(""));
    const share = characters.filter((character) => letters.has(character)).length / characters.length;
    if (share > best.share) best = { codePage, share };
  }
  // Decode first: in Asian code pages, the second byte of a character can be that of a backslash.
  return (name) => (typeof name === "string" ? name : plainPath(iconv.decode(name, best.codePage)));
}

/** Replaces the backslashes of Windows PowerShell, and removes the `./` that the `tar` of macOS and Windows puts before names. */
function plainPath(path: string): string {
  return path.replaceAll("\\", "/").replace(/^\.\/(?=.)/, "");
}

function nonAscii(text: string): string[] {
  return Array.from(text.matchAll(/\P{ASCII}/gu).take(SAMPLE_LENGTH), ([character]) => character.toLowerCase());
}
