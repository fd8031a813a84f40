import { hash } from "node:crypto";
import { existsSync, renameSync, rmSync } from "node:fs";
import Database from "better-sqlite3";
import { SqliteDialect } from "kysely";
import { SYNC_EACH_COMMIT } from "../../../core/util/durable-files.ts";
import { ENDED_MS } from "../protocol.ts";
import type { AccountStore } from "./account-store.ts";
import { SqliteAccounts } from "./sqlite-accounts.ts";
import { TABLES, TRIGGERS } from "./sqlite-tables.ts";

/** The database of a gateway that is alone. */
export class SqliteStore extends SqliteAccounts implements AccountStore {
  readonly isShared = false;
  readonly library = { dialect: new SqliteDialect({ database: this.sqlite }), type: "sqlite" } as const;
  /** Position of the last ended session that was announced. */
  #announced = 0;

  /** @throws Error if the file cannot be used */
  constructor(path: string) {
    super(new Database(path));
    try {
      this.sqlite.pragma("journal_mode = WAL");
      this.sqlite.exec(SYNC_EACH_COMMIT);
      this.sqlite.pragma("foreign_keys = ON");
      this.sqlite.exec(TABLES);
    } catch (error) {
      this.sqlite.close();
      throw error;
    }
  }

  async starting<Result>(start: (isNew: boolean) => Promise<Result>): Promise<Result> {
    return start(!(await this.tables()).includes("user"));
  }

  /** Copies the database beside itself before its tables change, or another version of the library uses them. */
  beforeMigration(version: string, migration: string): void {
    this.sqlite.exec("CREATE TABLE IF NOT EXISTS library (version TEXT NOT NULL)");
    const last = this.sqlite.prepare("SELECT version FROM library").pluck().get() as string | undefined;
    if (last === version && migration === ";") return;
    // A start that fails is repeated, but needs no second copy.
    const copy = `${this.sqlite.name}.before-${version}-${hash("sha256", migration).slice(0, 8)}`;
    if (last !== undefined && !existsSync(copy)) {
      // An interrupted copy must not pass for a complete one.
      rmSync(`${copy}.new`, { force: true });
      this.sqlite.prepare("VACUUM INTO ?").run(`${copy}.new`);
      renameSync(`${copy}.new`, copy);
    }
    this.sqlite.transaction(() => {
      this.sqlite.exec("DELETE FROM library");
      this.sqlite.prepare("INSERT INTO library VALUES (?)").run(version);
    })();
  }

  async finish(): Promise<void> {
    this.sqlite.exec(TRIGGERS);
    // The gateway receives the earlier ones when the process is ready.
    this.#announced = this.sqlite.prepare("SELECT coalesce(max(position), 0) FROM ended_session").pluck().get() as number;
  }

  alone(_name: string, task: () => Promise<void>): Promise<void> {
    return task();
  }

  async announceEnded(announce: (sessionIds: string[]) => Promise<void>): Promise<void> {
    const sql = "SELECT position, id FROM ended_session WHERE position > ? AND ended_at > ? ORDER BY position";
    const rows = await this.query<{ position: number; id: string }>(sql, this.#announced, Date.now() - ENDED_MS);
    if (rows.length > 0) await announce(rows.map(({ id }) => id));
    this.#announced = Math.max(this.#announced, rows.at(-1)?.position ?? 0);
  }

  rewrite(): void {
    this.sqlite.exec("VACUUM");
    if (this.sqlite.pragma("wal_checkpoint(TRUNCATE)", { simple: true }) !== 0) throw new Error("Another program is reading the accounts.");
  }
}
