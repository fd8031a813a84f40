import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import { Backoff } from "../../../packages/async/backoff.ts";
import { LeftClusterError, StorageError } from "../../../packages/event-log/storage-error.ts";
import { PostgresClient, type PostgresOptions } from "../../core/util/postgres/postgres-client.ts";
import { QueuedPool } from "./queued-pool.ts";

/** A statement that is prepared once for each direct connection. */
export interface Prepared {
  readonly name: string;
  readonly text: string;
}

/** Runs a statement, and returns its rows. Values of the type `bigint` are numbers. */
export type Query = <Row>(sql: string | Prepared, params?: readonly unknown[]) => Promise<Row[]>;

export interface DatabaseOptions {
  readonly url: string;
  /** URL for `listen`, if `url` leads to a pooler. */
  readonly listenUrl?: string | null;
  /** Name of the connections in `pg_stat_activity`. */
  readonly name: string;
  /** Maximum number of connections. Further statements and transactions wait in order. */
  readonly connections: number;
  /** Time limit for opening a connection, and for the wait of a statement while no other one succeeds, in ms. By default `CONNECT_MS`. */
  readonly connectMs?: number;
  /** Called with the first failure of a statement that is repeated, and with null when PostgreSQL responds again. */
  readonly onUnreachable?: (error: unknown) => void;
}

/** Maximum numbers of the connections of a gateway. */
export const CONNECTIONS = { statements: 8, heartbeats: 3, notifications: 1, indexing: 1, searches: 2 };

/** Time limit of a statement that deletes the data of a tenant, in ms. */
export const DELETE_MS = 3_600_000;

/** Time after which a response counts as lost, in ms. It doubles with each attempt, so that a slow statement succeeds eventually. */
const RESPONSE_MS = 5000;
const MAX_RESPONSE_MS = 600_000;
const CONNECT_MS = 5000;
/** Delays before a statement is repeated. */
const BACKOFF = { firstMs: 20, maxMs: 500 };
/** Time after which PostgreSQL ends the transaction of a gateway that hangs, in ms. */
const IDLE_TRANSACTION_MS = 30_000;

/** Errors that pass: of the connection, of resources, of an operator's intervention, of a standby, and conflicts of transactions. */
const TRANSIENT = /^(08|53|57|58|25006|25P03|40|55P03)/;

/** Time without data after which TCP probes a connection, in ms. The one for notifications would not notice a failover for hours. */
const KEEP_ALIVE_MS = 10_000;

/** The name of the channel `$1` for this schema, because all clusters in a database share the channels. */
const CHANNEL = "concat($1::text, '_', to_regnamespace(quote_ident(current_schema()))::oid)";
const NOTIFY: Prepared = { name: "notify", text: `SELECT pg_notify(${CHANNEL}, $2)` };

const TYPES = new pg.TypeOverrides();
TYPES.setTypeParser(pg.types.builtins.INT8, Number);

/**
 * Whether a statement that failed may succeed later. It may also have taken effect. Every `ConnectError` passes, whatever its reason: a
 * password, a role or a certificate can be put right while the gateway waits.
 */
function isTransient(error: unknown): boolean {
  return error instanceof pg.DatabaseError ? TRANSIENT.test(error.code ?? "") : !(error instanceof StorageError);
}

