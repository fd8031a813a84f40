import { hash } from "node:crypto";
import { LRUCache } from "lru-cache";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { TransferredError } from "../../core/storage/fault.ts";
import type { SqlValue, Statement } from "../../core/storage/requests.ts";
import { PLATFORM_SCOPE } from "../database/tables/scopes.ts";
import { fromStoredRow, type StatementKind, type Translation, toLiteral, toPostgres } from "./dialect.ts";

/** A statement for the function `run_statements`. */
export interface StatementCall {
  /** Name of the prepared statement, which follows from its text. */
  readonly name: string;
  readonly kind: StatementKind;
  /** The parameters, each after a comma. */
  readonly literals: string;
  readonly expected: number | undefined;
}

/** The rows of a statement, or the number of changed rows if it returns none. */
export type StatementResult = Record<string, SqlValue>[] | number;

/** The response of `run_statements`. */
export type StoredOutcome = StatementResult[] | TransferredError;

interface NamedStatement extends Translation {
  readonly name: string;
}

/** More than the source has. */
const MAX_KNOWN = 4000;
const KNOWN = {
  tenant: new LRUCache<string, NamedStatement>({ max: MAX_KNOWN }),
  platform: new LRUCache<string, NamedStatement>({ max: MAX_KNOWN }),
};

/** Converts the statements of one round trip to calls, and collects their texts. */
export class StatementCalls {
  readonly #texts: Record<string, string> = {};

  /** The text of each name, as JSON. */
  get texts(): string {
    return JSON.stringify(this.#texts);
  }

  add(scope: string, statements: readonly Statement[]): StatementCall[] {
    return statements.map(({ sql, params, expectChanges }) => {
      const { name, kind, text } = named(sql, scope !== PLATFORM_SCOPE);
      this.#texts[name] = text;
      return { name, kind, literals: params.map((value) => `,${toLiteral(value)}`).join(""), expected: expectChanges };
    });
  }
}

/** Returns the results of statements as SQLite would, or their error. */
export function toSqliteResults(outcome: StoredOutcome, scope: string): StatementResult[] | StorageError {
  if (!Array.isArray(outcome)) return new StorageError(outcome.failure, outcome.message);
  return outcome.map((result) => (typeof result === "number" ? result : result.map((row) => fromStoredRow(row, scope))));
}

function named(sql: string, isOfTenant: boolean): NamedStatement {
  const known = isOfTenant ? KNOWN.tenant : KNOWN.platform;
  let statement = known.get(sql);
  if (statement === undefined) {
    const { kind, text: inner } = toPostgres(sql, isOfTenant);
    // A function learns the row count of `EXECUTE` only from returned rows. JSON keeps the type of a result when a table gets a column.
    const text =
      kind === "write" ? `${inner} RETURNING 1` : `WITH found_row AS (${inner}) SELECT count(*), json_agg(found_row)::text FROM found_row`;
    statement = { name: `s${hash("sha256", text).slice(0, 24)}`, kind, text };
    known.set(sql, statement);
  }
  return statement;
}
