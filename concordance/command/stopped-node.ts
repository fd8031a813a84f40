import { lockFolder } from "../log/folder-lock.ts";
import { LogFolder, SEGMENT_BYTES } from "../log/log-folder.ts";
import { recoverLog } from "../log/log-recovery.ts";
import { NOTHING_RESTORED } from "../raft/create-raft.ts";
import type { Entry, SnapshotMeta } from "../raft/entry.ts";
import type { EncodedCommand } from "../store/command.ts";
import type { KvMachine } from "../store/kv-machine.ts";
import { openState } from "../store/state/state-file.ts";

/** A node that is not running, with its whole log applied. */
export interface StoppedNode {
  readonly folder: LogFolder;
  readonly stored: NonNullable<Awaited<ReturnType<typeof recoverLog>>>;
  readonly machine: KvMachine;
  /** Position of the last entry of the log. */
  readonly at: SnapshotMeta;
  /** Whether its cluster has only one node. */
  readonly isSingle: boolean;
}

/**
 * Calls a function with the state of a stopped node, while its folder is locked.
 *
 * @throws Error if the folder is in use or damaged, or has no node
 */
export async function withStoppedNode<Result>(path: string, use: (node: StoppedNode) => Promise<Result>): Promise<Result> {
  const folder = new LogFolder(path);
  const noNode = new Error(`${path} is not the data folder of a node.`);
  if (!folder.has("mark")) throw noNode;
  const lock = lockFolder(folder);
  try {
    const stored = await recoverLog(folder, SEGMENT_BYTES);
    if (stored === null) throw noNode;
    const { base, entries } = stored.contents;
    // Nothing is written through this file.
    const { state, saved, machine } = await openState(path, { logBase: base, onFailure: () => undefined });
    await state.close();
    // A node that has joined has no state before its first checkpoint.
    const at = applyAll(machine, saved ?? NOTHING_RESTORED.snapshot, entries);
    return await use({ folder, stored, machine, at, isSingle: saved !== null && at.membership.length === 1 });
  } finally {
    lock.release();
  }
}

/**
 * Like `withStoppedNode`, but rejects a node of a cluster of several.
 *
 * @param action verb for the error message
 */
export function withSingleNode<Result>(path: string, action: string, use: (node: StoppedNode) => Promise<Result>): Promise<Result> {
  return withStoppedNode(path, (node) => {
    const remedy = 'To get one, use "concordance backup" and "restore", or "concordance recover" if most nodes are lost.';
    // Other nodes have the same records, and this one may not have the end of the log.
    if (!node.isSingle) throw new Error(`The node belongs to a cluster of several nodes. Only a single node can ${action}. ${remedy}`);
    return use(node);
  });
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
