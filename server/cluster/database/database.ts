import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import { Backoff } from "../../../packages/async/backoff.ts";
import { LeftClusterError, StorageError } from "../../../packages/event-log/storage-error.ts";
import { ConnectError, PostgresClient } from "../../core/util/postgres-client.ts";

/** A statement that is prepared once for each connection. */
export interface Prepared {
  readonly name: string;
  readonly text: string;
}

/** Runs a statement, and returns its rows. Values of the type `bigint` are numbers. */
export type Query = <Row>(sql: string | Prepared, params?: readonly unknown[]) => Promise<Row[]>;

export interface DatabaseOptions {
  readonly url: string;
  /** Name of the connections in `pg_stat_activity`. */
  readonly name: string;
  readonly connections: number;
  /** Called with the first failure of a statement that is repeated, and with null when PostgreSQL answers again. */
  readonly onAway?: (error: unknown) => void;
}

/** Time after which an answer counts as lost, in ms. It doubles with each attempt, so that a slow statement succeeds eventually. */
const ANSWER_MS = 5000;
const MAX_ANSWER_MS = 600_000;
const CONNECT_MS = 5000;
/** Delays before a statement is repeated. */
const BACKOFF = { firstMs: 20, maxMs: 500 };
/** Time after which PostgreSQL ends the transaction of a gateway that hangs, in ms. */
const IDLE_TRANSACTION_MS = 30_000;

/** Errors that pass: of the connection, of resources, of an operator's intervention, of a standby, and conflicts of transactions. */
const PASSING = /^(08|53|57|58|25006|25P03|40|55P03)/;

/** Time without data after which TCP probes a connection, in ms. The one for notifications would not notice a failover for hours. */
const KEEP_ALIVE_MS = 10_000;

/**
 * Settings of each connection:
 *
 * - PostgreSQL overestimates small tables without statistics, and then compiles a short statement for seconds.
 * - A statement that was given up must stop waiting for its lock. While commits wait for a standby, repeated statements would otherwise
 *   use up the connections of the server. A server on Windows rejects this setting.
 */
const SETTINGS = `
  SET jit = off;
  DO $$ BEGIN SET client_connection_check_interval = 500; EXCEPTION WHEN invalid_parameter_value THEN NULL; END $$`;

const TYPES = new pg.TypeOverrides();
TYPES.setTypeParser(pg.types.builtins.INT8, Number);

/**
 * Whether a statement that failed may succeed later. It may also have taken effect. Every `ConnectError` passes, whatever its reason: a
 * password, a role or a certificate can be put right while the gateway waits.
 */
function isPassing(error: unknown): boolean {
  return error instanceof pg.DatabaseError ? PASSING.test(error.code ?? "") : !(error instanceof StorageError);
}

/** Whether the open connections are suspect after an error. They still work when only new ones are rejected. */
function spoilsPool(error: unknown): boolean {
  if (error instanceof ConnectError) return error.source === "network";
  return !(error instanceof pg.DatabaseError) || error.code === "25006";
}

/** Whether a statement has violated a unique constraint of this name. */
export function violates(error: unknown, constraint: string): boolean {
  return error instanceof pg.DatabaseError && error.code === "23505" && error.constraint === constraint;
}

/** Connections to PostgreSQL. */
export class Database {
  readonly #options: DatabaseOptions;
  readonly #closing = new AbortController();
  #pool: pg.Pool;
  #isAway = false;

  constructor(options: DatabaseOptions) {
    this.#options = options;
    this.#pool = this.#newPool();
  }

  /** Whether the last statement that is repeated has failed. */
  get isAway(): boolean {
    return this.#isAway;
  }

  /** Runs a statement, and repeats it for as long as PostgreSQL is away. It must have the same effect if it runs twice. */
  readonly query: Query = (sql, params) => this.persist((query) => query(sql, params));

