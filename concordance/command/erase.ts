import { SEGMENT_BYTES } from "../log/log-folder.ts";
import { restartLog } from "../log/log-recovery.ts";
import { coversNamespace } from "../store/namespaces.ts";
import { replaceState } from "../store/state/restore.ts";
import { StateFolder } from "../store/state/state-folder.ts";
import type { Run } from "./command.ts";
import { EXIT } from "./command.ts";
import { withSingleNode } from "./stopped-node.ts";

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
export function eraseNamespace(path: string, namespace: string): Promise<number> {
  return withSingleNode(path, "erase", async ({ folder, stored, machine, at }) => {
    const { identity, hardState } = stored.contents;
    const all = [...machine.records()];
    const kept = all.filter((record) => !coversNamespace(namespace, record.namespace));
    const { revision, clock, compactedTo } = machine;
    replaceState(new StateFolder(path), at, { revision, clock, compactedTo }, kept);
    restartLog(folder, { identity, hardState, base: { index: at.index, term: at.term } }, stored.position, SEGMENT_BYTES);
    return all.length - kept.length;
  });
}
