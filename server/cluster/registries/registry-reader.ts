import type { Statement } from "../../core/storage/requests.ts";
import type { Database, Prepared } from "../database/database.ts";
import { StatementCalls, type StoredOutcome, toSqliteResults } from "./statement-calls.ts";

interface PendingRead extends PromiseWithResolvers<unknown> {
  readonly scope: string;
  readonly statement: Statement;
}

/** Maximum number of round trips at a time. The other connections stay free for commits. */
const MAX_RUNNING = 4;
/** Maximum number of queries in a round trip. */
const MAX_BATCH = 50;
/** Time for which a query waits for PostgreSQL, in ms. */
const READ_MS = 30_000;

const READ: Prepared = {
  name: "read registries",
  text: "SELECT run_statements(value ->> 'scope', value -> 'calls', $2) AS outcome FROM jsonb_array_elements($1)",
};

/** Runs the queries of registries and of the platform. Those that are made together, or have to wait, share a round trip. */
export class RegistryReader {
  readonly #database: Pick<Database, "persist">;
  readonly #pending: PendingRead[] = [];
  #running = 0;

  constructor(database: Pick<Database, "persist">) {
    this.#database = database;
  }

  /** @throws StorageError, `away` if PostgreSQL does not respond in time */
  read<Row>(scope: string, statement: Statement): Promise<Row[]> {
    const read = { scope, statement, ...Promise.withResolvers() };
    if (this.#pending.push(read) === 1) process.nextTick(() => this.#sendPending());
    return read.promise as Promise<Row[]>;
  }

  #sendPending(): void {
    while (this.#running < MAX_RUNNING && this.#pending.length > 0) void this.#send(this.#pending.splice(0, MAX_BATCH));
  }

  async #send(reads: readonly PendingRead[]): Promise<void> {
    this.#running++;
    try {
      const calls = new StatementCalls();
      const batch = JSON.stringify(reads.map(({ scope, statement }) => ({ scope, calls: calls.add(scope, [statement]) })));
      const rows = await this.#database.persist((query) => query<{ outcome: string }>(READ, [batch, calls.texts]), READ_MS);
      for (const [index, { outcome }] of rows.entries()) {
        const { scope, resolve, reject } = reads[index] as PendingRead;
        const results = toSqliteResults(JSON.parse(outcome) as StoredOutcome, scope);
        if (results instanceof Error) reject(results);
        else resolve(results[0]);
      }
    } catch (error) {
      // Otherwise a backlog would wait for the whole time again with each of its batches.
      for (const { reject } of [...reads, ...this.#pending.splice(0)]) reject(error);
    }
    this.#running--;
    this.#sendPending();
  }
}
