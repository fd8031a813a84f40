import type Database from "better-sqlite3";
import { SINGLE_KEYS, SMALL } from "./exceptions.ts";
import { scansOf } from "./sqlite-scans.ts";
import type { Problem, SourceStatement } from "./statements.ts";

/**
 * Returns the scans of growing tables in all texts of a statement, or the error if none of its texts can be prepared.
 *
 * @param schemas the databases that it may be meant for; the first one that accepts a text counts
 */
export function sqliteProblems(statement: SourceStatement, schemas: readonly Database.Database[]): Problem[] {
  const errors: string[] = [];
  const planned = statement.texts.flatMap((text) => {
    for (const database of schemas) {
      try {
        return { text, scans: scansOf(database, withColumns(database, text)) };
      } catch (error) {
        errors.push((error as Error).message);
      }
    }
    // Branches that exclude each other can combine to a text that never runs.
    return [];
  });
  if (planned.length === 0) return [{ statement, text: statement.texts[0] ?? "", fault: `cannot be planned (${errors[0]})` }];
  return planned.flatMap(({ text, scans }) =>
    scans
      .filter(({ table, index, keys }) => !SMALL.has(table) && !SMALL.has(index) && !keys.some((key) => SINGLE_KEYS.has(key)))
      .map(({ table, index }) => ({ statement, text, fault: index === table ? `scans ${table}` : `scans ${table} by ${index}` })),
  );
}

/** Puts a column of the table in the place of columns that are known only at run time, such as those of `toSql`. */
export function withColumns(database: Database.Database, sql: string): string {
  const [, start, table = ""] = /^(?:UPDATE|INSERT(?: OR \w+)? INTO) ((\w+) (?:SET |\())\?/.exec(sql) ?? [];
  if (start === undefined) return sql;
  const column = database
    .prepare("SELECT name FROM pragma_table_info(?) WHERE instr(?, name) = 0 ORDER BY cid DESC")
    .pluck()
    .get(table, sql);
  return sql
    .replace("DO UPDATE SET ?", `DO UPDATE SET ${column} = excluded.${column}`)
    .replace(`${start}?`, start.endsWith("(") ? `${start}${column}` : `${start}${column} = ?`);
}
