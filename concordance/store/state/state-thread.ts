import type { SnapshotMeta } from "../../raft/entry.ts";
import type { ThreadHandlers } from "../../threads/serve.ts";
import type { PackedRecords } from "../packed-records.ts";
import { ReceivedSnapshot, SentSnapshots } from "./snapshot-transfer.ts";
import type { LogBase, StateContract, StateThreadData } from "./state-contract.ts";
import { StateDb } from "./state-db.ts";
import { damaged, describeWriteError, StateError } from "./state-error.ts";
import { FILES, StateFolder } from "./state-folder.ts";
import { isSamePosition, type StateHead } from "./state-head.ts";
import type { StateReader } from "./state-reader.ts";

/** Handles the state files in the state thread. */
export class StateThread {
  readonly #folder: StateFolder;
  readonly #received: ReceivedSnapshot;
  readonly #sent: SentSnapshots;
  /** Reports that a required write has failed. */
  readonly #fail: (error: unknown) => void;
  #db: StateDb | null = null;
  #reader: StateReader | null = null;
  #backups = 0;

  constructor({ folder }: StateThreadData, fail: (error: unknown) => void) {
    this.#folder = new StateFolder(folder);
    this.#received = new ReceivedSnapshot(this.#folder);
    this.#sent = new SentSnapshots(this.#folder);
    this.#fail = fail;
  }

  readonly handlers: ThreadHandlers<StateContract> = {
    message: (message) => {
      this.#mustSucceed(() => {
        if (message[0] === "changes") this.#opened().insert(message[1]);
        else if (message[0] === "forgotten") this.#opened().remove(message[1]);
        else this.#keep(message[1]);
      });
    },
    calls: {
      open: (logBase) => withoutPaths(() => this.#open(logBase)),
      read: () => this.#read(),
      checkpoint: ([at, machine]) => this.#mustSucceed(() => this.#checkpoint(at, machine)),
      readChunk: ([index, offset, length]) => (this.#db === null ? null : this.#sent.read(this.#db, index, offset, length)),
      receiveChunk: (chunk) => this.#mustSucceed(() => this.#received.write(chunk)),
      install: (at) => this.#mustSucceed(() => this.#install(at)),
      backup: ([at, machine]) => {
        this.#backups += 1;
        const path = this.#folder.ofBackup(this.#backups);
        this.#opened().copyAll(path, at, machine);
        return path;
      },
    },
    close: () => {
      this.#db?.close();
      this.#folder.removeCopies();
    },
  };

  #open(logBase: LogBase): StateHead | null {
    this.#folder.removeCopies();
    const { index, term } = logBase;
    const received = this.#received.received();
    // The log already begins after the received snapshot, so install it.
    if (received !== null && received.index === index && received.term === term) this.#folder.replaceState("received");
    else this.#received.discard();
    const head = this.#folder.has("state") ? this.#start() : null;
    if (head === null && index > 0) throw new StateError("missing", `${FILES.state} is missing, but the log begins after entry ${index}.`);
    if (head !== null) checkLogBase(head.at, logBase);
    return head;
  }

  #start(): StateHead | null {
    this.#db = new StateDb(this.#folder);
    this.#reader = this.#db.read();
    return this.#reader?.head ?? null;
  }

  #read(): PackedRecords | null {
    const page = this.#reader?.page() ?? null;
    if (page === null) this.#reader = null;
    return page;
  }

  #checkpoint(at: SnapshotMeta, machine: StateHead["machine"]): null {
    this.#opened().checkpoint(at, machine);
    return null;
  }

  #keep(indexes: readonly number[]): void {
    const kept = new Set(indexes);
    if (this.#db?.head != null) kept.add(this.#db.head.at.index);
    this.#sent.keep(kept);
  }

  #install(at: SnapshotMeta): StateHead {
    const received = this.#received.received();
    if (received === null || !isSamePosition(received, at)) throw new Error(`The snapshot at ${at.index} was not received.`);
    this.#db?.close();
    this.#db = null;
    this.#folder.replaceState("received");
    const head = this.#start();
    if (head === null) throw damaged(FILES.state, "it is empty");
    return head;
  }

  #opened(): StateDb {
    this.#db ??= new StateDb(this.#folder);
    return this.#db;
  }

  /** Runs a write whose failure must stop the node. */
  #mustSucceed<T>(write: () => T): T {
    try {
      return write();
    } catch (error) {
      const described = describeWriteError(error);
      this.#fail(described);
      throw described;
    }
  }
}

/** Removes paths from file system errors. */
function withoutPaths<T>(open: () => T): T {
  try {
    return open();
  } catch (error) {
    const { code } = error as { code?: unknown };
    if (error instanceof StateError || typeof code !== "string") throw error;
    throw Object.assign(new Error(`The state could not be opened (${code}).`), { code });
  }
}

/** The log must begin at or before the end of the state. */
function checkLogBase({ index, term }: SnapshotMeta, base: LogBase): void {
  if (index < base.index) {
    throw new StateError("damaged", `${FILES.state} ends with entry ${index}, but the log begins after entry ${base.index}.`);
  }
  if (index === base.index && term !== base.term) {
    throw new StateError(
      "damaged",
      `${FILES.state} ends with entry ${index} of term ${term}, but in the log that entry has term ${base.term}.`,
    );
  }
}
