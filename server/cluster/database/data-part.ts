import type { Query } from "./database.ts";

/** Both sides of a move. No gateway runs on either, except during an export from a snapshot. */
export interface MoveContext {
  /** Data folder of a gateway without `DATABASE_URL`. An import leaves its data as it is; for an export it is new. */
  readonly dataDir: string;
  /** The shared folder of the cluster. */
  readonly filesDir: string;
  readonly databaseUrl: string;
  /** Runs a statement in the transaction of the move. */
  readonly query: Query;
  /** IDs of all tenants. */
  readonly tenantIds: readonly string[];
  /** Whether an import replaces the data that the cluster has. */
  readonly replaces?: boolean;
  /** Prints a line for the operator. */
  readonly report: (line: string) => void;
}

/** Data that `diminuendo cluster import` moves into an empty cluster, and `export` back. */
export interface DataPart {
  import(context: MoveContext): Promise<void>;
  export(context: MoveContext): Promise<void>;
}
