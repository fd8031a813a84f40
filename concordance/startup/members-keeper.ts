import type { Logger } from "../observability/logger.ts";
import type { RaftState } from "../raft/state.ts";
import { writeMembers } from "./members-file.ts";

/** Interval at which changes are stored, in ms. */
const STORE_INTERVAL_MS = 500;

/** Stores what the Raft core knows about the members, so that it survives a restart of the whole cluster. */
export class MembersKeeper {
  readonly #folder: string;
  readonly #raft: RaftState;
  readonly #log: Logger;
  readonly #timer = setInterval(() => this.store(), STORE_INTERVAL_MS).unref();
  #storedVersion: number;
  #storedLoss: RaftState["dataLoss"];
  #hasFailed = false;
  /** Settles when nothing is being stored. */
  #storing: Promise<void> = Promise.resolve();
  #isWaiting = false;

  constructor(folder: string, raft: RaftState, log: Logger) {
    this.#folder = folder;
    this.#raft = raft;
    this.#log = log;
    this.#storedVersion = raft.acknowledgements.version;
    this.#storedLoss = raft.dataLoss;
  }

  /** Stores changes in the background, if there are any. */
  store(): void {
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    this.#storing = this.#storing.then(() => {
      this.#isWaiting = false;
      return this.#store();
    });
  }

  /** Resolves when all changes are stored. */
  close(): Promise<void> {
    clearInterval(this.#timer);
    this.store();
    return this.#storing;
  }

  async #store(): Promise<void> {
    const { id, cluster, acknowledgements, dataLoss } = this.#raft;
    if (acknowledgements.version === this.#storedVersion && dataLoss === this.#storedLoss) return;
    this.#storedVersion = acknowledgements.version;
    this.#storedLoss = dataLoss;
    try {
      await writeMembers(this.#folder, { cluster, node: id }, { acknowledgements: acknowledgements.all, dataLoss });
      this.#hasFailed = false;
    } catch (error) {
      // The other members know the same. Report a full disk once, not every second.
      if (!this.#hasFailed) this.#log.warn({ error }, "storing the members' acknowledgements failed");
      this.#hasFailed = true;
    }
  }
}
