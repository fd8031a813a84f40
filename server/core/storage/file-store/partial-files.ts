import { constants } from "node:fs";
import { mkdir, open, rm, stat, truncate } from "node:fs/promises";
import { dirname, join } from "node:path";
import { namesIn, nullIfAbsent, syncPath, syncUpTo, writeAt } from "../../util/files.ts";
import type { Layout } from "../data-folder/layout.ts";
import type { UploadBytes, UploadKey } from "./upload-bytes.ts";

/** Unfinished uploads in files. A complete file never changes: it may be an object already, by a second name. */
export class PartialFiles implements UploadBytes {
  readonly #layout: Layout;

  constructor(layout: Layout) {
    this.#layout = layout;
  }

  async lengthOf(upload: UploadKey): Promise<number> {
    const path = this.#pathOf(upload);
    if (this.#layout.hasLocalFiles) return (await stat(path).catch(nullIfAbsent))?.size ?? 0;
    // Network file systems answer from their cache, unless the file is opened.
    const file = await open(path).catch(nullIfAbsent);
    return file === null ? 0 : (await file.stat().finally(() => file.close())).size;
  }

  async append(upload: UploadKey, bytes: AsyncIterable<Uint8Array>): Promise<void> {
    const path = this.#pathOf(upload);
    await mkdir(dirname(path), { recursive: true });
    // Each byte is written to its own position, so that a gateway that wakes after a takeover adds nothing twice.
    const file = await open(path, constants.O_WRONLY | constants.O_CREAT);
    try {
      let { size } = await file.stat();
      for await (const piece of bytes) {
        await writeAt(file, piece, size);
        size += piece.length;
      }
    } finally {
      // The client continues at the length of the file.
      await file.datasync().finally(() => file.close());
    }
    await syncUpTo(dirname(path), dirname(dirname(path)));
  }

  async truncate(upload: UploadKey, length: number): Promise<void> {
    await truncate(this.#pathOf(upload), length);
    await syncPath(this.#pathOf(upload));
  }

  withFile(upload: UploadKey, use: (path: string) => Promise<void>): Promise<void> {
    return use(this.#pathOf(upload));
  }

  remove(upload: UploadKey): Promise<void> {
    return rm(this.#pathOf(upload), { force: true });
  }

  sweep(tenantId: string): Promise<string[]> {
    return namesIn(this.#layout.uploads(tenantId));
  }

  #pathOf({ tenantId, id }: UploadKey): string {
    return join(this.#layout.uploads(tenantId), id);
  }
}
