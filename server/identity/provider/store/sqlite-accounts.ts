import type { Database } from "better-sqlite3";
import type { Accounts, Statement } from "./account-store.ts";

/** Name of the database in the folder of the identity process. */
export const DATABASE_FILE = "identity.db";

/** Accounts in a file. Each call has ended when it returns its promise, so transactions never overlap. */
export class SqliteAccounts implements Accounts {
  readonly sqlite: Database;

  constructor(sqlite: Database) {
    this.sqlite = sqlite;
  }

  async query<Row>(sql: string, ...params: Statement["params"]): Promise<Row[]> {
    return this.sqlite.prepare(sql).all(params) as Row[];
  }

  async run(sql: string, ...params: Statement["params"]): Promise<number> {
    return this.sqlite.prepare(sql).run(params).changes;
  }

  async transact(statements: readonly Statement[]): Promise<boolean> {
    const passes = ({ sql, params, isCondition }: Statement) => this.sqlite.prepare(sql).run(params).changes > 0 || !isCondition;
    return this.sqlite.transaction(() => statements.every(passes)).immediate();
  }

  async tables(): Promise<string[]> {
    return this.sqlite.prepare("SELECT name FROM sqlite_schema WHERE type = 'table'").pluck().all() as string[];
  }

  async close(): Promise<void> {
    this.sqlite.close();
  }
}
