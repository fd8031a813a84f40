import type { LazyThread } from "../../../core/storage/lazy-thread.ts";
import type { IndexCalls, QueryCalls } from "./calls.ts";

/** Size from which a tenant gets an index before its first search. A smaller one is indexed while that search waits. */
export const LARGE = { entries: 2000, sessions: 500 };

/** The state of a tenant and its index. */
export interface IndexState {
  readonly exists: boolean;
  /** Whether a tenant without an index has reached `LARGE`. */
  readonly isLarge: boolean;
  /** The last entry of the journal. */
  readonly newest: number;
  /** Whether the index has all entries. Null if only a step can show it, because a file may have been replaced. */
  readonly isCurrent: boolean | null;
}

/** The indexes of all tenants, as the main thread uses them. One thread writes them and another reads them; both start on demand. */
export interface Indexes {
  readonly writer: LazyThread<IndexCalls>;
  readonly reader: LazyThread<QueryCalls>;
  state(tenantId: string): Promise<IndexState>;
  /** Applies the events of the sessions with the latest turns after an entry. A step would find them behind, and read each one twice. */
  applyTurns?(tenantId: string, afterSequence: number): Promise<void>;
  /** Records that an index is complete up to an entry, for `wasInterrupted`. */
  markSettled?(tenantId: string, sequence: number): Promise<void>;
  /** Whether an earlier process has left work. It is called for each tenant that starts. */
  wasInterrupted?(tenantId: string): Promise<boolean>;
  /** Calls a function for each index with work that no gateway is doing, and waits for it. */
  onAbandoned?(update: (tenantId: string) => Promise<void>): void;
}
