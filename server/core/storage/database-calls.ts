import { applyChanges, readStatement } from "./apply-changes.ts";
import { damagedCopy } from "./copy-watch.ts";
import { findDamage } from "./database-files.ts";
import { type DatabasePool, labelOf } from "./database-pool.ts";
import type { WriterCalls } from "./requests.ts";

/** Names of the writer's calls that do not involve the write-ahead log. */
export type DatabaseCall =
  | "transact"
  | "transactAndRead"
  | "useSchema"
  | "trySchema"
  | "serialize"
  | "adopt"
  | "verify"
  | "vacuum"
  | "remove";

export type DatabaseCalls = { [Name in DatabaseCall]: (request: WriterCalls[Name]["request"]) => WriterCalls[Name]["result"] };

export function databaseCalls(pool: DatabasePool): DatabaseCalls {
  return {
    transact: ({ changes }) => applyChanges(pool, changes),
    transactAndRead({ database, statements }) {
      const opened = pool.get(database);
      return opened.transaction(() => statements.map((statement) => readStatement(opened, statement)));
    },
    useSchema({ steps }) {
      pool.useSchema(steps);
      return null;
    },
    trySchema: ({ steps }) => pool.trySchema(steps),
    serialize({ database }) {
      const content = pool.find(database)?.serialize() ?? null;
      // Checks the result and not the file, because SQLite fills a page that it cannot read with zeros.
      const damage = content === null ? null : findDamage(content);
      if (damage !== null) throw damagedCopy(labelOf(database), `is damaged: ${damage}`);
      pool.verify(database);
      return content;
    },
    adopt: ({ database }) => pool.adopt(database),
    verify({ databases }) {
      for (const database of databases) pool.verify(database);
      return null;
    },
    vacuum({ database }) {
      pool.get(database).vacuum();
      return null;
    },
    remove({ databases }) {
      for (const database of databases) pool.remove(database);
      return null;
    },
  };
}
