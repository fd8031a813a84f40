import { existsSync } from "node:fs";
import { toStorageError } from "../../../../packages/event-log/storage-error.ts";
import type { BucketConfig } from "../../../core/config/objects.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { withTemporaryPath } from "../../../core/storage/data-folder/temporary-path.ts";
import type { FileStore } from "../../../core/storage/file-store/file-store.ts";
import type { ObjectStore, ReadOptions } from "../../../core/storage/file-store/object-store.ts";
import type { Queue } from "../../../core/util/queues.ts";
import { BucketOwner, folderUser, OWNER_MARKS } from "./bucket-owner.ts";
import { DiskStore } from "./disk-store.ts";
import { LooseObjects } from "./loose-objects.ts";
import { notDeleted } from "./not-deleted.ts";

/** Content in a local file. */
export interface LocalContent {
  readonly hash: string;
  readonly path: string;
}

/** The store is reachable, but lacks an object. Another attempt would fail, too. */
export class MissingObjectError extends GatewayError {
  constructor() {
    super("OBJECTS_UNAVAILABLE", "The content of the file is missing in the store. Contact the operator of the gateway.");
  }
}

/** Whether an error, also one of another gateway, reports missing or damaged content. An outage suggests a delay instead. */
export function isLostContent(error: unknown): error is GatewayError {
  return error instanceof GatewayError && error.code === "OBJECTS_UNAVAILABLE" && error.data.retryAfterMs === undefined;
}

export interface ObjectsOptions extends Pick<ModuleContext, "gate" | "gateways" | "logger" | "now"> {
  readonly layout: Layout;
  /** Null if objects are kept on the disk. */
  readonly bucket: BucketConfig | null;
  /** The file store of a cluster may have opened that bucket. It checks that the bucket is the right one. */
  readonly files: Pick<FileStore, "objectsIn" | "isOwner" | "keys">;
  /** Whether a file of the tenant, which may be deleted, has this content. */
  readonly isUsed: (tenantId: string, hash: string) => Promise<boolean>;
}

/** The objects in a bucket. */
interface Bucket {
  readonly store: ObjectStore;
  readonly owner: Pick<BucketOwner, "isOwner">;
}

/**
 * Content of files, on the disk or in a bucket. With a bucket, objects from before are read from the disk until the sweep has moved them.
 *
 * An object is removed only under its lock, and only if no file has it and no upload is about to record one. In a cluster, an
 * upload holds the locks until its files are recorded, because other gateways do not know of it.
 *
 * Only the owner of a bucket removes objects there. Another data folder keeps its content on the disk, where the owner cannot remove it.
 */
export class Objects {
  readonly #options: ObjectsOptions;
  readonly #disk: DiskStore;
  readonly #ofCluster: Bucket | null;
  readonly #loose: LooseObjects;
  #opening: Promise<Bucket> | undefined;
  /** Writes and removals, by tenant and hash. */
  readonly #locks: Queue;
  /** Uploads between storing their content and recording their files. */
  readonly #adding = new Set<{ readonly tenantId: string; readonly hashes: readonly string[]; readonly ended: Promise<void> }>();

  constructor(options: ObjectsOptions) {
    this.#options = options;
    this.#locks = options.gateways.queue("objects");
    this.#disk = new DiskStore(options.layout);
    const store = options.files.objectsIn("objects");
    this.#ofCluster = store && { store, owner: options.files };
    this.#loose = new LooseObjects(options.files.keys, options.layout.looseObjects);
  }

