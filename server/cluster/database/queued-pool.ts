import { ConnectError } from "../../core/util/postgres/open-connection.ts";
import { type Lease, PostgresPool } from "../../core/util/postgres/postgres-pool.ts";

type PoolOptions = ConstructorParameters<typeof PostgresPool>[0] & { readonly max: number };

interface Waiter extends PromiseWithResolvers<QueuedLease> {
  timer?: NodeJS.Timeout;
}

/** The connections between two replacements. */
interface Generation {
  readonly pool: PostgresPool;
  leased: number;
}

export interface QueuedLease extends Lease {
  /** Replaces all connections that are as old as this one, because after a failover each would cost a timeout. Call it before `release`. */
  replaceAll(): void;
}

/** A pool whose callers wait in order for as long as PostgreSQL responds. The driver's pool limits that wait like an attempt to connect. */
export class QueuedPool {
  readonly #options: PoolOptions;
  readonly #waiters = new Set<Waiter>();
  #current: Generation;
  #succeededAt = 0;
  #hasEnded = false;

  constructor(options: PoolOptions) {
    this.#options = options;
    this.#current = { pool: new PostgresPool(options), leased: 0 };
  }

  /**
   * Waits for a connection. All waiting calls fail with the first one that cannot reach PostgreSQL.
   *
   * @param stallMs time without a success of any other caller after which the wait fails; by default unlimited
   * @throws ConnectError
   */
  connect(stallMs?: number): Promise<QueuedLease> {
    if (this.#current.leased < this.#options.max) return this.#lease();
    const waiter: Waiter = Promise.withResolvers();
    this.#waiters.add(waiter);
    if (stallMs !== undefined) this.#watch(waiter, stallMs, stallMs);
    return waiter.promise;
  }

  /** Closes the connections, and rejects the waiting calls. */
  end(reason: Error): void {
    this.#hasEnded = true;
    this.#rejectAll(reason);
    void this.#current.pool.end();
  }

  async #lease(): Promise<QueuedLease> {
    const generation = this.#current;
    const free = () => {
      generation.leased--;
      this.#admit();
    };
    generation.leased++;
    try {
      const { client, release } = await generation.pool.connect();
      return {
        client,
        replaceAll: () => this.#replace(generation),
        release: (hasFailed) => {
          if (!hasFailed) this.#succeededAt = performance.now();
          release(hasFailed);
          free();
        },
      };
    } catch (error) {
      // Open connections still work when the server only rejects new ones.
      if (error instanceof ConnectError && error.source === "network" && generation === this.#current) this.#fail(error);
      free();
      throw error;
    }
  }

  #admit(): void {
    for (const waiter of this.#waiters) {
      if (this.#current.leased >= this.#options.max) return;
      this.#remove(waiter).resolve(this.#lease());
    }
  }

  #watch(waiter: Waiter, stallMs: number, delayMs: number): void {
    waiter.timer = setTimeout(() => {
      const leftMs = this.#succeededAt + stallMs - performance.now();
      if (leftMs > 0) this.#watch(waiter, stallMs, leftMs);
      else this.#fail(new ConnectError(new Error(`no connection has become free for ${stallMs} ms`)));
    }, delayMs);
  }

  #fail(error: ConnectError): void {
    this.#rejectAll(error);
    this.#replace(this.#current);
  }

  #replace(generation: Generation): void {
    if (generation !== this.#current || this.#hasEnded) return;
    this.#current = { pool: new PostgresPool(this.#options), leased: 0 };
    void generation.pool.end();
    this.#admit();
  }

  #rejectAll(error: Error): void {
    for (const waiter of this.#waiters) this.#remove(waiter).reject(error);
  }

  #remove(waiter: Waiter): Waiter {
    clearTimeout(waiter.timer);
    this.#waiters.delete(waiter);
    return waiter;
  }
}