  /** Runs a statement once. If it fails with an error that `isPassing`, it may have taken effect. */
  async once<Row>(sql: string | Prepared, params: readonly unknown[] = [], answerMs = ANSWER_MS): Promise<Row[]> {
    if (this.#closing.signal.aborted) throw leftCluster();
    const pool = this.#pool;
    try {
      return (await pool.query(configOf(sql, params, answerMs))).rows as Row[];
    } catch (error) {
      if (spoilsPool(error)) this.#replace(pool);
      throw error;
    }
  }

  /**
   * Calls a function until it ends without an error that `isPassing`.
   *
   * @param withinMs time after which no further attempt begins
   * @throws StorageError `away` if the time is over
   */
  async persist<T>(attempt: (query: Query, isRepeated: boolean) => Promise<T>, withinMs = Number.POSITIVE_INFINITY): Promise<T> {
    const deadline = performance.now() + withinMs;
    const backoff = new Backoff(BACKOFF);
    let answerMs = ANSWER_MS;
    for (let failures = 0; ; failures++) {
      const begun = performance.now();
      try {
        const result = await attempt((sql, params) => this.once(sql, params, answerMs), failures > 0);
        this.#setAway(null);
        return result;
      } catch (error) {
        if (this.#closing.signal.aborted) throw leftCluster();
        if (!isPassing(error)) throw error;
        this.#setAway(error);
        if (performance.now() > deadline) throw Object.assign(new StorageError("away", "PostgreSQL does not answer."), { cause: error });
      }
      if (performance.now() - begun >= answerMs) answerMs = Math.min(answerMs * 2, MAX_ANSWER_MS);
      await backoff.wait();
    }
  }

  /** Runs a function in a transaction, once. @param mode for example `ISOLATION LEVEL REPEATABLE READ` */
  async transaction<T>(run: (query: Query) => Promise<T>, { mode = "", answerMs = 12 * ANSWER_MS } = {}): Promise<T> {
    if (this.#closing.signal.aborted) throw leftCluster();
    const client = await this.#pool.connect();
    const query: Query = async (sql, params = []) => (await client.query(configOf(sql, params, answerMs))).rows;
    try {
      await query(`BEGIN ${mode}; SET LOCAL idle_in_transaction_session_timeout = ${IDLE_TRANSACTION_MS}`);
      const result = await run(query);
      await query("COMMIT");
      client.release();
      return result;
    } catch (error) {
      // Closing the connection rolls back.
      client.release(true);
      throw error;
    }
  }

  /** Calls a listener with the payload of each notification, and with null after each connection, because some may have been missed. */
  listen(channel: string, listener: (payload: string | null) => void): void {
    const { signal } = this.#closing;
    const connect = async () => {
      const client = new PostgresClient(this.#connection);
      const lost = Promise.withResolvers<unknown>();
      client.on("error", lost.resolve).on("end", () => lost.resolve(null));
      client.on("notification", ({ payload = "" }) => listener(payload));
      signal.addEventListener("abort", lost.resolve);
      try {
        await client.connect();
        await client.query(configOf(`LISTEN ${client.escapeIdentifier(channel)}`, [], ANSWER_MS));
        listener(null);
        await lost.promise;
      } finally {
        signal.removeEventListener("abort", lost.resolve);
        client.connection.stream.destroy();
      }
    };
    void (async () => {
      while (!signal.aborted) {
        // Other statements report that PostgreSQL is away.
        await connect().catch(() => undefined);
        await sleep(BACKOFF.maxMs, undefined, { ref: false });
      }
    })();
  }

  /** Closes the connections. Statements that are running are not repeated. */
  close(): void {
    if (this.#closing.signal.aborted) return;
    this.#closing.abort();
    void this.#pool.end();
  }

  get #connection(): pg.ClientConfig {
    const { url, name } = this.#options;
    const keepAlive = { keepAlive: true, keepAliveInitialDelayMillis: KEEP_ALIVE_MS };
    return { connectionString: url, application_name: name, connectionTimeoutMillis: CONNECT_MS, ...keepAlive, types: TYPES };
  }

  #newPool(): pg.Pool {
    const onConnect = (client: pg.ClientBase) => client.query(configOf(SETTINGS, [], CONNECT_MS));
    const max = this.#options.connections;
    const pool = new pg.Pool({ ...this.#connection, Client: PostgresClient, max, idleTimeoutMillis: 60_000, onConnect });
    // The pool drops a connection that has failed, and its statement is rejected.
    pool.on("error", () => undefined);
    pool.on("connect", (client) => client.on("error", () => undefined));
    return pool;
  }

  /** Replaces all connections, because after a failover each would cost a timeout. */
  #replace(pool: pg.Pool): void {
    if (pool !== this.#pool || this.#closing.signal.aborted) return;
    this.#pool = this.#newPool();
    void pool.end();
  }

  #setAway(error: unknown): void {
    if (this.#isAway === (error !== null)) return;
    this.#isAway = error !== null;
    this.#options.onAway?.(error);
  }
}

function configOf(sql: string | Prepared, params: readonly unknown[], answerMs: number): pg.QueryConfig {
  const config = { ...(typeof sql === "string" ? { text: sql } : sql), values: params as unknown[], query_timeout: answerMs };
  return config;
}

/** Returns the error for work of a gateway that is gone, or has shut down. */
export function leftCluster(): StorageError {
  return new LeftClusterError();
}
