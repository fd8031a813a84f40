import { createRequire } from "node:module";

type SqlValue = string | number;

/** A prepared statement. */
export interface Statement<Row = unknown> {
  run(...values: SqlValue[]): unknown;
  all(...values: SqlValue[]): Row[];
}

/** The part of a database that `better-sqlite3` and `bun:sqlite` have in common. */
export interface Database {
  exec(sql: string): unknown;
  prepare<Row = unknown>(sql: string): Statement<Row>;
  transaction<Result>(run: () => Result): () => Result;
  close(): void;
}

/** Opens a database with the driver of the runtime, which is loaded only now. @throws Error if the driver is not installed */
export function openDatabase(path: string): Database {
  const load = createRequire(import.meta.url);
  if (process.versions["bun"] !== undefined) return new (load("bun:sqlite").Database)(path);
  try {
    return new (load("better-sqlite3"))(path, { timeout: 0 });
  } catch (error) {
    if ((error as { code?: string }).code !== "MODULE_NOT_FOUND") throw error;
    throw new Error("Rooms in a folder need the package better-sqlite3. Install it with: npm install better-sqlite3", { cause: error });
  }
}
