import pg from "pg";
import { configuredSchema } from "./database-url.ts";
import { ConnectError, openConnection } from "./open-connection.ts";

/** This setting ends with its transaction, also without `LOCAL`. */
const READ_COMMITTED = "SET transaction_isolation = 'read committed'";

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

/** Settings of PostgreSQL as names and values. Null stands for the default of the role. */
type Settings = readonly (readonly [string, string | null])[];

/** The statements that begin each transaction behind a pooler, for both protocols of PostgreSQL. */
interface Prelude {
  /** These take no snapshot, so that `BEGIN` can follow with another isolation level. */
  readonly simple: readonly string[];
  /** `SET LOCAL` would log a warning here. */
  readonly extended: readonly string[];
}

type Callback = (error: Error | null, result: pg.QueryResult) => void;

/** The methods through which the driver runs a query. Its types omit them. */
interface DriverQuery extends pg.Submittable {
  prepare(connection: pg.Connection): void;
  handleDataRow(message: unknown): void;
  handleCommandComplete(message: unknown, connection: pg.Connection): void;
}
const DriverQuery = pg.Query as unknown as new (config: pg.QueryConfig, callback: Callback) => DriverQuery;

function preludeOf(settings: Settings): Prelude {
  const quoted = (name: string, value: string) => (name === "search_path" ? value : pg.escapeLiteral(value));
  return {
    simple: [READ_COMMITTED, ...settings.map(([name, value]) => `SET LOCAL ${name} = ${value === null ? "DEFAULT" : quoted(name, value)}`)],
    extended: [READ_COMMITTED, setConfig(settings, "transaction")],
  };
}

/** Returns a statement that applies settings. */
function setConfig(settings: Settings, scope: "session" | "transaction"): string {
  const literal = (value: string | null) => (value === null ? "NULL" : pg.escapeLiteral(value));
  return `SELECT ${settings.map(([name, value]) => `set_config('${name}', ${literal(value)}, ${scope === "transaction"})`).join()}`;
}

/** An unnamed statement that follows a prelude in the same transaction and round trip. It leaves no state in the server's connection. */
class PooledQuery extends DriverQuery {
  /** Time limit in ms, which the driver reads. */
  readonly query_timeout: number | undefined;
  readonly #prelude: Prelude;
  /** Number of results of the prelude that have not arrived yet. */
  #pending: number;

  constructor(config: Omit<pg.QueryConfig, "name"> & { query_timeout?: number }, prelude: Prelude, callback: Callback) {
    const isSimple = !config.values?.length;
    super(isSimple ? { ...config, text: [...prelude.simple, config.text].join(";") } : config, callback);
    this.query_timeout = config.query_timeout;
    this.#prelude = prelude;
    this.#pending = (isSimple ? prelude.simple : prelude.extended).length;
  }

  override prepare(connection: pg.Connection): void {
    for (const text of this.#prelude.extended) {
      connection.parse({ name: "", text, types: [] }, true);
      connection.bind({}, true);
      connection.execute({}, true);
    }
    super.prepare(connection);
  }

  override handleDataRow(message: unknown): void {
    if (this.#pending === 0) super.handleDataRow(message);
  }

  override handleCommandComplete(message: unknown, connection: pg.Connection): void {
    if (this.#pending === 0) super.handleCommandComplete(message, connection);
    else this.#pending--;
  }
}
