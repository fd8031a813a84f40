import { writeSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { StorageError, toStorageError } from "../../../packages/event-log/storage-error.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { CoalescedTask } from "../../core/util/queues.ts";

/** Interval of looks for room on a full disk, in ms. */
export const ROOM_RETRY_MS = 500;
/** A probe takes a new block of the file system. */
const BLOCK = Buffer.alloc(4096);
/** Size at which the file of the probes is emptied. */
const PROBES_BYTES = 64 * BLOCK.length;
/** Room that a full disk must have again. More than emptying that file frees. */
const ROOM_BYTES = 4 * PROBES_BYTES;

/**
 * Knows whether the disk of this gateway is full. A commit of events cannot be undone, so the disk is probed before each: what
 * this gateway could not add to its copies is rejected, and changes nothing.
 */
export class LocalDisk {
  readonly #path: string;
  readonly #logger: Logger;
  readonly #probing = new CoalescedTask(() => this.#probe());
  #file: FileHandle | undefined;
  #size = 0;
  /** On the clock of `performance.now()`; null while there is room. */
  #fullSince: number | null = null;
  /** Number of functions that `persist` repeats. */
  #waiting = 0;
  #isClosed = false;

  /** @param path file for the probes */
  constructor(path: string, logger: Logger) {
    this.#path = path;
    this.#logger = logger;
  }

  /** Time for which the disk has been full, in ms; null if it is not known to be. */
  get fullMs(): number | null {
    return this.#fullSince === null ? null : performance.now() - this.#fullSince;
  }

  /** Checks that there is room. @throws StorageError, `full` if there is none */
  check(): Promise<void> {
    return this.#probing.run();
  }

  /** Like `check`. @throws StorageError if the disk has another fault */
  async hasRoom(): Promise<boolean> {
    try {
      await this.check();
      return true;
    } catch (error) {
      if (toStorageError(error).failure !== "full") throw error;
      return false;
    }
  }

  #markFull(): void {
    if (this.#fullSince !== null) return;
    this.#fullSince = performance.now();
    this.#logger.error("disk is full");
  }

  /** Repeats a write until there is room for it. */
  async persist(write: () => Promise<void>): Promise<void> {
    for (;;) {
      try {
        return await write();
      } catch (error) {
        if (this.#isClosed || toStorageError(error).failure !== "full") throw error;
      }
      this.#markFull();
      this.#waiting++;
      await sleep(ROOM_RETRY_MS);
      this.#waiting--;
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    // Waits for a probe that is running, whose caller gets its error.
    await this.check().catch(() => undefined);
    await this.#file?.close();
  }

  async #probe(): Promise<void> {
    if (this.#isClosed) return;
    try {
      await (this.#fullSince === null ? this.#append(BLOCK) : this.#recover());
    } catch (error) {
      const failure = toStorageError(error);
      if (failure.failure === "full") this.#markFull();
      throw failure;
    }
  }

  async #recover(): Promise<void> {
    await this.#append(Buffer.alloc(ROOM_BYTES));
    if (this.#waiting > 0) throw diskFullError();
    this.#fullSince = null;
    this.#logger.info("disk has space again");
  }

  async #append(bytes: Buffer): Promise<void> {
    this.#file ??= await open(this.#path, "w");
    // Only into the page cache. A round trip to another thread before each commit would take longer.
    const bytesWritten = writeSync(this.#file.fd, bytes, 0, bytes.length, this.#size);
    this.#size += bytesWritten;
    if (this.#size >= PROBES_BYTES || bytesWritten < bytes.length) {
      await this.#file.truncate(0);
      this.#size = 0;
    }
    if (bytesWritten < bytes.length) throw diskFullError();
  }
}

function diskFullError(): StorageError {
  return new StorageError("full", "The disk is full.");
}
