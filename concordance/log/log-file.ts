import type { Entry, HardState } from "../raft/entry.ts";
import type { Persist } from "../raft/output.ts";
import type { Base, Identity, InitialLog, LogContents } from "./contract.ts";
import { type FolderLock, lockFolder } from "./folder-lock.ts";
import { FrameBuilder } from "./frame.ts";
import { describeWriteError } from "./log-error.ts";
import { FRAME_BYTES, LogFolder, type LogPosition, SEGMENT_BYTES } from "./log-folder.ts";
import { LogRecords } from "./log-records.ts";
import { createLog, recoverLog } from "./log-recovery.ts";
import { LogWriter } from "./log-writer.ts";
import { MarkFile } from "./mark-file.ts";

/** Delay after which the mark records what is durable, in ms. */
const MARK_MS = 100;

export interface LogOptions {
  /** Called when this write and all earlier ones are durable, also after a crash or power cut. */
  readonly onPersisted: (id: number) => void;
  /**
   * Called at most once, when the log can no longer be written. The message explains why. No write is reported as persisted
   * afterwards. The node must stop.
   */
  readonly onFailure: (error: Error) => void;
  /** Size at which the log continues in another file, for tests. */
  readonly segmentBytes?: number;
}

/** Content of the log at startup. */
export interface StoredLogState {
  /** Null if the folder is new. The other fields are empty then, and `create` must precede the first write. */
  readonly identity: Identity | null;
  readonly hardState: HardState;
  readonly base: Base;
  /** All entries after the base, without a gap. Payloads of commands are `EncodedCommand`s. */
  readonly entries: readonly Entry[];
  /** Findings that need no action, such as an incomplete write. To be logged. */
  readonly notices: readonly string[];
}

type Write = Persist | { readonly kind: "compact"; readonly base: Base };

interface OpenLog {
  readonly records: LogRecords;
  readonly writer: LogWriter;
  readonly mark: MarkFile;
}

/** The durable log of a node. */
export class LogFile {
  readonly #folder: LogFolder;
  readonly #lock: FolderLock;
  readonly #options: LogOptions;
  readonly #frame = new FrameBuilder();
  #open: OpenLog | null = null;
  #queue: Write[] = [];
  #isWriting = false;
  #hasFailed = false;
  /** Settles when nothing is being written any more. */
  #closing: PromiseWithResolvers<void> | null = null;
  #closed: Promise<void> | null = null;
  #markTimer: NodeJS.Timeout | undefined;

  constructor(folder: LogFolder, lock: FolderLock, options: LogOptions) {
    this.#folder = folder;
    this.#lock = lock;
    this.#options = options;
  }

