import { rm } from "node:fs/promises";
import { setImmediate } from "node:timers/promises";
import { LIMITS } from "../../../generated/concordance/limits.ts";
import type { SnapshotMeta } from "../../raft/entry.ts";
import { Thread } from "../../threads/thread.ts";
import type { Change } from "../change.ts";
import type { ChangeLogBounds } from "../change-log.ts";
import { type ChangePosition, KvMachine, type MachineMeta } from "../kv-machine.ts";
import { RecordCursor } from "../packed-records.ts";
import { Verifier } from "./checksums.ts";
import { FIELDS, type Field, pushRecord } from "./record-row.ts";
import type { LogBase, Receipt, StateContract, StateThreadData } from "./state-contract.ts";
import { FILES } from "./state-folder.ts";
import type { StateHead } from "./state-head.ts";

/** Copied messages become garbage quickly. With the default, 16 MiB would accumulate before a collection. */
const RESOURCE_LIMITS = { maxYoungGenerationSizeMb: 2 };

/** Number of pages that the thread reads ahead while a state is loaded. On a busy machine, neither thread then waits for the other. */
const PAGES_AHEAD = 4;

const BOUNDS: ChangeLogBounds = { changes: LIMITS.changeLogChanges, valueLength: LIMITS.changeLogValueBytes };

/** Limits of a message to the thread. Copying one takes well under a millisecond. */
const SLICE_CHANGES = 256;
const SLICE_VALUE_LENGTH = 262_144;

/** Maximum number of dropped records per message. */
const SLICE_FORGOTTEN = 1024;

export interface StateOptions {
  /** The entry after which the log begins. If it is not known yet, the thread starts meanwhile. */
  readonly logBase: LogBase | Promise<LogBase>;
  /**
   * Called at most once, when the state can no longer be written. The message explains why. The node must stop. Operations that only
   * read or copy, such as `readChunk` and `backup`, reject instead.
   */
  readonly onFailure: (error: Error) => void;
  /** Limits of the change log, for tests. */
  readonly bounds?: ChangeLogBounds;
}

export interface OpenedState {
  readonly state: StateFile;
  /** Log position of the machine. Null if there is no state yet. */
  readonly saved: SnapshotMeta | null;
  readonly machine: KvMachine;
}

/** The persistent state of a machine: writes checkpoints in a separate thread, and copies for other nodes and backups. */
export class StateFile {
  readonly #thread: Thread<StateContract>;
  readonly #bounds: ChangeLogBounds;
  #gathering: ChangeBuffer;
  #machine: KvMachine;
  /** Settles when the current snapshot installation has ended. */
  #installing: Promise<void> | null = null;

  private constructor(thread: Thread<StateContract>, bounds: ChangeLogBounds) {
    this.#thread = thread;
    this.#bounds = bounds;
    this.#gathering = this.#newBuffer();
    this.#machine = this.#newMachine();
  }

