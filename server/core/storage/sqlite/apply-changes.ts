import { StorageError, toStorageError } from "../../../../packages/event-log/storage-error.ts";
import type { Change, ChangeOutcome, SqlValue, Statement } from "../requests.ts";
import type { DatabaseName, DatabasePool, OpenDatabase } from "./database-pool.ts";

type Databases = Pick<DatabasePool, "get" | "recorded">;

/**
 * Makes changes, with one transaction for those of each database. A change that fails has no effect, and does not affect the others.
 *
 * @returns the outcome of each change, in their order
 */
export function applyChanges(pool: Databases, changes: readonly Change[]): ChangeOutcome[] {
  const outcomes = new Map<Change, ChangeOutcome>();
  for (const group of Map.groupBy(changes, ({ database }) => databaseKey(database)).values()) {
    const applied = applyGroup(pool, group);
    for (const [index, change] of group.entries()) outcomes.set(change, applied[index] as ChangeOutcome);
  }
  return changes.map((change) => outcomes.get(change) as ChangeOutcome);
}

function databaseKey(name: DatabaseName): string {
  if (name.kind === "platform") return name.kind;
  return name.kind === "session" ? `session ${name.sessionId}` : `${name.kind} ${name.tenantId}`;
}

/** Makes changes of one database. */
function applyGroup(pool: Databases, changes: readonly Change[]): ChangeOutcome[] {
  const [first] = changes;
  let database: OpenDatabase;
  try {
    database = pool.get((first as Change).database);
  } catch (error) {
    return changes.map(() => failedOutcome(error));
  }
  const outcomes = applyTogether(database, changes) ?? changes.map((change) => applyAlone(database, change));
  for (const { database: name, statements } of changes) {
    const hasEntry = statements.some(({ notification }) => notification?.type === "journal.entry_added");
    if (name.kind === "registry" && hasEntry) pool.recorded.add(name.tenantId);
  }
  return outcomes;
}

/** Makes changes in one transaction. Returns undefined if none of them has taken effect, as when the disk is full. */
function applyTogether(database: OpenDatabase, changes: readonly Change[]): ChangeOutcome[] | undefined {
  if (changes.length < 2) return undefined;
  try {
    return database.transaction(() =>
      changes.map((change) => {
        try {
          return database.savepoint(() => runStatements(database, change.statements));
        } catch (error) {
          // SQLite has rolled back the earlier changes, too, or may do so with the next one.
          if (!database.isInTransaction || toStorageError(error).failure === "full") throw error;
          return failedOutcome(error);
        }
      }),
    );
  } catch {
    return undefined;
  }
}

function applyAlone(database: OpenDatabase, change: Change): ChangeOutcome {
  try {
    return database.transaction(() => runStatements(database, change.statements));
  } catch (error) {
    return failedOutcome(error);
  }
}

function failedOutcome(error: unknown): ChangeOutcome {
  const { failure, message } = toStorageError(error);
  return { failure, message };
}

/** Runs statements within a transaction. Returns the number of changed rows of each. */
export function runStatements(database: OpenDatabase, statements: readonly Statement[]): number[] {
  return statements.map((statement) => runStatement(database, statement));
}

function runStatement(database: OpenDatabase, { sql, params, expectChanges }: Statement): number {
  const { changes } = database.statement(sql).run(...params);
  database.countRows(changes, totalTextLength(params));
  if (expectChanges !== undefined && changes !== expectChanges) {
    throw new StorageError("condition", `The statement changed ${changes} rows instead of ${expectChanges}: ${sql}`);
  }
  return changes;
}

/** Runs a statement within a transaction. Returns the rows that it returns, such as those of a query or of `RETURNING`. */
export function readStatement(database: OpenDatabase, statement: Statement): Record<string, SqlValue>[] {
  const prepared = database.statement(statement.sql);
  if (!prepared.reader) {
    runStatement(database, statement);
    return [];
  }
  const rows = prepared.all(...statement.params) as Record<string, SqlValue>[];
  if (!prepared.readonly) database.countRows(rows.length);
  return rows;
}

function totalTextLength(params: readonly SqlValue[]): number {
  let length = 0;
  for (const param of params) if (typeof param === "string") length += param.length;
  return length;
}
