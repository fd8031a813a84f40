import pg from "pg";
import type { SqlValue } from "../../core/storage/requests.ts";

/* Statements of registries are written in the SQL that SQLite and PostgreSQL share. This file has the differences that remain. */

/** Larger numbers, such as infinity, only stand for the absence of a bound. */
const MAX_INTEGER = 2 ** 63 - 1024;

/** `write` returns the number of changed rows, `read` rows, and `returning` the rows that it has changed. */
export type StatementKind = "read" | "write" | "returning";

/** A statement for PostgreSQL. `$1` is the number of rows that the previous one has changed. */
export interface Translation {
  readonly kind: StatementKind;
  readonly text: string;
}

const QUOTED_OR_COMMENT = /'[^']*'|"[^"]*"|--.*/g;
const PLACEHOLDER = /\?( IS (?:NOT )?NULL)?/g;

/** Translates a statement. Pure. @param isOfTenant false for the platform, whose own tables have no tenant in their keys */
export function toPostgres(sql: string, isOfTenant: boolean): Translation {
  const quoted: string[] = [];
  let number = 1;
  const code = sql
    .replace(QUOTED_OR_COMMENT, (part) => (part.startsWith("--") ? "" : `'${quoted.push(part) - 1}'`))
    .replace(/\s+/g, " ")
    .trim()
    .replace(/ INDEXED BY \w+/g, "")
    // Both ignore the case of ASCII only, because columns have the collation "C". A constant pattern stays, so that it matches an index.
    .replaceAll(" LIKE ?", " ILIKE ?")
    .replaceAll("lower(?)", 'lower(? COLLATE "C")')
    .replace(PLACEHOLDER, (_, test?: string) => `$${++number}${test === undefined ? "" : `::text${test}`}`)
    .replace(/\bchanges\(\)/g, () => "$1")
    .replace("ON CONFLICT (", isOfTenant ? "ON CONFLICT (tenant_id, " : "$&")
    .replace(/^INSERT OR IGNORE (.*?)( RETURNING .*)?$/, "INSERT $1 ON CONFLICT DO NOTHING$2");
  const kind = /\bRETURNING\b/.test(code) ? "returning" : /\b(INSERT|UPDATE|DELETE)\b/.test(code) ? "write" : "read";
  return { kind, text: code.replace(/'(\d+)'/g, (_, index: string) => quoted[Number(index)] as string) };
}

/*
 * The type `text` of PostgreSQL rejects NUL, which names and settings may contain. It is stored as the noncharacter U+FDD0. That character
 * and U+FDD1 are stored as U+FDD1 and a digit.
 */
const STORED_CHARACTERS: Readonly<Record<string, string>> = { "\0": "\ufdd0", "\ufdd0": "\ufdd10", "\ufdd1": "\ufdd11" };
const ORIGINAL_CHARACTERS = Object.fromEntries(Object.entries(STORED_CHARACTERS).map(([original, stored]) => [stored, original]));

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
