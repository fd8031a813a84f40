import { closeSync, existsSync, fstatSync, fsyncSync, openSync, readSync, renameSync, rmSync, writeSync } from "node:fs";
import type { SnapshotMeta } from "../../raft/entry.ts";
import type { Chunk, Receipt, ReceivedChunk } from "./state-contract.ts";
import type { StateDb } from "./state-db.ts";
import { StateError } from "./state-error.ts";
import type { StateFolder } from "./state-folder.ts";
import { isSamePosition, type StateHead } from "./state-head.ts";
import { openReadOnly } from "./state-reader.ts";

/** Snapshots that are being sent to other nodes. A copy is created when its first chunk is requested. */
export class SentSnapshots {
  readonly #folder: StateFolder;
  readonly #descriptors = new Map<number, number>();

  constructor(folder: StateFolder) {
    this.#folder = folder;
  }

  /** Reads a chunk. Returns null if there is no copy at this index and the state has moved on. */
  read(db: StateDb, index: number, offset: number, length: number): Chunk | null {
    const descriptor = this.#open(db, index);
    if (descriptor === null) return null;
    const { size } = fstatSync(descriptor);
    const data = new Uint8Array(Math.max(0, Math.min(length, size - offset)));
    for (let read = 0; read < data.length;) read += readSync(descriptor, data, read, data.length - read, offset + read);
    return { data, done: offset + data.length >= size };
  }

  /** Deletes all copies except those at the given indexes. */
  keep(indexes: ReadonlySet<number>): void {
    for (const [index, descriptor] of this.#descriptors) {
      if (indexes.has(index)) continue;
      closeSync(descriptor);
      this.#descriptors.delete(index);
      rmSync(this.#folder.ofSnapshot(index), { force: true });
    }
  }

  #open(db: StateDb, index: number): number | null {
    const open = this.#descriptors.get(index);
    if (open !== undefined) return open;
    const path = this.#folder.ofSnapshot(index);
    if (db.head?.at.index !== index) return null;
    if (!existsSync(path)) db.copyCommitted(path, db.head);
    const descriptor = openSync(path, "r");
    this.#descriptors.set(index, descriptor);
    return descriptor;
  }
}

/** A snapshot from another node, received in chunks and verified before it can replace this node's state. */
export class ReceivedSnapshot {
  readonly #folder: StateFolder;
  #receiving: { readonly at: SnapshotMeta; readonly descriptor: number; size: number } | null = null;

  constructor(folder: StateFolder) {
    this.#folder = folder;
  }

  /**
   * Writes a chunk. A chunk at offset 0 starts a new snapshot. A chunk at an unexpected offset discards what was received. After
   * the last chunk the file is synced, fully verified and renamed to its final name.
   */
  write({ at, offset, data, done }: ReceivedChunk): Receipt {
    if (offset === 0) this.#begin(at);
    const receiving = this.#receiving;
    if (receiving === null || receiving.size !== offset || !isSamePosition(receiving.at, at)) return this.#reject();
    for (let written = 0; written < data.length;) written += writeSync(receiving.descriptor, data, written);
    receiving.size += data.length;
    if (!done) return { nextOffset: receiving.size, valid: true };
    fsyncSync(receiving.descriptor);
    this.#end();
    if (!this.#isValid(at)) return this.#reject();
    renameSync(this.#folder.of("receiving"), this.#folder.of("received"));
    this.#folder.sync();
    return { nextOffset: receiving.size, valid: true };
  }

  /** Log position of a complete snapshot that is not installed yet, or null. */
  received(): StateHead["at"] | null {
    if (!this.#folder.has("received")) return null;
    try {
      const { reader, close } = openReadOnly(this.#folder.of("received"));
      close();
      return reader.head.at;
    } catch (error) {
      if (error instanceof StateError) return null;
      throw error;
    }
  }

  discard(): void {
    this.#end();
    this.#folder.remove("received", "receiving");
  }

  #begin(at: SnapshotMeta): void {
    this.discard();
    this.#receiving = { at, descriptor: openSync(this.#folder.of("receiving"), "w"), size: 0 };
  }

  #end(): void {
    if (this.#receiving !== null) closeSync(this.#receiving.descriptor);
    this.#receiving = null;
  }

  #reject(): Receipt {
    this.#end();
    this.#folder.remove("receiving");
    return { nextOffset: 0, valid: false };
  }

  #isValid(at: SnapshotMeta): boolean {
    try {
      const { reader, close } = openReadOnly(this.#folder.of("receiving"));
      try {
        if (!isSamePosition(reader.head.at, at)) return false;
        reader.verify();
        return true;
      } finally {
        close();
      }
    } catch (error) {
      if (error instanceof StateError) return false;
      throw error;
    }
  }
}
