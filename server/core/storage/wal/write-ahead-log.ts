import { writeSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type DataSync, SyncTimer } from "../../../../packages/event-log/data-sync.ts";
import { toStorageError } from "../../../../packages/event-log/storage-error.ts";
import { BATCH_HEADER, encodeBatch, SECTION, type SectionDraft } from "../../../../packages/event-log/wal-format.ts";
import { syncPath, syncUpTo } from "../../util/files.ts";
import { CoalescedTask } from "../../util/queues.ts";
import { segmentName } from "../data-folder/layout.ts";
import { DirectWrites } from "./pacing.ts";

/** Size at which a segment is closed. It is removed once it has been applied to the session databases. */
const SEGMENT_BYTES = 64 * 1024 * 1024;

/** Position in the write-ahead log. */
export interface WalPosition {
  segment: number;
  offset: number;
}

/** Settings for syncing a write-ahead log. */
export interface WalSync {
  mode: DataSync;
  /** Called when a sync in the background fails. */
  onError: (error: unknown) => void;
}

/**
 * The write-ahead log. One write to one file commits the events of all sessions in a tick; committing to a thousand databases would take
 * too long. Committed data survives a crash of the process. A background thread applies it to the session databases.
 *
 * Large writes, and all writes to a slow disk, use the thread pool, so that they do not block the event loop.
 */
export class WriteAheadLog {
  readonly #folder: string;
  readonly #direct = new DirectWrites();
  readonly #sync: WalSync | null;
  readonly #syncing = new CoalescedTask(() => this.#file.datasync());
  readonly #timer = new SyncTimer(() => void this.#syncNow().catch(this.#sync?.onError));
  #file: FileHandle;
  #segment: number;
  #offset = 0;
  /** A write has failed, and the incomplete batch could not be truncated yet. */
  #hasIncompleteBatch = false;

  private constructor(folder: string, file: FileHandle, segment: number, sync: WalSync | null) {
    this.#sync = sync;
    this.#folder = folder;
    this.#file = file;
    this.#segment = segment;
  }

  /** Creates a new segment. The folder must exist. @param sync null in a cluster, where the log is a copy */
  static async open(folder: string, segment: number, sync: WalSync | null): Promise<WriteAheadLog> {
    const file = await create(folder, segment);
    // The data folder may be new, too.
    if (sync !== null) await syncUpTo(folder, join(dirname(folder), ".."));
    return new WriteAheadLog(folder, file, segment, sync);
  }

  get position(): WalPosition {
    return { segment: this.#segment, offset: this.#offset };
  }

  /**
   * Writes a batch. Calls must not overlap.
   *
   * @returns the payload of each section; for events, the frames for clients
   * @throws StorageError if the batch could not be written. None of it is committed.
   */
  async append(drafts: readonly SectionDraft[]): Promise<Buffer[]> {
    const { bytes, payloads } = encodeBatch(drafts);
    // A power cut must not undo a deletion whose files are already gone.
    await this.appendEncoded(bytes, this.#sync?.mode === "commit" || drafts.some(({ kind }) => kind === SECTION.deleted));
    return payloads;
  }

  /** Like `append`, for a batch that is encoded. */
  async appendEncoded(bytes: Buffer, mustSync = false): Promise<void> {
    // An empty batch consists of zeros, which readers take for damage.
    if (bytes.length === BATCH_HEADER) return;
    try {
      if (this.#hasIncompleteBatch) await this.#truncate();
      if (this.#offset >= SEGMENT_BYTES) await this.#rotate();
      await this.#write(bytes, mustSync);
    } catch (error) {
      throw toStorageError(error);
    }
  }

  /** Continues in a new segment, so that the current one can be removed. Must not overlap with `append`. */
  async beginSegment(): Promise<void> {
    if (this.#hasIncompleteBatch) await this.#truncate();
    if (this.#offset > 0) await this.#rotate();
  }

  async close(): Promise<void> {
    await this.#syncNow().finally(() => this.#file.close());
  }

  async #syncNow(): Promise<void> {
    this.#timer.cancel();
    if (this.#sync !== null) await this.#syncing.run();
  }

  async #write(bytes: Buffer, mustSync: boolean): Promise<void> {
    try {
      for (let written = 0; written < bytes.length;) {
        const rest = [bytes, written, bytes.length - written, this.#offset + written] as const;
        const start = performance.now();
        const isDirect = this.#direct.permits(bytes.length, start);
        written += isDirect ? writeSync(this.#file.fd, ...rest) : (await this.#file.write(...rest)).bytesWritten;
        if (isDirect) this.#direct.record(start, performance.now());
      }
      if (mustSync) await this.#syncNow();
      else if (this.#sync !== null) this.#timer.start();
    } catch (error) {
      this.#hasIncompleteBatch = true;
      // Ignore a failure of the truncation: the next call tries again.
      await this.#truncate().catch(() => undefined);
      throw error;
    }
    this.#offset += bytes.length;
  }

  async #truncate(): Promise<void> {
    await this.#file.truncate(this.#offset);
    this.#hasIncompleteBatch = false;
  }

  async #rotate(): Promise<void> {
    // A power cut must not keep the next segment without the end of this one.
    await this.#syncNow();
    const next = await create(this.#folder, this.#segment + 1);
    const previous = this.#file;
    this.#file = next;
    this.#segment++;
    this.#offset = 0;
    await previous.close();
    if (this.#sync !== null) await syncPath(this.#folder);
  }
}

function create(folder: string, segment: number): Promise<FileHandle> {
  return open(join(folder, segmentName(segment)), "wx");
}
