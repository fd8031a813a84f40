import pg from "pg";
import { PostgresPool } from "../../../core/util/postgres/postgres-pool.ts";
import type { Accounts, Statement } from "./account-store.ts";
import { ACCOUNT_TABLES, accountsSchemaSql } from "./postgres-tables.ts";

/** A connection of the pool. */
export interface Connection {
  /** Schema of the accounts, which may not exist yet. */
  readonly schema: string;
  query(sql: string, params?: readonly unknown[], types?: pg.CustomTypesConfig): Promise<pg.QueryResult>;
  /** Returns it to the pool; closes it if a statement has failed. */
  release(): void;
}

/** Maximum number of connections of a process. */
export const ACCOUNT_CONNECTIONS = 5;
/** Time limit for connecting, and for a statement, in ms. */
const TIMEOUT_MS = 10_000;
/** Time after which the server ends a transaction of a process that hangs, and releases its locks, in ms. */
const IDLE_TRANSACTION_MS = 90_000;
const { BOOL, INT8, TIMESTAMPTZ } = pg.types.builtins;
/** Reads values as SQLite has them. */
const AS_IN_SQLITE = new pg.TypeOverrides();
AS_IN_SQLITE.setTypeParser(BOOL, (text) => Number(text === "t"));
AS_IN_SQLITE.setTypeParser(INT8, Number);
AS_IN_SQLITE.setTypeParser(TIMESTAMPTZ, (text) => (pg.types.getTypeParser(TIMESTAMPTZ)(text) as Date).toISOString());

/** Accounts in the database of a cluster. A statement fails if the database is unreachable. */
export class PostgresAccounts implements Accounts {
  readonly #pool: PostgresPool;

  /** Does not connect before the first call. */
  constructor(url: string) {
    this.#pool = new PostgresPool({
      connectionString: url,
      application_name: "diminuendo identity",
      max: ACCOUNT_CONNECTIONS,
      keepAlive: true,
      connectionTimeoutMillis: TIMEOUT_MS,
      query_timeout: TIMEOUT_MS,
      idleTransactionMs: IDLE_TRANSACTION_MS,
      schemaSql: accountsSchemaSql(url),
    });
  }

  async connect(): Promise<Connection> {
    const { client, release } = await this.#pool.connect();
    let hasFailed = false;
    return {
      schema: client.schema ?? "",
      query: (text, params = [], types) =>
        client.query({ text, values: params.map(storable), ...(types === undefined ? {} : { types }) }).catch((error: unknown) => {
          hasFailed = true;
          throw error;
        }),
      release: () => release(hasFailed),
    };
  }

  async query<Row>(sql: string, ...params: Statement["params"]): Promise<Row[]> {
    return (await this.#using((connection) => execute(connection, { sql, params }))).rows;
  }

  async run(sql: string, ...params: Statement["params"]): Promise<number> {
    return (await this.#using((connection) => execute(connection, { sql, params }))).rowCount ?? 0;
  }

  transact(statements: readonly Statement[], lock?: string): Promise<boolean> {
    return this.inTransaction(async (connection) => {
      if (lock !== undefined)
        await connection.query("SELECT pg_advisory_xact_lock(hashtextextended($1, 0))", [`${connection.schema} ${lock}`]);
      for (const statement of statements) {
        const { rowCount } = await execute(connection, statement);
        if (statement.isCondition && rowCount === 0) return false;
      }
      return true;
    });
  }

  async tables(): Promise<string[]> {
    const rows = await this.query<{ name: string }>("SELECT tablename AS name FROM pg_tables WHERE schemaname = current_schema()");
    return rows.map(({ name }) => name).filter((name) => ACCOUNT_TABLES.includes(name));
  }

  close(): Promise<void> {
    return this.#pool.end();
  }

  protected inTransaction<Result>(task: (connection: Connection) => Promise<Result>): Promise<Result> {
    return this.#using(async (connection) => {
      await connection.query("BEGIN");
      try {
        const result = await task(connection);
        await connection.query("COMMIT");
        return result;
      } catch (error) {
        // If this fails as well, the connection is closed, which has the same effect.
        await connection.query("ROLLBACK").catch(() => undefined);
        throw error;
      }
    });
  }

  async #using<Result>(task: (connection: Connection) => Promise<Result>): Promise<Result> {
    const connection = await this.connect();
    try {
      return await task(connection);
    } finally {
      connection.release();
    }
  }
}

function execute(connection: Connection, { sql, params }: Statement): Promise<pg.QueryResult> {
  let count = 0;
  return connection.query(
    sql.replaceAll("?", () => `$${++count}`),
    params,
    AS_IN_SQLITE,
  );
}

/** Replaces the character U+0000, which PostgreSQL rejects in text. */
function storable(value: unknown): unknown {
  return typeof value === "string" ? value.replaceAll("\0", "\ufffd") : value;
}
