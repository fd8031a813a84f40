/** Positions of the first and last byte of a part. */
export interface ByteRange {
  readonly first: number;
  readonly last: number;
}

/** Content in a store. */
export interface StoredObject {
  readonly hash: string;
  /** Time at which it was last stored, in Unix milliseconds. */
  readonly storedAt: number;
}

/** Options of a read. */
export interface ReadOptions {
  /** The whole object by default. */
  readonly range?: ByteRange | undefined;
  /** Releases the object, also if it is never read. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Content of the files of tenants, by its SHA-256 hash. An object exists completely or not at all.
 *
 * Methods throw GatewayError OBJECTS_UNAVAILABLE if the store cannot be reached.
 */
export interface ObjectStore {
  /** Stores the content of a local file, which must not change afterwards. Replaces an existing object, as it may be damaged. */
  put(tenantId: string, hash: string, path: string): Promise<void>;
  /** Opens an object; null if it does not exist. */
  open(tenantId: string, hash: string, options?: ReadOptions): Promise<AsyncIterable<Uint8Array> | null>;
  /** Makes an object available as a new local file, which must not be changed. Returns false if the object does not exist. */
  copyTo(tenantId: string, hash: string, path: string): Promise<boolean>;
  /** Removes an object if it exists. */
  remove(tenantId: string, hash: string): Promise<void>;
  list(tenantId: string): AsyncIterable<StoredObject>;
  /** Removes the remains of writes that began before a time and were never completed. */
  removeUnfinished(tenantId: string, before: number): Promise<void>;
  /** Checks that the store can be reached. */
  check(): Promise<void>;
  close(): void;
}

/** Removes the unused objects and the unfinished writes of a tenant. @param before younger ones stay, in Unix milliseconds */
export async function sweepObjects(store: ObjectStore, tenantId: string, used: ReadonlySet<string>, before: number): Promise<void> {
  for await (const { hash, storedAt } of store.list(tenantId)) {
    if (!used.has(hash) && storedAt < before) await store.remove(tenantId, hash);
  }
  await store.removeUnfinished(tenantId, before);
}
