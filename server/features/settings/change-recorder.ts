import type { Actor } from "../../core/storage/journal-entry.ts";
import type { Changes, StoredChange } from "./store-connection.ts";

/** Changes of a tenant's configuration. */
export interface ChangeSource {
  readonly tenantId: string;
  /** Namespace that contains all entries of the tenant. */
  readonly namespace: string;
  /** Returns the ID of the store and its latest revision. */
  position(): Promise<{ clusterId: string; revision: number }>;
  /** Returns the next changes after a revision that is not the latest one. @throws CompactedError if some of them were removed */
  read(since: number): Promise<Changes>;
  /** Returns who made a change, and from where; null if only the store knows something about it. */
  actorOf(change: StoredChange): Promise<Actor | null>;
}

/** Records changes of the configuration, for example in the journal of the tenant. */
export interface ChangeRecorder {
  /** Records in the background all changes that were not recorded yet. Never throws. */
  record(source: ChangeSource): void;
}
