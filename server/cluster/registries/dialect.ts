/* Statements of registries are written in the SQL that SQLite and PostgreSQL share. This file has the differences that remain. */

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
