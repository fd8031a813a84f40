import { LIMITS } from "../../../generated/gateway/limits.ts";
import { listFolder } from "./workspace.ts";
import { nullIfOutside, resolveInside, withEntry } from "./workspace-path.ts";

/**
 * Returns the links and folders that are in the way of a file, innermost first. Returns null if a file that stays is in the way.
 *
 * @param deletions paths of the files that do not stay
 */
export async function findObstacles(workspace: string, path: string, deletions: ReadonlySet<string>): Promise<string[] | null> {
  // Find the innermost entry on the way whose own folders are real.
  for (let at = path; at !== ""; at = at.slice(0, Math.max(at.lastIndexOf("/"), 0))) {
    const entry = await withEntry(workspace, at, { follows: "none" }, async ({ facts }) => ({ facts })).catch(nullIfOutside);
    if (entry === null) continue;
    const { facts } = entry;
    if (facts?.isSymbolicLink()) return at === path ? [] : [at];
    if (at !== path) return facts === null || facts.isDirectory() || deletions.has(at) ? [] : null;
    if (!facts?.isDirectory()) return [];
    const inner = await listFolder(workspace, path, Number.POSITIVE_INFINITY, LIMITS.workspaceFiles);
    if (inner.length >= LIMITS.workspaceFiles || inner.some((one) => one.type === "file" && !deletions.has(one.path))) return null;
    return [...inner.flatMap((one) => (one.type === "file" ? [] : [one.path])).reverse(), path];
  }
  // The workspace is missing, or was replaced by a link.
  return resolveInside(workspace, "").then(() => [], nullIfOutside);
}
