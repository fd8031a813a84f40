import { posix } from "node:path";

/**
 * Converts a path reported by an agent to one relative to the workspace. A path outside the workspace stays absolute. Only
 * for display, not for access: the file system is not checked.
 *
 * @param root absolute path of the workspace
 */
export function relativeLocation(root: string, path: string): string {
  if (!path.startsWith("/")) return path;
  const plain = /\/(?:\.{0,2})(?:\/|$)/.test(path) ? posix.normalize(path) : path;
  if (plain.startsWith(root) && plain[root.length] === "/") return plain.slice(root.length + 1) || ".";
  return plain === root ? "." : plain;
}
