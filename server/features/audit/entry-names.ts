import { CONTAINS_WORDS } from "../../core/storage/fold-text.ts";
import type { SqlValue } from "../../core/storage/requests.ts";

/** Tables with the names of originators and resources: the prefix of the path or actor before the ID, table, ID and name. */
const ACTORS = [
  ["user:", "members", "user_id", "email"],
  ["key:", "api_keys", "id", "name"],
] as const;
const SUBJECTS = [
  ["sessions/", "sessions", "id", "name"],
  ["members/", "members", "user_id", "email"],
  ["api-keys/", "api_keys", "id", "name"],
  ["files/", "files", "id", "name"],
  ["automations/", "automations", "id", "name"],
  ["invitations/", "invitations", "id", "email"],
  ["webhooks/", "webhooks", "id", "description"],
] as const;

type Source = readonly [prefix: string, table: string, id: string, name: string];

/** Columns with the current names of an entry's originator and resource, which the journal itself does not contain. */
export const NAME_COLUMNS = `${nameOf("actor", ACTORS)} AS actor_name, ${nameOf("subject", SUBJECTS)} AS subject_name`;

function nameOf(column: string, sources: readonly Source[]): string {
  const cases = sources.map(([prefix, table, id, name]) => {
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
export function containsWord(word: string): [condition: string, ...SqlValue[]] {
  const columns = ["type", "subject", "actor"].map((column) => `${column} LIKE ? ESCAPE '\\'`);
  const pattern = `%${word.replace(/[\\%_]/g, "\\$&")}%`;
  const named = (column: string, sources: readonly Source[]) => {
    const found = sources.map(
      ([prefix, table, id, name]) => `SELECT '${prefix}' || ${id} FROM ${table} WHERE ${CONTAINS_WORDS}(${name}, ?)`,
    );
    return `${column} IN (${found.join(" UNION ALL ")})`;
  };
  const conditions = [...columns, named("actor", ACTORS), named("subject", SUBJECTS)];
  const words = Array<string>(ACTORS.length + SUBJECTS.length).fill(word);
  return [`(${conditions.join(" OR ")})`, ...columns.map(() => pattern), ...words];
}
