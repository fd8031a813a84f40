import { constants } from "node:fs";
import { mkdir, open, rm, stat } from "node:fs/promises";
import { dirname } from "node:path";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { BoundedMap } from "../../core/util/bounded-map.ts";
import { nullIfAbsent } from "../../core/util/missing-files.ts";
import { syncUpTo } from "../../core/util/sync-files.ts";
import { ContentSummary } from "./content-summary.ts";

/** Maximum number of uploads whose summary is kept between requests. Others are read again when they are complete. */
const KEPT_SUMMARIES = 1000;

/**
 * Files with the bytes of unfinished uploads. Bytes are only appended, and a complete file never changes: it may be an object already, by a
 * second name. Callers use each file one after the other.
 */
export class PartialFiles {
  /** By path. */
  readonly #summaries = new BoundedMap<string, ContentSummary>(KEPT_SUMMARIES);
  readonly #isShared: boolean;

  /** @param isShared whether other machines write to the files, too */
  constructor({ isShared }: { readonly isShared: boolean }) {
    this.#isShared = isShared;
  }

  /** Returns the number of bytes in a file. */
  async lengthOf(path: string): Promise<number> {
    if (!this.#isShared) return (await stat(path).catch(nullIfAbsent))?.size ?? 0;
    // Network file systems answer from their cache, unless the file is opened.
    const file = await open(path).catch(nullIfAbsent);
    return file === null ? 0 : (await file.stat().finally(() => file.close())).size;
  }

  /**
   * Appends bytes. Those that were written stay if the source fails.
   *
   * @param size size of the complete file
   * @throws GatewayError FILE_TOO_LARGE if there are more bytes; none of them stays then
   */
  async append(path: string, bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>, size: number): Promise<void> {
    await mkdir(dirname(path), { recursive: true });
    // Each byte is written to its own position, so that a gateway that wakes after a takeover adds nothing twice.
    const file = await open(path, constants.O_WRONLY | constants.O_CREAT);
    try {
      const { size: before } = await file.stat();
      const summary = this.#take(path, before) ?? new ContentSummary();
      // Without the earlier bytes, the summary only counts.
      const start = before - summary.size;
      if (start === 0) this.#summaries.set(path, summary);
      for await (const piece of bytes) {
        if (start + summary.size + piece.length > size) {
          this.#summaries.delete(path);
          await file.truncate(before);
          throw uploadTooLong(size);
        }
        await summary.write(file, piece, start);
      }
    } finally {
      // The client continues at the length of the file.
      await file.datasync().finally(() => file.close());
    }
    await syncUpTo(dirname(path), dirname(dirname(path)));
  }

  /** Returns the summary of a complete file. */
  async summaryOf(path: string, size: number): Promise<ContentSummary> {
    const summary = this.#take(path, size) ?? (await ContentSummary.ofFile(path));
    this.#summaries.set(path, summary);
    return summary;
  }

  async remove(path: string): Promise<void> {
    this.#summaries.delete(path);
    await rm(path, { force: true });
  }

  /** Returns the kept summary of a file if it covers all of its bytes, which it does not after a failed write. */
  #take(path: string, length: number): ContentSummary | undefined {
    const summary = this.#summaries.get(path);
    this.#summaries.delete(path);
    return summary?.size === length ? summary : undefined;
  }
}

/** Returns the error for bytes beyond the end of an upload. */
export function uploadTooLong(size: number): GatewayError {
  return new GatewayError("FILE_TOO_LARGE", `The body goes beyond the ${size} bytes of Upload-Length. None of it was stored.`);
}
