import type { SchemaSteps } from "../../core/storage/database-pool.ts";
import type { Change } from "../../core/storage/requests.ts";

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
  | { kind: "drop"; tenantId: string };

/** A row of the table `changes`. */
export interface StoredChange {
  readonly number: number;
  readonly gateway: string | null;
  readonly body: string | null;
}

export function entriesOf({ number, gateway, body }: StoredChange): PlacedEntry[] {
  return (JSON.parse(body ?? "[]") as Entry[]).map((entry) => ({ number, gateway: gateway ?? "", entry }));
}

/** An entry with its place in the log. */
export interface PlacedEntry {
  readonly number: number;
  /** The gateway that has appended it. */
  readonly gateway: string;
  readonly entry: Entry;
}
