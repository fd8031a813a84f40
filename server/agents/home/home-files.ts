import { realpath, unlink } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { removeTree } from "../../core/storage/remove-tree.ts";
import { readWorkspaceBytes, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { nullIfMissing, nullIfOutside, withEntry } from "../../files/workspace/workspace-path.ts";
import type { HomeFile } from "../process/isolation.ts";

/* Programs of a session can write to its home, so every access follows the rules of a workspace: no link leads out of the folder. */

/** Returns the text of a file; null if it is missing, too large or outside of the folder. */
export async function readHomeFile(folder: string, path: string): Promise<string | null> {
  try {
    return (await readWorkspaceBytes(folder, path)).toString();
  } catch (error) {
    if (error instanceof GatewayError) return null;
    throw error;
  }
}

/** Writes a file atomically. Only its owner can read a new one. */
export function writeHomeFile(folder: string, path: string, text: string): Promise<void> {
  return writeWorkspaceFile(folder, path, text, 0o600);
}

/** Removes a file, a link or a folder with its content. No-op if it is missing. */
export async function removeFromHome(folder: string, path: string): Promise<void> {
  await withEntry(folder, path, { follows: "folders" }, async ({ location, facts }) => {
    if (facts !== null) await (facts.isDirectory() ? removeTree(location) : unlink(location).catch(nullIfMissing));
  }).catch(nullIfOutside);
}

/** Resolves the links of a file in a folder that only the operator writes to, such as links to a repository of settings. */
export async function followLinks(source: HomeFile["source"]): Promise<HomeFile["source"]> {
  const real = await realpath(join(source.folder, source.path)).catch(nullIfMissing);
  return real === null ? source : { folder: dirname(real), path: basename(real) };
}
