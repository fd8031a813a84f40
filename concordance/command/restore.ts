import { randomUUID } from "node:crypto";
import { restoreState } from "../store/state/restore.ts";
import { verifyBackup } from "./backup-file.ts";
import type { Run } from "./command.ts";
import { EXIT } from "./exit-codes.ts";
import { createNode, newNodeOf } from "./new-node.ts";

export const restore: Run = async (line, terminal) => {
  const file = line.argument(0);
  const node = newNodeOf(line);
  const { folder, nodeId, address } = node;
  // Verify the backup before creating anything.
  verifyBackup(file);
  const { revision, records } = await createNode(node, randomUUID(), () => restoreState(file, folder, { nodeId, address }));
  await terminal.print(`Created node ${nodeId} of a new cluster in ${folder}: revision ${revision}, ${records} records.`);
  await terminal.print(`Start it with: diminuendo concordance --data-dir ${folder} --listen ${address}`);
  return EXIT.DONE;
};
