import { randomInt } from "node:crypto";
import type { SnapshotMeta } from "../../raft/entry.ts";
import type { Change } from "../change.ts";
import type { MachineMeta } from "../kv-machine.ts";
import { KvMachine } from "../kv-machine.ts";
import { restoredRevision } from "../restored-revision.ts";
import { addChecksum } from "./checksums.ts";
import { CHECKSUM, type Field, pushRecord, rowOf } from "./record-row.ts";
import { writeCopy } from "./state-copy.ts";
import { StateError } from "./state-error.ts";
import { FILES, StateFolder } from "./state-folder.ts";
import type { StateHead } from "./state-head.ts";
import { openReadOnly } from "./state-reader.ts";

export interface RestoreOptions {
  /** ID and address of the only member of the new cluster. */
  readonly nodeId: string;
  readonly address: string;
  /** Current Unix time in ms. */
  readonly now?: number;
}

export interface Restored {
  /** Log position of the state. The new node's log must begin after it, in this term or a later one. */
  readonly saved: SnapshotMeta;
  readonly revision: number;
  /** Number of entries and tombstones. */
  readonly records: number;
}

/**
 * Creates the state of a new cluster's first node from a backup, after verifying it completely. Entries are unchanged. The change log
 * is empty, and the revision is one that no earlier cluster has had, so that clients that watched one have to read all entries again.
 *
 * @param file the backup; not modified
 * @param folder the new node's data folder, which must not contain a state
 * @throws {StateError} if the backup is damaged or not a backup, or the folder contains a state; nothing is changed then
 */
export function restoreState(file: string, folder: string, options: RestoreOptions): Restored {
  const { reader, close } = openReadOnly(file);
  try {
    return restoreRecords(reader.head, reader.changes(), folder, options);
  } finally {
    close();
  }
}

/** Like `restoreState`, from the records of a state, in order. */
export function restoreRecords(
  { at, machine: before }: Pick<StateHead, "at" | "machine">,
  records: Iterable<Change>,
  folder: string,
  { nodeId, address, now = Date.now() }: RestoreOptions,
): Restored {
  const target = new StateFolder(folder);
  if (target.has("state")) throw new StateError("exists", `${FILES.state} already exists in this folder. Restore into an empty one.`);
  const revision = restoredRevision(before.revision, now, randomInt);
  const meta = { revision, clock: before.clock, compactedTo: revision };
  // An empty change log keeps only the last record of each key.
  const machine = KvMachine.of(records, meta, { bounds: { changes: 0, valueLength: 0 } });
  // Not index 0: nodes that join have an empty log and must be sent this state.
  const saved: SnapshotMeta = {
    index: Math.max(1, at.index),
    term: Math.max(1, at.term),
    membership: [{ id: nodeId, address, role: "voter" }],
  };
  return { saved, revision, records: replaceState(target, saved, meta, machine.records()) };
}

/**
 * Replaces the state of a folder, which must not be open, by a new file.
 *
 * @param records in order
 * @returns the number of records
 */
export function replaceState(folder: StateFolder, at: SnapshotMeta, machine: MachineMeta, records: Iterable<Change>): number {
  const rows = Array.from(records, (record) => {
    const flat: Field[] = [];
    pushRecord(flat, record);
    return rowOf(flat, 0);
  });
  const sum = rows.reduce((sum, row) => addChecksum(sum, row[CHECKSUM]), 0);
  writeCopy(folder.of("restoring"), { at, machine, count: rows.length, sum }, rows);
  folder.replaceState("restoring");
  return rows.length;
}
