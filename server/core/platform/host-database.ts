import type { SqlValue, Statement } from "../storage/requests.ts";
import { runStatements } from "../storage/sqlite/apply-changes.ts";
import type { OpenDatabase } from "../storage/sqlite/database-pool.ts";
import type { PlatformDatabase } from "./platform-database.ts";

/** Access of a command on the gateway's machine to `platform.db`, whether the gateway is running or not. */
export class HostDatabase implements PlatformDatabase {
  readonly #database: OpenDatabase;

  constructor(database: OpenDatabase) {
    this.#database = database;
  }

  async transact(statements: readonly Statement[]): Promise<number[]> {
    return this.#database.transaction(() => runStatements(this.#database, statements));
  }

  async query<Row>(sql: string, params: readonly SqlValue[]): Promise<Row[]> {
    return this.#database.statement(sql).all(...params) as Row[];
  }
}