  /** Stores contents, and then records their files. Removes the contents again if the files are not recorded. */
  async add<T>(tenantId: string, contents: readonly LocalContent[], record: () => Promise<T>): Promise<T> {
    const { gate, gateways } = this.#options;
    gate.check(tenantId);
    const { promise: ended, resolve } = Promise.withResolvers<void>();
    const adding = { tenantId, hashes: contents.map(({ hash }) => hash), ended };
    const stored: string[] = [];
    this.#adding.add(adding);
    try {
      const store = await this.#store();
      const putAndRecord = async () => {
        for (const { hash, path } of contents) {
          const put = async () => {
            await this.note(tenantId, hash);
            await store.put(tenantId, hash, path);
          };
          await (gateways.isCluster ? put() : this.#locked(tenantId, hash, put));
          stored.push(hash);
        }
        gate.check(tenantId);
        return record();
      };
      // All gateways take locks in the same order, so that none waits for one that waits for it.
      const result = await (gateways.isCluster
        ? this.#allLocked(tenantId, [...new Set(adding.hashes)].sort(), putAndRecord)
        : putAndRecord());
      for (const hash of stored.splice(0)) await this.#forgetUsed(tenantId, hash).catch(() => undefined);
      return result;
    } catch (error) {
      throw error instanceof GatewayError ? error : toStorageError(error);
    } finally {
      this.#adding.delete(adding);
      resolve();
      for (const hash of stored) await this.release(tenantId, hash);
    }
  }

  /** Opens an object. @throws GatewayError OBJECTS_UNAVAILABLE */
  async open(tenantId: string, hash: string, options?: ReadOptions): Promise<AsyncIterable<Uint8Array>> {
    for (const store of await this.#stores()) {
      const content = await store.open(tenantId, hash, options);
      if (content !== null) return content;
    }
    throw this.#missing(tenantId, hash);
  }

  /** Calls a function with the path of a temporary file that has the content of an object. The function must not change the file. */
  withLocalFile<T>(tenantId: string, hash: string, use: (path: string) => Promise<T>): Promise<T> {
    return withTemporaryPath(this.#options.layout, async (path) => {
      for (const store of await this.#stores()) if (await store.copyTo(tenantId, hash, path)) return use(path);
      throw this.#missing(tenantId, hash);
    });
  }

  /** Lets the sweep remove an object if it has no file. Call it before a file is removed, because a kill may prevent `release`. */
  async note(tenantId: string, hash: string): Promise<void> {
    // Files can be removed on a full disk, too.
    await this.#loose.add(tenantId, hash).catch((error: unknown) => {
      this.#options.logger.warn({ tenantId, error }, "noting an object failed");
    });
  }

  /** Removes an object unless it is used. Logs a failure: the next sweep tries again. */
  async release(tenantId: string, hash: string): Promise<void> {
    await this.#removeUnused(tenantId, hash).catch((error: unknown) =>
      this.#options.logger.warn({ tenantId, error }, "removing an object failed"),
    );
  }

  /**
   * Removes unused objects and unfinished writes, and moves objects from the disk to the bucket.
   *
   * @param used hashes that were in use a moment ago
   * @param before younger objects stay, in Unix milliseconds
   */
  async sweep(tenantId: string, used: ReadonlySet<string>, before: number, signal: AbortSignal): Promise<void> {
    const isStopped = () => signal.aborted || !this.#options.gate.isActive(tenantId);
    const target = await this.#store();
    for await (const { hash, storedAt } of this.#loose.list(tenantId)) {
      if (isStopped()) return;
      if (storedAt < before) await (used.has(hash) ? this.#forgetUsed(tenantId, hash) : this.#removeUnused(tenantId, hash));
    }
    for (const store of new Set([this.#disk, target])) await store.removeUnfinished(tenantId, before);
    if (target === this.#disk) return;
    for await (const { hash } of this.#disk.list(tenantId)) {
      if (isStopped()) return;
      if (used.has(hash)) await this.#move(tenantId, hash, target);
    }
  }

  /** Removes the objects of tenants that were purged while the bucket had another owner. */
  async sweepPurged(): Promise<void> {
    // Also renews the ownership if no tenant is active.
    if (!(await (await this.#bucket())?.owner.isOwner())) return;
    for (const tenantId of await this.#loose.tenantIds()) {
      if (this.#options.gate.closedState(tenantId) === "purged") await this.removeAll(tenantId);
    }
  }

  /** Resolves when the uploads of a tenant that are storing their content have ended. */
  async settled(tenantId: string): Promise<void> {
    await Promise.all([...this.#adding].filter((adding) => adding.tenantId === tenantId).map(({ ended }) => ended));
  }

  /** Removes all objects of a tenant, and returns their number. Those in the bucket of another owner are left to a later sweep. */
  async removeAll(tenantId: string): Promise<number> {
    const bucket = await this.#bucket();
    const isOwner = bucket === null || (await bucket.owner.isOwner());
    let removed = 0;
    for (const store of isOwner ? await this.#stores() : [this.#disk]) {
      for await (const { hash } of store.list(tenantId)) {
        await this.#locked(tenantId, hash, () => store.remove(tenantId, hash));
        removed++;
      }
      await store.removeUnfinished(tenantId, Number.POSITIVE_INFINITY);
      for await (const _left of store.list(tenantId)) throw notDeleted();
    }
    await this.#loose.removeTenant(tenantId);
    if (!isOwner) for await (const { hash } of bucket.store.list(tenantId)) await this.#loose.add(tenantId, hash);
    return removed;
  }

  /** @throws GatewayError OBJECTS_UNAVAILABLE */
  async check(): Promise<void> {
    await (await this.#bucket())?.store.check();
  }

  async close(): Promise<void> {
    (await this.#opening)?.store.close();
  }

  #removeUnused(tenantId: string, hash: string): Promise<void> {
    return this.#locked(tenantId, hash, async () => {
      // In this order: an upload that ends in between has recorded its file. One that begins later waits for the lock.
      const isAdded = [...this.#adding].some((adding) => adding.tenantId === tenantId && adding.hashes.includes(hash));
      if (isAdded || !this.#options.gate.isActive(tenantId) || (await this.#options.isUsed(tenantId, hash))) return;
      await this.note(tenantId, hash);
      await this.#disk.remove(tenantId, hash);
      const bucket = await this.#bucket();
      if (bucket !== null && !(await bucket.owner.isOwner())) return;
      await bucket?.store.remove(tenantId, hash);
      await this.#loose.remove(tenantId, hash);
    });
  }

  async #forgetUsed(tenantId: string, hash: string): Promise<void> {
    // The file may have been removed meanwhile. If it is removed later, `#removeUnused` writes the note again.
    await this.#locked(tenantId, hash, async () => (await this.#options.isUsed(tenantId, hash)) && this.#loose.remove(tenantId, hash));
  }

  #move(tenantId: string, hash: string, target: ObjectStore): Promise<void> {
    return this.#locked(tenantId, hash, async () => {
      const path = this.#options.layout.object(tenantId, hash);
      // The file may have been removed since the sweep began, or moved by another gateway.
      if (!existsSync(path) || !(await this.#options.isUsed(tenantId, hash))) return;
      await target.put(tenantId, hash, path);
      await this.#disk.remove(tenantId, hash);
    });
  }

  #locked<T>(tenantId: string, hash: string, task: () => Promise<T>): Promise<T> {
    return this.#locks.run(`${tenantId}/${hash}`, task);
  }

  #allLocked<T>(tenantId: string, [first, ...rest]: readonly string[], task: () => Promise<T>): Promise<T> {
    return first === undefined ? task() : this.#locked(tenantId, first, () => this.#allLocked(tenantId, rest, task));
  }

  #missing(tenantId: string, hash: string): GatewayError {
    this.#options.logger.warn({ tenantId, hash }, "object is missing");
    return new MissingObjectError();
  }

  /** Returns the store for new objects. */
  async #store(): Promise<ObjectStore> {
    const bucket = await this.#bucket();
    return bucket !== null && (bucket === this.#ofCluster || (await bucket.owner.isOwner())) ? bucket.store : this.#disk;
  }

  /** Returns the bucket; null if there is none. Loads the SDK of S3 only when it is needed. */
  async #bucket(): Promise<Bucket | null> {
    const { bucket, layout, logger, now } = this.#options;
    if (bucket === null || this.#ofCluster !== null) return this.#ofCluster;
    this.#opening ??= import("./s3-store.ts").then(({ S3Store }) => {
      const store = new S3Store({ bucket, logger });
      const identify = () => folderUser(layout, now(), () => store.isEmpty());
      const owner = new BucketOwner({ marks: store.in(OWNER_MARKS), identify, logger, now });
      return { store, owner };
    });
    return this.#opening;
  }

  /** Returns the stores in the order in which they are read. An object that is moved is in the bucket before it leaves the disk. */
  async #stores(): Promise<ObjectStore[]> {
    const bucket = await this.#bucket();
    return bucket === null ? [this.#disk] : [this.#disk, bucket.store];
  }
}
