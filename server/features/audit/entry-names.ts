import type { AuditName } from "../../core/modules/module.ts";
import { CONTAINS_WORDS } from "../../core/storage/fold-text.ts";
import type { SqlValue } from "../../core/storage/requests.ts";

/** Tables with the names of originators. */
// @reads members, api_keys: names are searched in the query that pages through the journal.
const ACTOR_NAMES: readonly AuditName[] = [
  { prefix: "user:", table: "members", id: "user_id", name: "email" },
  { prefix: "key:", table: "api_keys", id: "id", name: "name" },
];

/** Returns columns with the current names of an entry's originator and resource, which the journal itself does not contain. */
export function nameColumns(subjects: readonly AuditName[]): string {
  return `${nameExpression("actor", ACTOR_NAMES)} AS actor_name, ${nameExpression("subject", subjects)} AS subject_name`;
}

function nameExpression(column: string, sources: readonly AuditName[]): string {
  const cases = sources.map(({ prefix, table, id, name }) => {
    const rest = `substr(${column}, ${prefix.length + 1})`;
    return `WHEN substr(${column}, 1, ${prefix.length}) = '${prefix}' THEN (SELECT nullif(${name}, '') FROM ${table} WHERE ${id} = ${rest})`;
  });
  return `CASE ${cases.join(" ")} END`;
}

/**
 * Returns the condition that an entry contains a word, in itself or in the names. The names are searched once for all entries.
 *
 * @param word a result of `foldText`
 */
export function containsWord(word: string, subjects: readonly AuditName[]): [condition: string, ...SqlValue[]] {
  const columns = ["type", "subject", "actor"].map((column) => `${column} LIKE ? ESCAPE '\\'`);
  const pattern = `%${word.replace(/[\\%_]/g, "\\$&")}%`;
  const named = (column: string, sources: readonly AuditName[]) => {
    const found = sources.map(
      ({ prefix, table, id, name }) => `SELECT '${prefix}' || ${id} FROM ${table} WHERE ${CONTAINS_WORDS}(${name}, ?)`,
    );
    return `${column} IN (${found.join(" UNION ALL ")})`;
  };
  const conditions = [...columns, named("actor", ACTOR_NAMES), named("subject", subjects)];
  const words = Array<string>(ACTOR_NAMES.length + subjects.length).fill(word);
  return [`(${conditions.join(" OR ")})`, ...columns.map(() => pattern), ...words];
}
