import pg from "pg";
import type { SqlValue } from "../../core/storage/requests.ts";

/*
 * The type `text` of PostgreSQL rejects NUL, which names and settings may contain. It is stored as the noncharacter U+FDD0. That character
 * and U+FDD1 are stored as U+FDD1 and a digit.
 */
const STORED_CHARACTERS: Readonly<Record<string, string>> = { "\0": "\ufdd0", "\ufdd0": "\ufdd10", "\ufdd1": "\ufdd11" };
const ORIGINAL_CHARACTERS = Object.fromEntries(Object.entries(STORED_CHARACTERS).map(([original, stored]) => [stored, original]));
/** Larger numbers, such as infinity, only stand for the absence of a bound. */
const MAX_INTEGER = 2 ** 63 - 1024;

export function toStoredText(text: string): string {
  return text.toWellFormed().replace(/[\0\ufdd0\ufdd1]/g, (character) => STORED_CHARACTERS[character] as string);
}

export function fromStoredText(text: string): string {
  return text.replace(/\ufdd0|\ufdd1[01]/g, (stored) => ORIGINAL_CHARACTERS[stored] as string);
}

/** Returns a parameter of `EXECUTE`. An integer is quoted, so that it also converts to a boolean. */
export function toLiteral(value: SqlValue | undefined): string {
  if (typeof value === "string") return pg.escapeLiteral(toStoredText(value));
  if (typeof value !== "number" || Number.isNaN(value)) return "NULL";
  const bounded = Math.max(-MAX_INTEGER, Math.min(value, MAX_INTEGER));
  return Number.isInteger(bounded) ? `'${bounded}'` : String(bounded);
}

/** Converts a row that PostgreSQL has sent as JSON to the one that SQLite returns. */
export function fromStoredRow(stored: Readonly<Record<string, SqlValue | boolean>>, scope: string): Record<string, SqlValue> {
  const row: Record<string, SqlValue> = {};
  for (const [column, value] of Object.entries(stored)) {
    if (column === "tenant_id" && value === scope) continue;
    row[column] = typeof value === "string" ? fromStoredText(value) : typeof value === "boolean" ? Number(value) : value;
  }
  return row;
}
