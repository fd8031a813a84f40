import { isDeepStrictEqual } from "node:util";
import { isRecord } from "../../core/util/is-record.ts";
import { parsedRecord } from "../../core/util/parsed-json.ts";

/** Names of the fields that a refresh changes. */
const TOKEN_FIELD = /token|access|refresh|expir/i;
/** Maximum length of a sign-in file, in UTF-16 units. */
const MAX_SIGN_IN_UNITS = 256 * 1024;

/**
 * Returns a sign-in file with the tokens of a session's copy. Other sessions receive the result, so the copy can neither add nor remove
 * fields, nor change others than tokens: some name a server from which an agent loads settings. Pure.
 */
export function withRefreshedTokens(original: string, copy: string): string {
  if (copy.trim() === "" || copy.length > MAX_SIGN_IN_UNITS) return original;
  const [before, after] = [parsedRecord(original), parsedRecord(copy)];
  // A file that is not JSON is a single token.
  if (before === null) return copy.includes("{") ? original : copy;
  const refreshed = refresh(before, after);
  if (isDeepStrictEqual(refreshed, before)) return original;
  return JSON.stringify(refreshed);
}

/** Whether a sign-in file has tokens, and not only a key. Pure. */
export function hasTokens(text: string): boolean {
  const has = (value: unknown): boolean =>
    isRecord(value) && Object.entries(value).some(([name, field]) => (typeof field === "string" ? TOKEN_FIELD.test(name) : has(field)));
  return has(parsedRecord(text));
}

function refresh(before: Record<string, unknown>, after: unknown): Record<string, unknown> {
  if (!isRecord(after)) return before;
  const fields = Object.entries(before).map(([name, value]) => {
    const next = after[name];
    if (isRecord(value)) return [name, refresh(value, next)];
    // An agent empties the tokens that its provider has rejected, which another session may have refreshed.
    const isToken = TOKEN_FIELD.test(name) && typeof next === typeof value && typeof next !== "object" && Boolean(next);
    return [name, isToken ? next : value];
  });
  return Object.fromEntries(fields);
}
