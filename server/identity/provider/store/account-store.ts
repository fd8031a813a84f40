import type { Dialect } from "kysely";

/** A statement in SQL that SQLite and PostgreSQL both understand, with `?` for each parameter. */
export interface Statement {
  readonly sql: string;
  readonly params: readonly (string | number | null)[];
  /** Whether the statements behind it run only if it has changed a row. */
  readonly isCondition?: boolean;
}

/** Returns a statement. */
export function statement(sql: string, ...params: Statement["params"]): Statement {
  return { sql, params };
}

/** Access to the tables of accounts. */
export interface Accounts {
  /** Runs a statement that returns rows. Truth values are 0 and 1, and times of the library ISO 8601, in both databases. */
  query<Row>(sql: string, ...params: Statement["params"]): Promise<Row[]>;
  /** Runs a statement. Returns the number of changed rows. */
  run(sql: string, ...params: Statement["params"]): Promise<number>;
  /**
   * Runs statements in one transaction. Returns false if a condition has ended it early.
   *
   * @param lock transactions with the same one run one after the other
   */
  transact(statements: readonly Statement[], lock?: string): Promise<boolean>;
  /** Returns the names of all tables. */
  tables(): Promise<string[]>;
  close(): Promise<void>;
}

/** The database of the identity process: its own file, or the database of a cluster, which the processes of all gateways share. */
export interface AccountStore extends Accounts {
  readonly isShared: boolean;
  /** Connection for the library. */
  readonly library: { readonly dialect: Dialect; readonly type: "sqlite" | "postgres" };
  /** Runs the start of the process, while no other one starts. `isNew` is true if the library has no tables yet. */
  starting<Result>(start: (isNew: boolean) => Promise<Result>): Promise<Result>;
  /** Prepares for a start of the library. @param migration SQL statements by which it changes its tables; `;` if there are none */
  beforeMigration(version: string, migration: string): void;
  /** Completes the tables, once the library has created its own. */
  finish(): Promise<void>;
  /** Runs a task, unless another process runs one with the same name. */
  alone(name: string, task: () => Promise<void>): Promise<void>;
  /** Passes on the sessions whose end no gateway knows of yet, if there are any. They are passed on again if `announce` rejects. */
  announceEnded(announce: (sessionIds: string[]) => Promise<void>): Promise<void>;
  /** Rewrites the files, so that they hold nothing that was deleted, if the database allows that. */
  rewrite(): void;
}
