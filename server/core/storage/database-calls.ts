import { applyChanges, readStatement } from "./apply-changes.ts";
import type { DatabasePool } from "./database-pool.ts";
import type { WriterCalls } from "./requests.ts";

/** Names of the writer's calls that do not involve the write-ahead log. */
type DatabaseCall = "transact" | "transactAndRead" | "verify" | "vacuum" | "remove";

export type DatabaseCalls = { [Name in DatabaseCall]: (request: WriterCalls[Name]["request"]) => WriterCalls[Name]["result"] };

export function databaseCalls(pool: DatabasePool): DatabaseCalls {
  return {
    transact: ({ changes }) => applyChanges(pool, changes),
    transactAndRead({ database, statements }) {
      const opened = pool.get(database);
      return opened.transaction(() => statements.map((statement) => readStatement(opened, statement)));
    },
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
