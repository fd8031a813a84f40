import { isDeepStrictEqual } from "node:util";
import { parsedRecord } from "../../core/util/json.ts";
import { isRecord } from "../../core/util/objects.ts";

/** Names of the fields that a refresh changes. */
const TOKEN_FIELD = /token|access|refresh|expir/i;
/** Names among them of fields that specify where tokens come from. */
const NO_TOKEN_FIELD = /ur[il]|endpoint|host|server|command|helper|path|file/i;
/** A token or a time: one word without quotes or the syntax of a shell. */
const TOKEN = /^[\w.~+/:=-]+$/;
/** A line of YAML, TOML or an INI file: the text before its value, the value, and the rest. */
const SETTING = /^(\s*[\w-]+ *[:=] *["']?)([^\s"']+)(["']?\s*)$/;
/** Maximum length of a sign-in file, in UTF-16 units. */
const MAX_SIGN_IN_UNITS = 256 * 1024;

/**
 * Returns a sign-in file with the tokens of a session's copy. Other sessions receive the result, so the copy can neither add nor remove
 * fields, nor change others than tokens: some name a server from which an agent loads settings. Pure.
 */
export function withRefreshedTokens(original: string, copy: string): string {
  if (copy.trim() === "" || copy.length > MAX_SIGN_IN_UNITS) return original;
  const [before, after] = [parsedRecord(original), parsedRecord(copy)];
  if (before === null) return refreshText(original, copy);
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
    const isReplaced = typeof next === typeof value && typeof next !== "object" && Boolean(next);
    return [name, isReplaced && isToken(name, value) ? next : value];
  });
  return Object.fromEntries(fields);
}

/** Refreshes a file that is not JSON: a single token, or the lines that set one. */
function refreshText(original: string, copy: string): string {
  const isSingleToken = (text: string) => TOKEN.test(text) && !/:\/\/|=[^=]/.test(text);
  if (isSingleToken(original.trim())) return isSingleToken(copy.trim()) ? copy : original;
  const lines = copy.split("\n");
  const refreshed = original.split("\n").map((line, index) => {
    const [, start = "", value, end] = SETTING.exec(line) ?? [];
    const [, nextStart, next = ""] = SETTING.exec(lines[index] ?? "") ?? [];
    return start === nextStart && isToken(start, value) && TOKEN.test(next) ? `${start}${next}${end}` : line;
  });
  return refreshed.join("\n");
}

/** Whether a refresh changes a field. Names such as `token_uri` and `refresh_command` do not count. */
function isToken(name: string, value: unknown): boolean {
  return TOKEN_FIELD.test(name) && !NO_TOKEN_FIELD.test(name) && !String(value).includes("://");
}