  get #segmentBytes(): number {
    return this.#options.segmentBytes ?? SEGMENT_BYTES;
  }

  /** Creates the log of a new node. By default it begins at index 0, term 0. */
  async create(initial: InitialLog): Promise<void> {
    if (this.#open !== null) throw new Error("A log can only be created after `open`, in a folder without one.");
    try {
      const { contents, position } = createLog(this.#folder, initial, this.#segmentBytes);
      this.begin(contents, position);
    } catch (error) {
      throw describeWriteError(error);
    }
  }

  /** Continues a stored log. */
  begin(contents: LogContents, position: LogPosition): void {
    this.#open = {
      records: new LogRecords(contents),
      writer: new LogWriter(this.#folder, position, this.#segmentBytes, (error) => this.#fail(error)),
      mark: new MarkFile(this.#folder.of("mark")),
    };
  }

  /** Writes are done in order. `onPersisted` reports when they are durable. */
  persist(write: Persist): void {
    this.#enqueue(write);
  }

  /** Deletes the entries up to this index, in order with `persist`. The term is that of the entry at this index. */
  compact(index: number, term: number): void {
    this.#enqueue({ kind: "compact", base: { index, term } });
  }

  /** Completes all writes and unlocks the folder. Errors are reported to `onFailure`. */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    this.#closing = Promise.withResolvers();
    if (!this.#isWriting) this.#closing.resolve();
    await this.#closing.promise;
    clearTimeout(this.#markTimer);
    const open = this.#open;
    this.#open = null;
    try {
      if (open === null) return;
      await open.writer.close();
      if (!this.#hasFailed) open.mark.write("complete", open.writer.sequence - 1);
      await open.mark.close();
    } catch (error) {
      this.#fail(error as Error);
    } finally {
      this.#lock.release();
    }
  }

  #enqueue(write: Write): void {
    if (this.#closing !== null) throw new Error("The log is closed.");
    if (this.#hasFailed) return;
    this.#queue.push(write);
    if (this.#isWriting) return;
    this.#isWriting = true;
    // Messages to other nodes go out first: they have the longer way.
    process.nextTick(() => this.#writeNext());
  }

  /** Writes all waiting writes as one frame. Those that arrive meanwhile wait for the next one. */
  #writeNext(): void {
    try {
      if (this.#open === null) throw new Error("The log is not open.");
      this.#write(this.#open);
    } catch (error) {
      this.#finish(error as Error);
    }
  }

  #write({ records, writer }: OpenLog): void {
    const frame = this.#frame;
    if (writer.continueInNextFile()) records.begin(frame);
    let [done, lastId] = [0, 0];
    for (const write of this.#queue) {
      if (frame.length >= FRAME_BYTES) break;
      done += 1;
      if (write.kind === "compact") {
        records.compact(frame, write.base);
      } else {
        records.persist(frame, write);
        lastId = write.id;
      }
    }
    this.#queue = this.#queue.slice(done);
    const base = records.base.index;
    writer.write(frame.finish(writer.sequence), records.lastIndex, (error) => {
      frame.clear();
      // The disk keeps working while the write is reported.
      this.#finish(error);
      if (error !== null || this.#hasFailed) return;
      if (lastId > 0) this.#options.onPersisted(lastId);
      writer.tidy(base);
      this.#markSoon();
    });
  }

  #finish(error: Error | null): void {
    if (error !== null) this.#fail(error);
    if (this.#queue.length > 0 && !this.#hasFailed) {
      this.#writeNext();
      return;
    }
    this.#isWriting = false;
    this.#closing?.resolve();
  }

  #markSoon(): void {
    this.#markTimer ??= setTimeout(() => {
      this.#markTimer = undefined;
      if (this.#open === null || this.#hasFailed) return;
      this.#open.mark.update(this.#open.writer.sequence - 1).catch((error: Error) => this.#fail(error));
    }, MARK_MS);
  }

  #fail(error: Error): void {
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    this.#queue = [];
    this.#options.onFailure(describeWriteError(error));
  }
}

/**
 * Opens the log of a data folder and locks the folder until `close`. Open the log before creating a state in the folder: a state
 * without any trace of a log is treated as one whose log is lost.
 *
 * @throws Error with `code` `in_use` if another process uses the folder, or `damaged`, `missing` or `format` if the log cannot be
 *   used; the message says exactly what is wrong, and nothing is changed
 */
export async function openLog(path: string, options: LogOptions): Promise<{ readonly log: LogFile; readonly stored: StoredLogState }> {
  const folder = new LogFolder(path);
  folder.make();
  const lock = lockFolder(folder);
  const log = new LogFile(folder, lock, options);
  try {
    const stored = await recoverLog(folder, options.segmentBytes ?? SEGMENT_BYTES);
    if (stored === null) {
      return { log, stored: { identity: null, hardState: { term: 0, vote: null }, base: { index: 0, term: 0 }, entries: [], notices: [] } };
    }
    log.begin(stored.contents, stored.position);
    return { log, stored: { ...stored.contents, notices: stored.notices } };
  } catch (error) {
    lock.release();
    throw error;
  }
}
