// Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.

import type {
  Actor,
  ChangeKind,
  ClusterId,
  Cursor,
  Key,
  Namespace,
  Revision,
  UnixMillis,
  Version,
} from "./types.ts";

/** A change of an entry. */
export interface StoredChange {
  namespace: Namespace;
  key: Key;
  op: ChangeKind;
  /** New value. Null if the entry was deleted or has expired. As JSON text, which is copied to the output; null means null. */
  value: string | null;
  /** Version of the key after the change. Deletion and expiry increase it, too. */
  version: Version;
  /** Revision of the change. */
  revision: Revision;
  /** Author of the change. `concordance` if the entry expired. */
  updatedBy: Actor;
  /** Time of the change, by the time of the store. */
  updatedAt: UnixMillis;
}

/** A page of changes. */
export interface StoredChangePage {
  /** Changes, in the order in which they were made. */
  changes: readonly StoredChange[];
  /** Revision up to which the page is complete. Pass it as `since` to get the next changes. */
  revision: Revision;
  /** Cluster that the revision belongs to. Pass it with `since`. */
  clusterId: ClusterId;
}

/** An entry of the store. */
export interface StoredEntry {
  namespace: Namespace;
  key: Key;
  /** Value of the entry: any JSON. As JSON text, which is copied to the output; null means null. */
  value: string | null;
  version: Version;
  /** Revision of the last change. */
  revision: Revision;
  /** Author of the last change. */
  updatedBy: Actor;
  /** Time of the last change, by the time of the store. */
  updatedAt: UnixMillis;
  /** Expiry time in Unix milliseconds. Null if the entry does not expire. */
  expiresAt: UnixMillis | null;
}

/** Result of reading several entries. */
export interface StoredEntryList {
  /** Entries in the order of the requested keys. Null for each entry that does not exist. */
  items: readonly (StoredEntry | null)[];
  /** Revision of the state that all entries were read from. */
  revision: Revision;
}

/** A page of entries, sorted by key in the order of UTF-16 code units. */
export interface StoredEntryPage {
  /** Entries of this page. */
  items: readonly StoredEntry[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
  /** Revision of the state that the page was read from. It contains no later changes. */
  revision: Revision;
}

/** Reports a change in a subscribed namespace. */
export interface StoredWatchChange {
  /** Namespace of the subscription that the change is sent for. */
  subscription: Namespace;
  namespace: Namespace;
  key: Key;
  op: ChangeKind;
  /** New value. Null if the entry was deleted or has expired. As JSON text, which is copied to the output; null means null. */
  value: string | null;
  /** Version of the key after the change. Deletion and expiry increase it, too. */
  version: Version;
  /** Revision of the change. */
  revision: Revision;
  /** Author of the change. `concordance` if the entry expired. */
  updatedBy: Actor;
  /** Time of the change, by the time of the store. */
  updatedAt: UnixMillis;
}
