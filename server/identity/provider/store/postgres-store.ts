import { hash } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { PostgresDialect, type PostgresPool } from "kysely";
import pg from "pg";
import type { AccountStore } from "./account-store.ts";
import { PostgresAccounts } from "./postgres-accounts.ts";
import { DEFINITIONS, MARKER_DEFINITION, MARKER_TABLE } from "./postgres-tables.ts";

/** Interval at which a process checks whether another one has finished its start, in ms. */
const WAIT_MS = 100;
/** Identifies the definitions. The marker table has it as its comment once they are applied. */
const FINGERPRINT = hash("sha256", DEFINITIONS);

/** The database that the identity processes of all gateways share. */
export class PostgresStore extends PostgresAccounts implements AccountStore {
  readonly isShared = true;
  readonly library = {
    dialect: new PostgresDialect({ pool: { connect: () => this.connect(), end: () => this.close() } as unknown as PostgresPool }),
    type: "postgres",
  } as const;

  async starting<Result>(start: (isNew: boolean) => Promise<Result>): Promise<Result> {
    for (;;) {
      const started = await this.#ifFree("start", async (schema) => {
        // Creating needs a privilege that is not needed if an administrator has created the schema.
        if ((await this.query("SELECT FROM pg_namespace WHERE nspname = ?", schema)).length === 0)
          await this.run(`CREATE SCHEMA ${pg.escapeIdentifier(schema)}`);
        await this.run(MARKER_DEFINITION);
        return start(!(await this.tables()).includes("user"));
      });
      if (started !== null) return started.result;
      await delay(WAIT_MS);
    }
  }

  /** Keeps no copy: the backups of the cluster's database include the accounts. */
  beforeMigration(): void {}

  async finish(): Promise<void> {
    const [marker] = await this.query<{ applied: string | null }>(
      "SELECT obj_description(?::regclass, 'pg_class') AS applied",
      MARKER_TABLE,
    );
    // Defining triggers locks tables that the other gateways are using.
    if (marker?.applied !== FINGERPRINT) await this.run(`${DEFINITIONS} COMMENT ON TABLE ${MARKER_TABLE} IS '${FINGERPRINT}'`);
  }

  async alone(name: string, task: () => Promise<void>): Promise<void> {
    await this.#ifFree(name, task);
  }

  /** Several processes may announce the same session. None of them returns before the announcement is complete. */
  async announceEnded(announce: (sessionIds: string[]) => Promise<void>): Promise<void> {
    const rows = await this.query<{ position: number; id: string }>("SELECT position, id FROM ended_session WHERE NOT is_announced");
    if (rows.length === 0) return;
    await announce(rows.map(({ id }) => id));
    const positions = `{${rows.map(({ position }) => position).join()}}`;
    await this.run("UPDATE ended_session SET is_announced = true WHERE position = ANY (?)", positions);
  }

  /** Leaves it to the server's vacuum. */
  rewrite(): void {}

  /** Runs a task while it holds a lock. Returns null if another process has the lock. */
  #ifFree<Result>(lock: string, task: (schema: string) => Promise<Result>): Promise<{ result: Result } | null> {
    return this.inTransaction(async (connection) => {
      const { rows } = await connection.query("SELECT pg_try_advisory_xact_lock(hashtextextended($1, 1)) AS held", [
        `${connection.schema} ${lock}`,
      ]);
      return rows[0].held ? { result: await task(connection.schema) } : null;
    });
  }
}