/** Whether the open connections are suspect after the error of a statement. */
function spoilsPool(error: unknown): boolean {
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
  readonly #pool: QueuedPool;
  #isUnreachable = false;
  #isListening = false;

  constructor(options: DatabaseOptions) {
    this.#options = options;
    this.#pool = new QueuedPool({ ...this.#connection, max: options.connections, idleTimeoutMillis: 60_000 });
  }

  /** Whether the last statement that is repeated has failed. */
  get isUnreachable(): boolean {
    return this.#isUnreachable;
  }

  /** Runs a statement, and repeats it for as long as PostgreSQL is unreachable. It must have the same effect if it runs twice. */
  readonly query: Query = (sql, params) => this.persist((query) => query(sql, params));

  /** Runs a statement once. If it fails with an error that `isTransient`, it may have taken effect. */
  async once<Row>(sql: string | Prepared, params: readonly unknown[] = [], answerMs = RESPONSE_MS): Promise<Row[]> {
    if (this.#closing.signal.aborted) throw leftCluster();
    const { client, release, replaceAll } = await this.#pool.connect(this.#options.connectMs ?? CONNECT_MS);
    try {
      const { rows } = await client.query(toQueryConfig(sql, params, answerMs));
      release(false);
      return rows as Row[];
    } catch (error) {
      if (spoilsPool(error)) replaceAll();
      release(true);
      throw error;
    }
  }

  /**
   * Calls a function until it ends without an error that `isTransient`.
   *
   * @param withinMs time after which no further attempt begins
   * @throws StorageError `away` if the time is over
   */
  async persist<T>(attempt: (query: Query, isRepeated: boolean) => Promise<T>, withinMs = Number.POSITIVE_INFINITY): Promise<T> {
    const deadline = performance.now() + withinMs;
    const backoff = new Backoff(BACKOFF);
    let answerMs = RESPONSE_MS;
    for (let failures = 0; ; failures++) {
      const begun = performance.now();
      try {
        const result = await attempt((sql, params) => this.once(sql, params, answerMs), failures > 0);
        this.#setUnreachable(null);
        return result;
      } catch (error) {
        if (this.#closing.signal.aborted) throw leftCluster();
        if (!isTransient(error)) throw error;
        this.#setUnreachable(error);
        if (performance.now() > deadline) throw Object.assign(new StorageError("away", "PostgreSQL does not answer."), { cause: error });
      }
      if (performance.now() - begun >= answerMs) answerMs = Math.min(answerMs * 2, MAX_RESPONSE_MS);
      await backoff.wait();
    }
  }

  /** Runs a function in a transaction, once. @param mode for example `ISOLATION LEVEL REPEATABLE READ` */
  async transaction<T>(run: (query: Query) => Promise<T>, { mode = "", answerMs = 12 * RESPONSE_MS } = {}): Promise<T> {
    if (this.#closing.signal.aborted) throw leftCluster();
    const { client, release } = await this.#pool.connect();
    const query: Query = async (sql, params = []) => (await client.query(toQueryConfig(sql, params, answerMs))).rows;
    try {
      await query(`BEGIN ${mode}`);
      const result = await run(query);
      await query("COMMIT");
      release(false);
      return result;
    } catch (error) {
      // Closing the connection rolls back.
      release(true);
      throw error;
    }
  }

  /** Returns whether the URL leads to a pooler. @throws ConnectError */
  async isPooled(): Promise<boolean> {
    const { client, release } = await this.#pool.connect();
    release(false);
    return client.isPooled;
  }

  /** Whether `listen` receives notifications now. Through a pooler it never does. */
  get isListening(): boolean {
    return this.#isListening;
  }

  /** Sends a notification once. */
  async notify(channel: string, payload: string): Promise<void> {
    await this.once(NOTIFY, [channel, payload]);
  }

  /** Calls a listener with the payload of each notification, and with null after each connection, because some may have been missed. */
  listen(channel: string, listener: (payload: string | null) => void): void {
    const { signal } = this.#closing;
    let isPooled = false;
    const connect = async () => {
      const opened = await PostgresClient.open({ ...this.#connection, connectionString: this.#options.listenUrl ?? this.#options.url });
      const client = opened.driver;
      isPooled = opened.isPooled;
      const lost = Promise.withResolvers<unknown>();
      client.on("error", lost.resolve).on("end", () => lost.resolve(null));
      client.on("notification", ({ payload = "" }) => listener(payload));
      signal.addEventListener("abort", lost.resolve);
      try {
        if (isPooled || signal.aborted) return;
        const { rows } = await client.query(toQueryConfig(`SELECT ${CHANNEL} AS name`, [channel], RESPONSE_MS));
        await client.query(toQueryConfig(`LISTEN ${client.escapeIdentifier(rows[0].name)}`, [], RESPONSE_MS));
        this.#isListening = true;
        listener(null);
        await lost.promise;
      } finally {
        this.#isListening = false;
        signal.removeEventListener("abort", lost.resolve);
        client.connection.stream.destroy();
      }
    };
    void (async () => {
      while (!signal.aborted && !isPooled) {
        // Other statements report that PostgreSQL is unreachable.
        await connect().catch(() => undefined);
        await sleep(BACKOFF.maxMs, undefined, { ref: false });
      }
    })();
  }

  /** Closes the connections. Statements that are running are not repeated. */
  close(): void {
    if (this.#closing.signal.aborted) return;
    this.#closing.abort();
    this.#pool.end(leftCluster());
  }

  get #connection(): PostgresOptions {
    const { url, name, connectMs = CONNECT_MS } = this.#options;
    const keepAlive = { keepAlive: true, keepAliveInitialDelayMillis: KEEP_ALIVE_MS };
    const limits = { connectionTimeoutMillis: connectMs, idleTransactionMs: IDLE_TRANSACTION_MS };
    return { connectionString: url, application_name: name, ...limits, ...keepAlive, types: TYPES };
  }

  #setUnreachable(error: unknown): void {
    if (this.#isUnreachable === (error !== null)) return;
    this.#isUnreachable = error !== null;
    this.#options.onUnreachable?.(error);
  }
}

function toQueryConfig(sql: string | Prepared, params: readonly unknown[], answerMs: number): pg.QueryConfig {
  const config = { ...(typeof sql === "string" ? { text: sql } : sql), values: params as unknown[], query_timeout: answerMs };
  return config;
}

/** Returns the error for work of a gateway that is gone, or has shut down. */
export function leftCluster(): StorageError {
  return new LeftClusterError();
}
