import type { SnapshotMeta } from "../../raft/entry.ts";
import type { ThreadContract } from "../../threads/contract.ts";
import type { MachineMeta } from "../kv-machine.ts";
import type { PackedRecords } from "../packed-records.ts";
import type { Field } from "./record-row.ts";
import type { StateHead } from "./state-head.ts";

/** The entry after which a log begins. */
export interface LogBase {
  readonly index: number;
  readonly term: number;
}

export interface StateThreadData {
  readonly folder: string;
}

export interface Chunk {
  readonly data: Uint8Array;
  readonly done: boolean;
}

export interface ReceivedChunk {
  readonly at: SnapshotMeta;
  readonly offset: number;
  readonly data: Uint8Array;
  readonly done: boolean;
}

export interface Receipt {
  /** Offset of the next chunk. */
  readonly nextOffset: number;
  /** False if the received data was invalid and has been deleted. */
  readonly valid: boolean;
}

/** Messages and calls between the main thread and the state thread. */
export interface StateContract extends ThreadContract {
  readonly message: /** Changed records, without checksums. */
    | readonly [kind: "changes", records: Field[]]
    /** Revision and position of each record to delete, in a flat array. */
    | readonly [kind: "forgotten", ids: readonly number[]]
    /** Delete all snapshots except those at these indexes and the last checkpoint. */
    | readonly [kind: "keep", indexes: readonly number[]];
  readonly report: never;
  readonly calls: {
    /** Opens the state. Null if there is none. Otherwise all pages must be read by `read` before any other call. */
    readonly open: { readonly request: LogBase; readonly answer: StateHead | null };
    /** The next records, not verified yet, or null after the last one. */
    readonly read: { readonly request: null; readonly answer: PackedRecords | null };
    readonly checkpoint: { readonly request: readonly [at: SnapshotMeta, machine: MachineMeta]; readonly answer: null };
    readonly readChunk: { readonly request: readonly [index: number, offset: number, length: number]; readonly answer: Chunk | null };
    readonly receiveChunk: { readonly request: ReceivedChunk; readonly answer: Receipt };
    /** Like `open`, for the received snapshot. */
    readonly install: { readonly request: SnapshotMeta; readonly answer: StateHead };
    /** Returns the path of the backup file. */
    readonly backup: { readonly request: readonly [at: SnapshotMeta, machine: MachineMeta]; readonly answer: string };
  };
}
