using Protocol;

namespace Concordance;

/** An entry of the store. */
model Entry {
  `namespace`: Namespace;
  key: Key;

  /** Value of the entry: any JSON. */
  @jsonText
  value: unknown;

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

/** Kind of change of an entry. */
enum ChangeKind {
  /** The entry was created or replaced. */
  set,

  /** The entry was deleted. */
  delete,

  /** The entry expired. */
  expire,
}

/** A change of an entry. */
model Change {
  `namespace`: Namespace;
  key: Key;
  `op`: ChangeKind;

  /** New value. Null if the entry was deleted or has expired. */
  @jsonText
  value: unknown;

  /** Version of the key after the change. Deletion and expiry increase it, too. */
  version: Version;

  /** Revision of the change. */
  revision: Revision;

  /** Author of the change. `concordance` if the entry expired. */
  updatedBy: Actor;

  /** Time of the change, by the time of the store. */
  updatedAt: UnixMillis;
}

/** Namespace and key of an entry. */
model EntryAddress {
  `namespace`: Namespace;
  key: Key;
}

/** Lifetime of a new value. Give `expiresAt`, `ttlMs` or neither; by default, an entry does not expire. */
model Lifetime {
  /** Expiry time in Unix milliseconds. If it is in the past, the entry expires immediately. */
  expiresAt?: UnixMillis;

  /** Time to live in milliseconds, starting when the leader accepts the write. */
  ttlMs?: Duration;
}

/** Batch operation that creates or replaces an entry. */
@notTogether("expiresAt", "ttlMs")
@TypeSpec.JsonSchema.extension("not", #{ required: #["expiresAt", "ttlMs"] })
model SetOperation {
  `op`: "set";
  ...EntryAddress;

  /** Value of the entry: any JSON. */
  @maxJsonBytes(1048576)
  value: unknown;

  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  cas?: Version;

  ...Lifetime;
}

/** Batch operation that deletes an entry. Succeeds if the entry does not exist. */
model DeleteOperation {
  `op`: "delete";
  ...EntryAddress;

  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  cas?: Version;
}

/** Batch operation that changes nothing. If the entry does not have the given version, the whole batch fails. */
model CheckOperation {
  `op`: "check";
  ...EntryAddress;

  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  cas: Version;
}

/** Operation of a batch. */
union Operation {
  SetOperation,
  DeleteOperation,
  CheckOperation,
}

/** A batch of operations. They are executed in order and atomically: if one fails, none takes effect. */
model NewBatch {
  /** Operations in the order of their execution. */
  @minItems(1)
  @maxItems(256)
  @maxJsonBytes(4194304)
  operations: Operation[];

  /** Name recorded as the author of the changes. */
  actor?: Actor = "api";
}

/** Result of an operation of a batch. */
model OperationResult {
  /** Kind of the operation. */
  `op`: "set" | "delete" | "check";

  /** Version of the key after the operation. 0 if the key was never written. */
  version: Version;

  /** For `delete`: false if the entry did not exist. */
  deleted?: boolean;
}

/** Result of a batch. */
model BatchResult {
  /** Revision of the changes. If nothing was changed, the current revision of the store. */
  revision: Revision;

  /** Results of the operations, in the same order. */
  results: OperationResult[];
}

/** Result of deleting an entry. */
model DeleteResult {
  /** False if the entry did not exist. */
  deleted: boolean;

  /** Version of the key after the deletion. 0 if the key was never written. */
  version: Version;

  /** Revision of the deletion. If the entry did not exist, the current revision of the store. */
  revision: Revision;
}

/** A page of entries, sorted by key in the order of UTF-16 code units. */
model EntryPage {
  /** Entries of this page. */
  items: Entry[];

  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;

  /** Revision of the state that the page was read from. It contains no later changes. */
  revision: Revision;
}

/** A page of namespaces, sorted by their bytes. */
model NamespacePage {
  /** Full names of the namespaces of this page. */
  items: Namespace[];

  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;

  /** Revision of the state that the page was read from. It contains no later changes. */
  revision: Revision;
}

/** Result of reading several entries. */
model EntryList {
  /** Entries in the order of the requested keys. Null for each entry that does not exist. */
  items: (Entry | null)[];

  /** Revision of the state that all entries were read from. */
  revision: Revision;
}

/** A page of changes. */
model ChangePage {
  /** Changes, in the order in which they were made. */
  changes: Change[];

  /** Revision up to which the page is complete. Pass it as `since` to get the next changes. */
  revision: Revision;

  /** Cluster that the revision belongs to. Pass it with `since`. */
  clusterId: ClusterId;
}
