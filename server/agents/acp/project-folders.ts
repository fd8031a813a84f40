import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { removeTree } from "../../core/storage/remove-tree.ts";
import type { KnownAgent } from "../known-agents.ts";

/**
 * Removes the folders in which an agent has stored its sessions of a workspace.
 *
 * @param root absolute path of the workspace, with symbolic links resolved
 */
export async function removeProjectFolders(projectFolders: KnownAgent["projectFolders"], home: string, root: string): Promise<void> {
  if (projectFolders === undefined) return;
  for (const parent of projectFolders.parents) {
    for (const name of await readdir(join(home, parent)).catch(() => [])) {
      const folder = join(home, parent, name);
      const owner = await readFile(join(folder, projectFolders.marker), "utf8").catch(() => "");
      if (owner.trim() === root) await removeTree(folder);
    }
  }
}
