import { SCALARS } from "../../generated/concordance/scalars.ts";
import { makePrivateFolder } from "../../packages/event-log/folder-access.ts";
import { openLog } from "../log/log-file.ts";
import type { SnapshotMeta } from "../raft/entry.ts";
import type { Restored } from "../store/state/restore.ts";
import { isAddress } from "../wire/address.ts";
import type { Terminal } from "./command.ts";
import { type CommandLine, UsageError } from "./command-line.ts";

/** The only node of a cluster that is created offline. */
export interface NewNode {
  readonly folder: string;
  readonly nodeId: string;
  readonly address: string;
}

const NODE_ID = new RegExp(SCALARS.NodeId.pattern);

/** @throws UsageError */
export function newNodeOf(line: CommandLine): NewNode {
  const folder = line.required("--data-dir");
  const nodeId = line.required("--node-id");
  const address = line.required("--listen");
  if (!NODE_ID.test(nodeId)) throw new UsageError("--node-id may have at most 64 letters, digits, '.', '_' and '-'.");
  if (!isAddress(address)) throw new UsageError("--listen must be an address such as 127.0.0.1:4100.");
  return { folder, nodeId, address };
}

/**
 * Creates the data folder of a node.
 *
 * @param writeState writes the state file, and returns its position in the log
 * @throws Error if the folder already has a node or cannot be written
 */
export async function createNode<State extends { readonly saved: SnapshotMeta }>(
  { folder, nodeId }: NewNode,
  cluster: string,
  writeState: () => State,
): Promise<State> {
  makePrivateFolder(folder);
  // Failures are reported by `create`, which is awaited.
  const { log, stored } = await openLog(folder, { onPersisted: () => undefined, onFailure: () => undefined });
  try {
    if (stored.identity !== null)
      throw new Error(`${folder} already contains the node ${stored.identity.node}. Restore into an empty folder.`);
    const state = writeState();
    const { index, term } = state.saved;
    await log.create({ cluster, node: nodeId, base: { index, term }, hardState: { term, vote: null } });
    return state;
  } finally {
    await log.close();
  }
}

/** Prints the result of a restore, and the command that starts its node. */
export async function printNewCluster(
  terminal: Terminal,
  { folder, nodeId, address }: NewNode,
  { revision, records }: Restored,
): Promise<void> {
  await terminal.print(`Created node ${nodeId} of a new cluster in ${folder}: revision ${revision}, ${records} records.`);
  await terminal.print("It has no change log, so it can have fewer records than its source.");
  await terminal.print(`Start it with: diminuendo concordance --data-dir ${folder} --listen ${address}`);
}
