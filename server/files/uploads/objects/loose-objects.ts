import { join } from "node:path";
import { isHash } from "../../../core/storage/data-folder/content-hash.ts";
import type { StoredObject } from "../../../core/storage/file-store/object-store.ts";
import type { SmallFiles } from "../../../core/util/small-files.ts";

/**
 * Notes of objects that this installation has stored, and that may have no file: an upload may not be recorded, or a removal not completed.
 * The sweep removes only these. Any other object may belong to another installation, or to a newer registry than the present one.
 */
export class LooseObjects {
  readonly #files: SmallFiles;
  readonly #folder: string;

  constructor(files: SmallFiles, folder: string) {
    this.#files = files;
    this.#folder = folder;
  }

  async add(tenantId: string, hash: string): Promise<void> {
    // An existing note keeps its age.
    await this.#files.create(join(this.#folder, tenantId, hash), String(Date.now()));
  }

  remove(tenantId: string, hash: string): Promise<void> {
    return this.#files.remove(join(this.#folder, tenantId, hash));
  }

  removeTenant(tenantId: string): Promise<void> {
    return this.#files.remove(join(this.#folder, tenantId));
  }

  tenantIds(): Promise<string[]> {
    return this.#files.list(this.#folder);
  }

  async *list(tenantId: string): AsyncGenerator<StoredObject> {
    for (const hash of (await this.#files.list(join(this.#folder, tenantId))).filter((name) => isHash(name))) {
      const time = await this.#files.read(join(this.#folder, tenantId, hash));
      if (time !== null) yield { hash, storedAt: Number(time) };
    }
  }
}
