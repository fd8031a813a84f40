import { EventEmitter } from "node:events";
import pg from "pg";
import { PostgresClient, type PostgresOptions } from "./postgres-client.ts";

/** A connection that was taken from a pool. */
export interface Lease {
  readonly client: PostgresClient;
  /** Returns the connection, or closes it. */
  release(hasFailed: boolean): void;
}

/** The driver's pool, filled with `PostgresClient`s. It connects on demand. */
export class PostgresPool {
  readonly #pool: pg.Pool;

  constructor(options: PostgresOptions & Pick<pg.PoolConfig, "max" | "idleTimeoutMillis">) {
    this.#pool = new pg.Pool({ ...options, Client: PoolEntry as never });
    // The pool replaces an idle connection that has failed.
    this.#pool.on("error", () => undefined);
  }

  /** @throws ConnectError, or Error if no connection becomes free in time */
  connect(): Promise<Lease> {
    return this.#pool.connect() as Promise<unknown> as Promise<Lease>;
  }

  end(): Promise<void> {
    return this.#pool.end();
  }
}

/** The interface that the driver's pool expects of a client. The driver's own client cannot try a second way to connect. */
class PoolEntry extends EventEmitter {
  client: PostgresClient | undefined;
  /** The pool drops an entry for which this is false. */
  _queryable = true;
  readonly #options: PostgresOptions;

  constructor(options: PostgresOptions) {
    super();
    this.#options = options;
    // The pool only listens while the entry is idle.
    this.on("error", () => {
      this._queryable = false;
    });
  }

  connect(done: (error?: Error) => void): void {
    PostgresClient.open(this.#options).then((client) => {
      this.client = client;
      client.driver.on("error", (error) => this.emit("error", error));
      done();
    }, done);
  }

  /** Keeps the pool from ending an attempt to connect, which has its own time limit. */
  isConnected(): boolean {
    return true;
  }

  end(done: () => void): void {
    this.client?.driver.end(done);
  }
}
