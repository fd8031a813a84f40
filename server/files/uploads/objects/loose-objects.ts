import { appendFile, mkdir, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { isHash } from "../../../core/storage/data-folder/content-hash.ts";
import type { StoredObject } from "../../../core/storage/file-store/object-store.ts";
import { namesIn, nullIfAbsent } from "../../../core/util/files.ts";

/**
 * Notes of objects that a data folder has stored, and that may have no file: an upload may not be recorded, or a removal not completed. The
 * sweep removes only these. Any other object may belong to another folder, or to a newer registry than the present one.
 */
export class LooseObjects {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  async add(tenantId: string, hash: string): Promise<void> {
    await mkdir(join(this.#folder, tenantId), { recursive: true });
    // An existing note keeps its age.
    await appendFile(join(this.#folder, tenantId, hash), "");
  }

  remove(tenantId: string, hash: string): Promise<void> {
    return rm(join(this.#folder, tenantId, hash), { force: true });
  }

  removeTenant(tenantId: string): Promise<void> {
    return rm(join(this.#folder, tenantId), { recursive: true, force: true });
  }

  tenantIds(): Promise<string[]> {
    return namesIn(this.#folder);
  }

  async *list(tenantId: string): AsyncGenerator<StoredObject> {
    for (const hash of (await namesIn(join(this.#folder, tenantId))).filter((name) => isHash(name))) {
      const stats = await stat(join(this.#folder, tenantId, hash)).catch(nullIfAbsent);
      if (stats !== null) yield { hash, storedAt: stats.mtimeMs };
    }
  }
}
