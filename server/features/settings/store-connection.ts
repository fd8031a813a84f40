import type { Change, ConcordanceClient, Revision, Watch } from "#concordance-client";
import type { Actor } from "../../core/storage/journal-entry.ts";

/** Watch of a namespace and those below it. */
export type StoreWatch = Pick<Watch, "revision" | "opened" | "ended" | "close">;

/** Entries of a configuration store. Calls reject with the errors of `ConcordanceClient`. */
export interface StoreClient extends Pick<ConcordanceClient, "mget" | "list" | "set" | "delete" | "batch"> {
  /** Delivers each later change once and in order; with `since`, each one after that revision. */
  watch(namespace: string, options: { readonly since?: Revision; readonly onChange: (change: Change) => void }): StoreWatch;
}

/** A change, with its actor if the store keeps that, in its column `origin`. */
export type StoredChange = Change & { readonly origin?: Actor | null };

/** All changes of a namespace and the namespaces below it, up to a revision. */
export interface Changes {
  readonly changes: readonly StoredChange[];
  readonly revision: number;
}

/** Recent changes of a configuration store. */
export interface StoreHistory {
  readonly isClosed: boolean;
  /**
   * Reads the next page after a revision that the store has passed.
   *
   * @throws CompactedError; ConnectionError if there is no response within `configTimeout`, or the connection is closed
   */
  read(namespace: string, since: number): Promise<Changes>;
}

/** Connection to a configuration store: Concordance, or the database of a cluster. */
export interface StoreConnection {
  readonly client: StoreClient;
  readonly history: StoreHistory;
  /** Returns the ID of the store and its latest revision. */
  position(): Promise<{ clusterId: string; revision: number }>;
  /** Lists the namespaces with entries among one and those below it, no older than this call. */
  namespaces(root: string): Promise<readonly string[]>;
  /** Deletes the entries of a tenant's namespace and of those below it. */
  deleteTree(root: string): Promise<void>;
  close(): void;
}

/** State of a connection after it has changed. */
export interface ConnectionState {
  readonly isReachable: boolean;
  /** Whether a connection was lost, so that watches may lag. */
  readonly hasLost: boolean;
  /** Reason for the log; null if there is none. */
  readonly problem: string | null;
}

/** Creates a connection, which calls a function whenever its state changes. */
export type ConnectStore = (onState: (state: ConnectionState) => void) => StoreConnection;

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