  /** See `openState`. */
  static async open(folder: string, { logBase, onFailure, bounds = BOUNDS }: StateOptions): Promise<OpenedState> {
    let isOpen = false;
    const thread = new Thread<StateContract>(new URL("./state.worker.ts", import.meta.url), {
      name: "state",
      resourceLimits: RESOURCE_LIMITS,
      data: { folder } satisfies StateThreadData,
      onFailure: (error) => {
        // Before that, the caller gets the error.
        if (isOpen) onFailure(error);
      },
    });
    try {
      const state = new StateFile(thread, bounds);
      const { index, term } = await logBase;
      const head = await thread.call("open", { index, term });
      if (head !== null) await state.#load(head);
      isOpen = true;
      return { state, saved: head?.at ?? null, machine: state.#machine };
    } catch (error) {
      await thread.close();
      throw error;
    }
  }

  /** Records the changes of the machine. Pass all of them, in order. */
  record(changes: readonly Change[]): void {
    this.#gathering.add(changes);
  }

  /**
   * Makes the current state durable, as the state at a log position. Later changes are not included. Rejects on failure, which is
   * reported to `onFailure` as well.
   */
  async checkpoint(at: SnapshotMeta): Promise<void> {
    this.#gathering.flush();
    await this.#thread.call("checkpoint", [at, metaOf(this.#machine)]);
  }

  /**
   * Reads a chunk of the snapshot at this index. A snapshot exists if the last checkpoint is at this index, or if it was read
   * before and kept by `keep`. Returns null otherwise.
   */
  async readChunk(index: number, offset: number, length: number): Promise<{ readonly data: Buffer; readonly done: boolean } | null> {
    const chunk = await this.#thread.call("readChunk", [index, offset, length]);
    return chunk && { data: Buffer.from(chunk.data.buffer, chunk.data.byteOffset, chunk.data.length), done: chunk.done };
  }

  /** Deletes all snapshots except those at the given indexes and that of the last checkpoint. No-op after `close`. */
  keep(indexes: Iterable<number>): void {
    if (!this.#thread.isClosing) this.#thread.send(["keep", [...indexes]]);
  }

  /**
   * Writes a chunk of another node's snapshot. A chunk at offset 0 starts a new one. After the last chunk, the snapshot is
   * durable and verified but not installed: call `install`. If the process restarts before that, it is installed if the log
   * begins after it.
   *
   * @returns the offset of the next chunk; not valid if the snapshot is damaged and has to be sent again
   */
  receiveChunk(at: SnapshotMeta, offset: number, data: Uint8Array, done: boolean): Promise<Receipt> {
    return this.#thread.call("receiveChunk", { at, offset, data, done });
  }

  /**
   * Replaces the state by the received snapshot and discards changes since the last checkpoint. Record no changes until it
   * resolves.
   *
   * @returns the new machine
   */
  async install(at: SnapshotMeta): Promise<KvMachine> {
    this.#gathering = this.#newBuffer();
    const installing = this.#thread.call("install", at).then((head) => this.#load(head));
    const over = () => {
      this.#installing = null;
    };
    this.#installing = installing.then(over, over);
    await installing;
    return this.#machine;
  }

  /**
   * Writes a file of the current state, including changes since the last checkpoint. Two nodes that have applied the same entries
   * write identical files.
   *
   * @param now returns the log position of the machine; called once, when no installation is in progress
   * @returns the path of the file, and a function that deletes it
   */
  async backup(now: () => SnapshotMeta): Promise<{ readonly file: string; readonly remove: () => Promise<void> }> {
    // Let an installation finish first: until then, machine and log are at different positions.
    while (this.#installing !== null) await this.#installing.then(() => setImmediate());
    this.#gathering.flush();
    const file = await this.#thread.call("backup", [now(), metaOf(this.#machine)]);
    return { file, remove: () => rm(file, { force: true }) };
  }

  /** Resolves when the files are closed. Changes since the last checkpoint remain in the log. */
  close(): Promise<void> {
    return this.#thread.close();
  }

  /** Verifies records and builds the machine while the thread reads ahead. */
  async #load(head: StateHead): Promise<void> {
    const machine = this.#newMachine(head.machine);
    const verifier = new Verifier(FILES.state);
    const read = () => {
      const page = this.#thread.call("read", null);
      // After an error, later pages fail as well. Nothing awaits them.
      page.catch(() => {});
      return page;
    };
    const pages = Array.from({ length: PAGES_AHEAD }, read);
    for (let page = await pages.shift(); page != null; page = await pages.shift()) {
      pages.push(read());
      for (const record = new RecordCursor(page); record.next();) {
        verifier.verifyCursor(record);
        machine.restorePacked(record);
      }
      // All records are loaded: sort the keys while the thread checks the rest of the file.
      if (verifier.count === head.count) machine.restored();
    }
    verifier.finish(head);
    this.#machine = machine;
  }

  #newBuffer(): ChangeBuffer {
    return new ChangeBuffer((message) => this.#thread.send(message));
  }

  #newMachine(meta?: MachineMeta): KvMachine {
    const buffer = this.#gathering;
    return new KvMachine({ bounds: this.#bounds, onDropped: (change) => buffer.forget(change) }, meta);
  }
}

/**
 * Opens the state of a data folder and builds the machine from it. Open the log first, which locks the folder for this process. A
 * snapshot received before a crash is installed if the log begins after it.
 *
 * @throws {Error} with `code` `damaged`, `missing` or `format` if the state is damaged or does not match the log; the message
 *   says exactly what is wrong
 */
export function openState(folder: string, options: StateOptions): Promise<OpenedState> {
  return StateFile.open(folder, options);
}

function metaOf({ revision, clock, compactedTo }: MachineMeta): MachineMeta {
  return { revision, clock, compactedTo };
}

/** Buffers the changes of a machine until they are sent to the thread. */
class ChangeBuffer {
  readonly #send: (message: StateContract["message"]) => void;
  #records: Field[] = [];
  #valueLength = 0;
  #forgotten: number[] = [];

  constructor(send: (message: StateContract["message"]) => void) {
    this.#send = send;
  }

  /** Adds all changes since the previous call. */
  add(changes: readonly Change[]): void {
    for (const change of changes) {
      pushRecord(this.#records, change);
      this.#valueLength += change.value?.length ?? 0;
      if (this.#records.length >= SLICE_CHANGES * FIELDS || this.#valueLength >= SLICE_VALUE_LENGTH) this.#sendRecords();
    }
    if (this.#forgotten.length >= 2 * SLICE_FORGOTTEN) this.flush();
  }

  forget({ revision, position }: ChangePosition): void {
    this.#forgotten.push(revision, position);
  }

  /** Sends everything. Dropped records go last because they may be among the changes of this batch. */
  flush(): void {
    if (this.#records.length > 0) this.#sendRecords();
    if (this.#forgotten.length > 0) this.#send(["forgotten", this.#forgotten]);
    this.#forgotten = [];
  }

  #sendRecords(): void {
    this.#send(["changes", this.#records]);
    this.#records = [];
    this.#valueLength = 0;
  }
}
