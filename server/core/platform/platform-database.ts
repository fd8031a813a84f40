import type { SqlValue, Statement } from "../storage/requests.ts";

/** Access to `platform.db`: that of the gateway, or of a command on its machine. */
export interface PlatformDatabase {
  /** Runs statements in a transaction. Returns the number of changed rows of each. */
  transact(statements: readonly Statement[]): Promise<number[]>;
  query<Row>(sql: string, params: readonly SqlValue[]): Promise<Row[]>;
}
