import { isUtf8 } from "node:buffer";
import { type Entry, getFileNameLowLevel } from "yauzl";

/* Names in archives that people pack, for all readers of such archives. Each reader checks whether a decoded path is safe. */

/** Name of a ZIP entry. */
export interface EntryName {
  /** With slashes between folders. */
  readonly name: string;
  /** Whether the name is not Unicode. It is then read as CP437, as the ZIP format prescribes, although Windows has other code pages. */
  readonly isNameAssumed: boolean;
}

/** Explanation for users of a name that is not Unicode. */
export const ASSUMED_NAME = "The name is not Unicode, and was read as CP437. If it is wrong, pack the archive with names in UTF-8.";

const UTF_8_FLAG = 0x800;
const SYSTEM_FILE = /(^|\/)(__MACOSX|\.DS_Store|Thumbs\.db|ehthumbs\.db|desktop\.ini|\._[^/]*)(\/|$)/i;

/** Whether macOS or Windows has added an entry to a folder or an archive. */
export function isSystemFile(path: string): boolean {
  return path === "./" || SYSTEM_FILE.test(plainPath(path));
}

/** Returns the form in which names are compared, because macOS separates letters from their accents. */
export function composedName(name: string): string {
  return name.normalize("NFC");
}

/** Reads the name of a ZIP entry. macOS and many programs on Linux write UTF-8 without setting its flag. */
export function entryName({ generalPurposeBitFlag, fileNameRaw: bytes, extraFields }: Entry): EntryName {
  const flags = isUtf8(bytes) ? UTF_8_FLAG : generalPurposeBitFlag & UTF_8_FLAG;
  const name = getFileNameLowLevel(flags, bytes, extraFields, true);
  // An extra field can have the name in Unicode.
  return { name: plainPath(name), isNameAssumed: flags === 0 && name === getFileNameLowLevel(flags, bytes, [], true) };
}

/** Replaces the backslashes of Windows PowerShell, and removes the `./` that the `tar` of macOS and Windows puts before names. */
function plainPath(path: string): string {
  return path.replaceAll("\\", "/").replace(/^\.\/(?=.)/, "");
}
