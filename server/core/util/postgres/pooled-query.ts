import pg from "pg";

/** Settings of PostgreSQL as names and values. Null stands for the default of the role. */
export type Settings = readonly (readonly [string, string | null])[];

/** The statements that begin each transaction behind a pooler, for both protocols of PostgreSQL. */
export interface Prelude {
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

/** This setting ends with its transaction, also without `LOCAL`. */
const READ_COMMITTED = "SET transaction_isolation = 'read committed'";

export function preludeOf(settings: Settings): Prelude {
  const quoted = (name: string, value: string) => (name === "search_path" ? value : pg.escapeLiteral(value));
  return {
    simple: [READ_COMMITTED, ...settings.map(([name, value]) => `SET LOCAL ${name} = ${value === null ? "DEFAULT" : quoted(name, value)}`)],
    extended: [READ_COMMITTED, setConfig(settings, "transaction")],
  };
}

/** Returns a statement that applies settings. */
export function setConfig(settings: Settings, scope: "session" | "transaction"): string {
  const literal = (value: string | null) => (value === null ? "NULL" : pg.escapeLiteral(value));
  return `SELECT ${settings.map(([name, value]) => `set_config('${name}', ${literal(value)}, ${scope === "transaction"})`).join()}`;
}

/** An unnamed statement that follows a prelude in the same transaction and round trip. It leaves no state in the server's connection. */
export class PooledQuery extends DriverQuery {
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
