import pg from "pg";
import { configuredSchema } from "./database-url.ts";
import { ConnectError, openConnection } from "./open-connection.ts";
import { PooledQuery, type Prelude, preludeOf, type Settings, setConfig } from "./pooled-query.ts";

export interface PostgresOptions extends pg.ClientConfig {
  readonly connectionString: string;
  /** Also limits the wait for a free connection of a pool. */
  readonly connectionTimeoutMillis: number;
  /** Time after which the server ends the transaction of a process that hangs, and releases its locks, in ms. */
  readonly idleTransactionMs: number;
  /** SQL expression for the schema of all statements. By default that of the URL, or else the search path of the role. */
  readonly schemaSql?: string;
}

/** Time limits of a role or database that are turned off. Gateways have their own, and must be able to wait for a failover. */
export const LIFTED_TIMEOUTS = ["statement_timeout", "lock_timeout", "transaction_timeout", "idle_session_timeout"];

/** Settings that hold whatever the defaults of the server are. */
const SETTINGS: Settings = [
  ...LIFTED_TIMEOUTS.map((name) => [name, "0"] as const),
  // PostgreSQL overestimates small tables without statistics, and then compiles a short statement for seconds.
  ["jit", "off"],
  // A statement that was given up must stop waiting for its lock. While commits wait for a standby, repeated statements would otherwise
  // use up the connections of the server.
  ["client_connection_check_interval", "500"],
  // The driver parses no other format.
  ["DateStyle", "ISO"],
  ["row_security", "on"],
];

/** The settings that a server has. One on Windows cannot check connections. */
const SUPPORTED = `ARRAY(
  SELECT name FROM unnest('{${SETTINGS.map(([name]) => name).join()}}'::text[]) AS name WHERE current_setting(name, true) IS NOT NULL
  AND NOT (name = 'client_connection_check_interval' AND version() ~* 'visual c|msvc|mingw|windows'))`;

/** A connection whose statements run with the same settings, at the level read committed, directly and through a pooler. */
export class PostgresClient {
  readonly driver: pg.Client;
  /** Null if the search path of the role applies. */
  readonly schema: string | null;
  /** Null for a direct connection, which keeps its settings and prepared statements. */
  readonly #prelude: Prelude | null;

  private constructor(driver: pg.Client, schema: string | null, prelude: Prelude | null) {
    this.driver = driver;
    this.schema = schema;
    this.#prelude = prelude;
  }

  /** @throws ConnectError */
  static async open(options: PostgresOptions): Promise<PostgresClient> {
    const driver = await openConnection(options);
    const run = (text: string) => driver.query({ text, query_timeout: options.connectionTimeoutMillis } as pg.QueryConfig);
    try {
      const facts = `SELECT pg_backend_pid() AS pid, ${SUPPORTED} AS supported, ${options.schemaSql ?? "NULL"} AS schema`;
      // Other clients of a pooler, such as pg_dump and pg_restore, leave their search path in its connections.
      const results = [await run(`SET LOCAL search_path = DEFAULT; ${facts}`)].flat();
      const found = results.at(-1)?.rows[0] as { pid: number; supported: string[]; schema: string | null };
      const schema = found.schema ?? configuredSchema(options.connectionString);
      const settings = SETTINGS.filter(([name]) => found.supported.includes(name));
      settings.push(["idle_in_transaction_session_timeout", String(options.idleTransactionMs)]);
      settings.push(["search_path", schema === null ? null : pg.escapeIdentifier(schema)]);
      // A pooler makes up the process ID that it announces, because it has to route requests to cancel.
      if (found.pid !== Reflect.get(driver, "processID")) return new PostgresClient(driver, schema, preludeOf(settings));
      await run(setConfig([...settings, ["default_transaction_isolation", "read committed"]], "session"));
      return new PostgresClient(driver, schema, null);
    } catch (error) {
      driver.connection.stream.destroy();
      throw new ConnectError(error as Error);
    }
  }

  /** Whether each transaction may run in another connection of the server. */
  get isPooled(): boolean {
    return this.#prelude !== null;
  }

  query(config: pg.QueryConfig): Promise<pg.QueryResult> {
    return this.#send(config).catch(withoutValues);
  }

  #send(config: pg.QueryConfig): Promise<pg.QueryResult> {
    const prelude = this.#prelude;
    if (prelude === null) return this.driver.query(config);
    const { name: _, ...unnamed } = config;
    if (this.driver.getTransactionStatus() !== "I") return this.driver.query(unnamed);
    return new Promise((resolve, reject) => {
      this.driver.query(new PooledQuery(unnamed, prelude, (error, result) => (error ? reject(error) : resolve(result))));
    });
  }
}

/** Rethrows an error without the fields that quote rows and the statements of functions, because it may be logged. */
function withoutValues(error: unknown): never {
  throw error instanceof pg.DatabaseError ? Object.assign(error, { detail: undefined, where: undefined, internalQuery: undefined }) : error;
}
