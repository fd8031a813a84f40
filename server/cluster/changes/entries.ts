import type { SchemaSteps } from "../../core/storage/database-pool.ts";
import type { Change, Statement } from "../../core/storage/requests.ts";
import { withLegacyText, withNotification } from "./legacy-statements.ts";

/** An entry of the table `changes`. A gateway ignores kinds that it does not know. */
export type Entry =
  /** A transaction. Its outcome is the number of changed rows of each statement. */
  | { kind: "change"; change: Change }
  /** A transaction whose outcome is the rows that each statement returns. */
  | { kind: "read"; change: Change }
  | { kind: "news"; topic: string; data: unknown }
  /** The migrations of a gateway's version. All gateways apply those that are new, so that all copies have the same tables. */
  | { kind: "schema"; steps: SchemaSteps }
  /** Removes the copies of a tenant. Later transactions of it fail. */
  | { kind: "drop"; tenantId: string }
  /** Rewrites the copy of the platform, so that its files hold nothing that was deleted before. */
  | { kind: "vacuum" };

/** A row of the table `changes`. */
export interface StoredChange {
  readonly number: number;
  readonly gateway: string | null;
  readonly body: string | null;
}

/** Returns the `body` of a row. */
export function bodyOf(entries: readonly Entry[]): string | null {
  return entries.length === 0 ? null : JSON.stringify(entries.map((entry) => mapStatements(entry, withLegacyText)));
}

export function entriesOf({ number, gateway, body }: StoredChange): PlacedEntry[] {
  const entries = JSON.parse(body ?? "[]") as Entry[];
  return entries.map((entry) => ({ number, gateway: gateway ?? "", entry: mapStatements(entry, withNotification) }));
}

function mapStatements(entry: Entry, map: (statement: Statement) => Statement): Entry {
  return entry.kind === "change" ? { ...entry, change: { ...entry.change, statements: entry.change.statements.map(map) } } : entry;
}

/** An entry with its place in the log. */
export interface PlacedEntry {
  readonly number: number;
  /** The gateway that has appended it. */
  readonly gateway: string;
  readonly entry: Entry;
}
