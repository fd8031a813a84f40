import { randomUUID } from "node:crypto";
import { memberOf } from "../raft/membership.ts";
import { readMembers, type StoredMembers } from "../startup/members-file.ts";
import { restoreRecords } from "../store/state/restore.ts";
import type { Run } from "./command.ts";
import { EXIT } from "./command.ts";
import { createNode, newNodeOf, printNewCluster } from "./new-node.ts";
import { type StoppedNode, withStoppedNode } from "./stopped-node.ts";

export const recover: Run = async (line, terminal) => {
  const path = line.argument(0);
  const node = newNodeOf(line);
  // The whole log counts: the survivor does not know which entries are committed, and any of them may have been acknowledged.
  const survivor = await withStoppedNode(path, async (stopped) => stopped);
  const { stored, machine, at } = survivor;
  if (at.index === 0) throw new Error(`${path} has no data of its cluster. Use the folder of another node, or restore a backup.`);
  const restored = await createNode(node, randomUUID(), () => restoreRecords({ at, machine }, machine.records(), node.folder, node));
  for (const text of describeSurvivor(survivor, readMembers(path, stored.contents.identity))) await terminal.print(text);
  await printNewCluster(terminal, node, restored);
  return EXIT.DONE;
};

/** Returns lines that report what the folder of a node contains, and what it may lack. */
function describeSurvivor({ stored, machine, at }: StoppedNode, { acknowledgements, dataLoss }: StoredMembers): string[] {
  const { node } = stored.contents.identity;
  const lastWrite = machine.clock === 0 ? "none" : new Date(machine.clock).toISOString();
  const others = at.membership.filter(({ id }) => id !== node).map(({ id }) => id);
  const committed = Math.max(dataLoss?.acknowledged.index ?? 0, ...acknowledgements.map(({ index }) => index));
  const lines = [
    `Recovered the log of ${node} up to term ${at.term}, entry ${at.index}: revision ${machine.revision}, last write: ${lastWrite}.`,
    "Later writes may be missing, even acknowledged ones. Writes whose outcome was unknown may have taken effect.",
  ];
  if (committed > at.index) lines.push(`This folder is incomplete: the cluster had committed its log at least up to entry ${committed}.`);
  if (dataLoss !== null) lines.push(`${node} had lost data: its folder was deleted or replaced by an older copy.`);
  if (memberOf(at.membership, node) === undefined)
    lines.push(`${node} had been removed or had not finished joining, so it may be far behind.`);
  if (others.length > 0) lines.push(`The folders of these nodes may have more: ${others.join(", ")}.`);
  return [...lines, "Never start a node of the old cluster again."];
}
