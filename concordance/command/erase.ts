import { lockFolder } from "../log/folder-lock.ts";
import { LogFolder } from "../log/log-folder.ts";
import { recoverLog } from "../log/log-recovery.ts";
import { restartLog } from "../log/new-log.ts";
import { SEGMENT_BYTES } from "../log/segment.ts";
import type { Entry, SnapshotMeta } from "../raft/entry.ts";
import type { EncodedCommand } from "../store/command.ts";
import type { KvMachine } from "../store/kv-machine.ts";
import { coversNamespace } from "../store/namespaces.ts";
import { replaceState } from "../store/state/restore.ts";
import { openState } from "../store/state/state-file.ts";
import { StateFolder } from "../store/state/state-folder.ts";
import type { Run } from "./command.ts";
import { EXIT } from "./exit-codes.ts";

export const erase: Run = async (line, terminal) => {
  const namespace = line.argument(0);
  const records = await eraseNamespace(line.required("--data-dir"), namespace);
  await terminal.print(`Erased ${records} records of ${namespace} and the namespaces below it.`);
  return EXIT.DONE;
};

/**
 * Rewrites the files of a stopped node without a namespace and those below it. Revisions and all other changes stay, so that watches
 * continue. An interruption loses nothing, and the call can be repeated.
 *
 * @returns the number of entries, tombstones and earlier changes that were erased
 * @throws Error if the folder is in use or damaged, has no node, or belongs to a cluster of several nodes
 */
export async function eraseNamespace(path: string, namespace: string): Promise<number> {
  const folder = new LogFolder(path);
  const noNode = new Error(`${path} is not the data folder of a node.`);
  if (!folder.has("mark")) throw noNode;
  const lock = lockFolder(folder);
  try {
    const stored = await recoverLog(folder, SEGMENT_BYTES);
    if (stored === null) throw noNode;
    const { identity, hardState, base, entries } = stored.contents;
    // Nothing is written through this file.
    const { state, saved, machine } = await openState(path, { logBase: base, onFailure: () => undefined });
    await state.close();
    const at = saved === null ? null : applyAll(machine, saved, entries);
    // Other nodes would keep the records, and may not have the end of the log.
    if (at?.membership.length !== 1) throw new Error("The node belongs to a cluster of several nodes. Only a single node can erase.");
    const all = [...machine.records()];
    const kept = all.filter((record) => !coversNamespace(namespace, record.namespace));
    const { revision, clock, compactedTo } = machine;
    replaceState(new StateFolder(path), at, { revision, clock, compactedTo }, kept);
    restartLog(folder, { identity, hardState, base: { index: at.index, term: at.term } }, stored.position, SEGMENT_BYTES);
    return all.length - kept.length;
  } finally {
    lock.release();
  }
}

/** Applies the entries that follow a state, as a single node does when it starts. Returns the position afterwards. */
function applyAll(machine: KvMachine, saved: SnapshotMeta, entries: readonly Entry[]): SnapshotMeta {
  let at = saved;
  for (const entry of entries.filter(({ index }) => index > saved.index)) {
    if (entry.kind === "command") machine.apply((entry.payload as EncodedCommand).decode());
    at = { index: entry.index, term: entry.term, membership: entry.kind === "membership" ? entry.payload : at.membership };
  }
  return at;
}
