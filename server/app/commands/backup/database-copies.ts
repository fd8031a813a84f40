import { copyFileSync, existsSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import Database from "better-sqlite3";
import { findDamage } from "../../../core/storage/sqlite/database-files.ts";
import { checkSchemas, type DatabaseKind } from "./manifest.ts";

/** A database as it was at one moment. */
export interface DatabaseCopy {
  readonly file: string;
  /** Null unless the database is damaged. The file then has its bytes. */
  readonly damage: string | null;
}

/** Time that a gateway may keep a database locked, in ms. */
const LOCK_MS = 60_000;

/** Runs a function with a database, and closes it. The last connection removes the files beside it only if it may write. */
export function withDatabase<T>(path: string, use: (database: Database.Database) => T): T {
  const database = new Database(path, { fileMustExist: true, timeout: LOCK_MS });
  try {
    return use(database);
  } finally {
    database.close();
  }
}

/** Copies databases that a gateway is writing, without delaying it. */
export class DatabaseCopies {
  /** Highest version of each kind so far. */
  readonly schemas: Partial<Record<DatabaseKind, number>> = {};
  readonly #scratch: string;
  #count = 0;

  constructor(scratch: string) {
    this.#scratch = scratch;
  }

  /** Copies a database without its deleted rows, and checks the copy. Returns null if there is none. @param kind null for accounts */
  take(path: string, kind: DatabaseKind | null): DatabaseCopy | null {
    const file = join(this.#scratch, `${++this.#count}.db`);
    let damage: string | null;
    try {
      damage = statSync(path).size === 0 ? "the file is empty" : this.#copy(path, file, kind);
    } catch (error) {
      const { code = "", message } = error as NodeJS.ErrnoException;
      if (!existsSync(path) && code !== "EACCES") return null;
      if (!/^SQLITE_(CORRUPT|NOTADB|CONSTRAINT)/.test(code)) throw error;
      damage = message;
    }
    if (damage !== null) {
      rmSync(file, { force: true });
      copyFileSync(path, file);
    }
    return { file, damage };
  }

  #copy(path: string, file: string, kind: DatabaseKind | null): string | null {
    withDatabase(path, (source) => {
      // The copy inherits this setting. Closing may write the source, which must be synced.
      source.pragma("synchronous = OFF");
      try {
        source.prepare("VACUUM INTO ?").run(file);
      } finally {
        source.pragma("synchronous = FULL");
      }
    });
    const damage = findDamage(file);
    if (damage !== null) return damage;
    withDatabase(file, (copy) => {
      copy.pragma("synchronous = OFF");
      if (kind !== null) this.schemas[kind] = Math.max(this.schemas[kind] ?? 0, Number(copy.pragma("user_version", { simple: true })));
      checkSchemas(this.schemas, "Use the version of Diminuendo that the gateway runs.");
      // @writes logs: a restored file may get the inode of the original, and would then pass for it and keep its epoch.
      if (kind === "session") copy.exec("UPDATE session SET file_identity = 'backup'");
      if (kind === "rooms") copy.exec("UPDATE logs SET file_identity = 'backup'");
      copy.pragma("journal_mode = WAL");
    });
    return null;
  }
}
