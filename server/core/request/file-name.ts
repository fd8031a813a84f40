import { decodeExtended, encodeExtended } from "content-disposition";

/** Maximum length of a file name, in code points. */
const NAME_LENGTH = 255;
const NO_NAME = "file";
/** A parameter of `Content-Disposition`. Some clients do not escape quotes, so only one before a semicolon or the end closes a value. */
const PARAMETER = /;\s*([\w-]+\*?)\s*=\s*(?:"((?:[^"\\]|\\.|"(?!\s*(?:;|$)))*)|([^;]*))/gs;
/** Characters that browsers escape in the names of a form. They do not escape the percent sign itself. */
const ESCAPED = /%(22|0d|0a)/gi;

/**
 * Returns the name of a file in a form as the client has sent it, which can have folders; null if the part is not a file. Clients write a
 * quote as `%22`, as `\"` or unescaped. The parser of `content-disposition` reads one of these, and silently cuts or garbles the others.
 *
 * @param disposition the `Content-Disposition` of the part
 */
export function fileNameOf(disposition: string): string | null {
  const parameters = new Map(
    [...disposition.matchAll(PARAMETER)].map(([, name = "", quoted, plain = ""]) => [
      name.toLowerCase(),
      quoted?.replace(/\\(["\\])/g, "$1") ?? plain.trim(),
    ]),
  );
  const extended = decodeExtended(parameters.get("filename*") ?? "");
  return extended ?? parameters.get("filename")?.replace(ESCAPED, (code) => decodeURIComponent(code)) ?? null;
}

/** Whether a part has an empty name. Browsers send such a part, with no content, for a field in which no file was chosen. */
export function isWithoutFile(disposition: string): boolean {
  return /;\s*filename=(?:""|\s*(?:;|$))/i.test(disposition);
}

/** Removes folders and control characters from a file name, and shortens it before its extension. Never empty. */
export function cleanFileName(given: string): string {
  const last = given.split(/[\\/]/).findLast((part) => part.trim() !== "") ?? "";
  const name = last
    .toWellFormed()
    // macOS separates letters from their accents.
    .normalize("NFC")
    .replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " ")
    .trim();
  if (/^\.*$/.test(name)) return NO_NAME;
  const letters = [...name];
  if (letters.length <= NAME_LENGTH) return name;
  const extension = /\.[^. ]{1,20}$/u.exec(name)?.[0] ?? "";
  return letters.slice(0, NAME_LENGTH - [...extension].length).join("") + extension;
}

/**
 * Returns the value of `Content-Disposition` for a download (RFC 6266). It always has both parameters, with the first in quotes, so a
 * program can search for either. The library's `create` would omit the quotes and `filename*` for simple names.
 */
export function contentDisposition(kind: "inline" | "attachment", name: string): string {
  return `${kind}; filename="${name.replace(/[^\x20-\x7e]|["\\%]/g, "_")}"; filename*=${encodeExtended(name.toWellFormed())}`;
}
