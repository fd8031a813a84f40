import { readdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { DataFolder } from "../../disk/data-folder.ts";

/** File names of the state in a node's data folder. */
export const FILES = {
  /** State of the last checkpoint. */
  state: "state.db",
  /** Changes since the last checkpoint. After a crash, possibly the checkpoint itself. */
  wal: "state.db-wal",
  sharedMemory: "state.db-shm",
  /** A complete and verified snapshot from another node, to be installed. */
  received: "state-received.db",
  /** A snapshot that is being received. */
  receiving: "state-received.part",
  /** A restored backup that is being written. */
  restoring: "state-restored.part",
} as const;

export type FileName = keyof typeof FILES;

const COPY = /^state-(?:snapshot|backup)-\d+\.db$/;

/** The files of the state in a node's data folder. */
export class StateFolder extends DataFolder<FileName> {
  protected readonly files = FILES;

  /** Path of a snapshot for other nodes. */
  ofSnapshot(index: number): string {
    return join(this.path, `state-snapshot-${index}.db`);
  }

  ofBackup(number: number): string {
    return join(this.path, `state-backup-${number}.db`);
  }

  /** Deletes temporary files, which are useless after the process has ended. */
  removeCopies(): void {
    this.remove("receiving", "restoring");
    for (const name of readdirSync(this.path)) if (COPY.test(name)) rmSync(join(this.path, name), { force: true });
  }

  /**
   * Replaces the state by a complete and synced file. After a crash, either the old or the new state is in place. The old one may
   * have lost its write-ahead log, but then the new file still exists and is installed at startup.
   */
  replaceState(by: "received" | "restoring"): void {
    // Delete the old write-ahead log first: SQLite would apply it to the new state.
    this.remove("wal", "sharedMemory");
    this.sync();
    renameSync(this.of(by), this.of("state"));
    this.sync();
  }
}
