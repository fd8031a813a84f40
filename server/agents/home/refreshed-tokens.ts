import { isDeepStrictEqual } from "node:util";
import { parsedRecord } from "../../core/util/json.ts";
import { type Fields, fieldsOf, isRecord } from "../../core/util/objects.ts";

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
/** Names of fields with secrets, such as `refresh_token` and `primaryApiKey`. */
const SECRET_FIELD = /(?:token|key|secret)$|^(?:access|refresh)$/i;
/** Time before their expiry from which agents refresh tokens, in ms. */
const REFRESH_MARGIN_MS = 5 * 60_000;

/**
 * Returns a sign-in file with the tokens of a session's copy. Other sessions receive the result, so the copy can neither add nor remove
 * fields, nor change others than tokens: some name a server from which an agent loads settings. Pure.
 *
 * @param base the text from which the copy was made. Tokens that the original has replaced since then stay.
 */
export function withRefreshedTokens(original: string, copy: string, base = original): string {
  if (copy.trim() === "" || copy.length > MAX_SIGN_IN_UNITS) return original;
  const [before, after] = [parsedRecord(original), parsedRecord(copy)];
  if (before === null) return original === base ? refreshText(original, copy) : original;
  const refreshed = refresh(before, after, parsedRecord(base) ?? {});
  if (isDeepStrictEqual(refreshed, before)) return original;
  return JSON.stringify(refreshed);
}

/** Whether a sign-in file has tokens, and not only a key. Pure. */
export function hasTokens(text: string): boolean {
  return textsIn(parsedRecord(text), TOKEN_FIELD).length > 0;
}

/** Whether a complete copy has emptied tokens. An agent does that if its provider rejects a refresh token that another session has used. Pure. */
export function hasLostTokens(copy: string, original: string): boolean {
  const emptied = (text: string) => textsIn(parsedRecord(text), TOKEN_FIELD).filter((token) => token === "").length;
  return emptied(copy) > emptied(original);
}

/** Returns the tokens and keys in a sign-in file. A file with one word is a single token. Pure. */
export function secretsOfSignIn(text: string): string[] {
  return /^[^\s{]+$/.test(text.trim()) ? [text.trim()] : textsIn(parsedRecord(text), SECRET_FIELD);
}

/** Whether an agent would refresh the tokens of a file now. Pure. */
export function expiresSoon(text: string, now: number): boolean {
  return (expiryOf(text) ?? Number.POSITIVE_INFINITY) - REFRESH_MARGIN_MS <= now;
}

/** Returns the latest expiry in a file, in Unix milliseconds. Deeper fields, such as the tokens of MCP servers, do not count. Pure. */
export function expiryOf(text: string): number | undefined {
  const file = parsedRecord(text) ?? {};
  const expiries = [file, ...Object.values(file).filter(isRecord)].flatMap(Object.entries).flatMap(([name, value]) => {
    if (/^expir(?:es|y)(?:_?at|_?date)?$/i.test(name) && typeof value === "number") return value < 1e11 ? value * 1000 : value;
    const claims = name === "access_token" ? Buffer.from(String(value).split(".")[1] ?? "", "base64url").toString() : "";
    const seconds = parsedRecord(claims)?.["exp"];
    return typeof seconds === "number" ? seconds * 1000 : [];
  });
  return expiries.length === 0 ? undefined : Math.max(...expiries);
}

/** Returns the texts of the fields with matching names, at any depth. */
function textsIn(value: unknown, names: RegExp): string[] {
  const entries = Object.entries(fieldsOf(value));
  return entries.flatMap(([name, field]) => (typeof field === "string" && names.test(name) ? field : textsIn(field, names)));
}

function refresh(before: Fields, after: unknown, base: Fields): Fields {
  if (!isRecord(after)) return before;
  const fields = Object.entries(before).map(([name, value]) => {
    const next = after[name];
    if (isRecord(value)) return [name, refresh(value, next, fieldsOf(base[name]))];
    // An agent empties the tokens that its provider has rejected, which another session may have refreshed.
    const isNew = typeof next === typeof value && typeof next !== "object" && Boolean(next) && next !== base[name];
    return [name, isNew && (!value || value === base[name]) && isToken(name, value) ? next : value];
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
