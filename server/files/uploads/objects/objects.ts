import { existsSync } from "node:fs";
import { toStorageError } from "../../../../packages/event-log/storage-error.ts";
import type { BucketConfig } from "../../../core/config/objects.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { withTemporaryPath } from "../../../core/storage/data-folder/temporary-path.ts";
import type { ObjectStore, ReadOptions } from "../../../core/storage/file-store/object-store.ts";
import type { Queue } from "../../../core/util/queues.ts";
import { DiskStore } from "./disk-store.ts";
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

export interface ObjectsOptions extends Pick<ModuleContext, "gate" | "gateways" | "logger"> {
  readonly layout: Layout;
  /** Null if objects are kept on the disk. */
  readonly bucket: BucketConfig | null;
  /** The objects in that bucket, if the file store of a cluster has opened it. It checks that the bucket is the right one. */
  readonly opened?: ObjectStore | null;
  /** Whether a file of the tenant, which may be deleted, has this content. */
  readonly isUsed: (tenantId: string, hash: string) => Promise<boolean>;
}

/**
 * Content of files, on the disk or in a bucket. With a bucket, objects from before are read from the disk until the sweep has moved them.
 *
 * An object is removed only under its lock, and only if no file has it and no upload is about to record one. In a cluster, an
 * upload holds the locks until its files are recorded, because other gateways do not know of it.
 */
export class Objects {
  readonly #options: ObjectsOptions;
  readonly #disk: DiskStore;
  #bucket: Promise<ObjectStore> | undefined;
  /** Writes and removals, by tenant and hash. */
  readonly #locks: Queue;
  /** Uploads between storing their content and recording their files. */
  readonly #adding = new Set<{ readonly tenantId: string; readonly hashes: readonly string[]; readonly ended: Promise<void> }>();

  constructor(options: ObjectsOptions) {
    this.#options = options;
    this.#locks = options.gateways.queue("objects");
    this.#disk = new DiskStore(options.layout);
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
          const put = () => store.put(tenantId, hash, path);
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
      stored.length = 0;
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
    const target = await this.#store();
    for (const store of await this.#stores()) {
      for await (const { hash, storedAt } of store.list(tenantId)) {
        if (signal.aborted || !this.#options.gate.isActive(tenantId)) return;
        if (!used.has(hash) && storedAt < before) await this.#removeUnused(tenantId, hash);
        else if (used.has(hash) && store !== target) await this.#move(tenantId, hash, target);
      }
      await store.removeUnfinished(tenantId, before);
    }
  }

  /** Resolves when the uploads of a tenant that are storing their content have ended. */
  async settled(tenantId: string): Promise<void> {
    await Promise.all([...this.#adding].filter((adding) => adding.tenantId === tenantId).map(({ ended }) => ended));
  }

  /** Removes all objects of a tenant, and returns their number. */
  async removeAll(tenantId: string): Promise<number> {
    let removed = 0;
    for (const store of await this.#stores()) {
      for await (const { hash } of store.list(tenantId)) {
        await this.#locked(tenantId, hash, () => store.remove(tenantId, hash));
        removed++;
      }
      await store.removeUnfinished(tenantId, Number.POSITIVE_INFINITY);
      for await (const _left of store.list(tenantId)) throw notDeleted();
    }
    return removed;
  }

  /** @throws GatewayError OBJECTS_UNAVAILABLE */
  async check(): Promise<void> {
    await (await this.#store()).check();
  }

  async close(): Promise<void> {
    (await this.#bucket)?.close();
  }

  #removeUnused(tenantId: string, hash: string): Promise<void> {
    return this.#locked(tenantId, hash, async () => {
      // In this order: an upload that ends in between has recorded its file. One that begins later waits for the lock.
      const isAdded = [...this.#adding].some((adding) => adding.tenantId === tenantId && adding.hashes.includes(hash));
      if (isAdded || !this.#options.gate.isActive(tenantId) || (await this.#options.isUsed(tenantId, hash))) return;
      for (const store of await this.#stores()) await store.remove(tenantId, hash);
    });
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

  /** Returns the store for new objects. Loads the SDK of S3 only when it is needed. */
  async #store(): Promise<ObjectStore> {
    const { bucket, opened, logger } = this.#options;
    if (bucket === null) return this.#disk;
    if (opened) return opened;
    this.#bucket ??= import("./s3-store.ts").then(({ S3Store }) => new S3Store({ bucket, logger }));
    return this.#bucket;
  }

  /** Returns the stores in the order in which they are read. An object that is moved is in the bucket before it leaves the disk. */
  async #stores(): Promise<ObjectStore[]> {
    return [...new Set([this.#disk, await this.#store()])];
  }
}
