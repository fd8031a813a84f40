import { randomUUID } from "node:crypto";
import { constants } from "node:fs";
import { copyFile, link, mkdir, open, rename, rm, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { addAbortSignal } from "node:stream";
import { isHash } from "../../../core/storage/data-folder/content-hash.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { ObjectStore, ReadOptions, StoredObject } from "../../../core/storage/file-store/object-store.ts";
import { namesIn, nullIfAbsent, syncPath, syncUpTo } from "../../../core/util/files.ts";

/** Size of the pieces in which objects are read, in bytes. */
const PIECE_BYTES = 256 * 1024;

/** Objects in the folder of their tenant. */
export class DiskStore implements ObjectStore {
  readonly #layout: Pick<Layout, "object" | "objects">;

  constructor(layout: Pick<Layout, "object" | "objects">) {
    this.#layout = layout;
  }

  async put(tenantId: string, hash: string, path: string): Promise<void> {
    const target = this.#layout.object(tenantId, hash);
    const temporary = `${target}.${randomUUID()}.tmp`;
    await mkdir(dirname(target), { recursive: true });
    try {
      await linkOrCopy(path, temporary);
      await syncPath(temporary);
      await rename(temporary, target);
      await syncUpTo(dirname(target), dirname(this.#layout.objects(tenantId)));
    } finally {
      await rm(temporary, { force: true });
    }
  }

  async open(tenantId: string, hash: string, { range, signal }: ReadOptions = {}): Promise<AsyncIterable<Uint8Array> | null> {
    const file = await open(this.#layout.object(tenantId, hash)).catch(nullIfAbsent);
    if (file === null) return null;
    const stream = file.createReadStream({ highWaterMark: PIECE_BYTES, ...(range && { start: range.first, end: range.last }) });
    // A reader receives the error from its iterator. Without a reader, an abort must not end the process.
    stream.on("error", () => undefined);
    return signal === undefined ? stream : addAbortSignal(signal, stream);
  }

  async copyTo(tenantId: string, hash: string, path: string): Promise<boolean> {
    return (await linkOrCopy(this.#layout.object(tenantId, hash), path).catch(nullIfAbsent)) !== null;
  }

  remove(tenantId: string, hash: string): Promise<void> {
    return rm(this.#layout.object(tenantId, hash), { force: true });
  }

  async *list(tenantId: string): AsyncGenerator<StoredObject> {
    for await (const { name, storedAt } of this.#files(tenantId)) if (isHash(name)) yield { hash: name, storedAt };
  }

  async removeUnfinished(tenantId: string, before: number): Promise<void> {
    for await (const { name, path, storedAt } of this.#files(tenantId)) {
      if (name.endsWith(".tmp") && storedAt < before) await rm(path, { force: true });
    }
  }

  /** The check of the storage covers the data folder. */
  async check(): Promise<void> {}

  close(): void {}

  async *#files(tenantId: string): AsyncGenerator<{ name: string; path: string; storedAt: number }> {
    const root = this.#layout.objects(tenantId);
    for (const folder of await namesIn(root)) {
      if (!/^[0-9a-f]{2}$/.test(folder)) continue;
      for (const name of await namesIn(join(root, folder))) {
        const path = join(root, folder, name);
        const stats = await stat(path).catch(nullIfAbsent);
        if (stats !== null) yield { name, path, storedAt: stats.ctimeMs };
      }
    }
  }
}

/** Gives a file a second name. Copies it where the file system cannot do that. */
async function linkOrCopy(source: string, target: string): Promise<void> {
  await link(source, target).catch(() => copyFile(source, target, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE));
}
