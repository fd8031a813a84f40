import { randomUUID } from "node:crypto";
import { restoreState } from "../store/state/restore.ts";
import { verifyBackup } from "./backup-file.ts";
import type { Run } from "./command.ts";
import { EXIT } from "./command.ts";
import { createNode, newNodeOf, printNewCluster } from "./new-node.ts";

export const restore: Run = async (line, terminal) => {
  const file = line.argument(0);
  const node = newNodeOf(line);
  // Verify the backup before creating anything.
  verifyBackup(file);
  const restored = await createNode(node, randomUUID(), () => restoreState(file, node.folder, node));
  await printNewCluster(terminal, node, restored);
  return EXIT.DONE;
};
