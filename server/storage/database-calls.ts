import { applyChanges, readStatement } from "./apply-changes.ts";
import type { DatabasePool } from "./database-pool.ts";
import type { WriterCalls } from "./requests.ts";

/** Names of the writer's calls that do not involve the journal. */
export type DatabaseCall = "transact" | "transactAndRead" | "useSchema" | "trySchema" | "serialize";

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
    serialize: ({ database }) => pool.find(database)?.serialize() ?? null,
  };
}
