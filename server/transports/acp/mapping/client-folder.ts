import { posix, win32 } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

/** Start of a Windows path: a drive or a network share. */
const WINDOWS_ROOT = /^(?:[A-Za-z]:[\\/]|\\\\)/;

/** Returns the path rules of the client's operating system, derived from its folder. */
function pathRules(cwd: string): typeof posix {
  return WINDOWS_ROOT.test(cwd) ? win32 : posix;
}

/** Whether a client's folder is an absolute path on Windows or POSIX systems. */
export function isAbsoluteFolder(cwd: string): boolean {
  return WINDOWS_ROOT.test(cwd) || cwd.startsWith("/");
}

/**
 * Converts a path in the workspace to one in the client's folder. Only for display, not for access: the client's file system
 * cannot be checked.
 *
 * @param cwd absolute path of the client's folder
 * @param path relative to the workspace; an absolute path is outside and stays unchanged
 */
export function pathBelow(cwd: string, path: string): string {
  const { isAbsolute, join } = pathRules(cwd);
  return isAbsolute(path) ? path : join(cwd, path);
}

/** Converts a path in the workspace to a URI in the client's folder, see `pathBelow`. */
export function fileUriBelow(cwd: string, path: string): string {
  return pathToFileURL(pathBelow(cwd, path), { windows: pathRules(cwd) === win32 }).href;
}

/**
 * Converts a path in the workspace to one in the client's folder, for reading, writing or running a file there.
 *
 * @param path relative to the workspace
 * @returns null if the path would leave the client's folder. This includes characters that are special only on the client's
 *   system: on Windows, `\\` separates folders, and `:` denotes drives and streams
 */
export function hostedPath(cwd: string, path: string): string | null {
  const { isAbsolute, join, relative, sep } = pathRules(cwd);
  if (isAbsolute(path) || path.startsWith("/") || path.includes("\0")) return null;
  if (sep === "\\" && /[\\:]/.test(path)) return null;
  const found = join(cwd, path);
  const back = relative(cwd, found);
  return isAbsolute(back) || back === ".." || back.startsWith(`..${sep}`) ? null : found;
}

/**
 * Converts a client's URI to a path in the workspace.
 *
 * @param cwd absolute path of the client's folder
 * @returns path relative to the workspace, separated by `/`, with the query and fragment of the URI; `.` for the folder
 *   itself; null if the URI is not a file in the folder
 */
export function workspacePathOf(cwd: string, uri: string): string | null {
  if (!/^file:/i.test(uri) || !URL.canParse(uri)) return null;
  const url = new URL(uri);
  const rules = pathRules(cwd);
  const path = filePathOf(url, rules);
  const found = path === null ? null : rules.relative(cwd, path);
  if (found === null || rules.isAbsolute(found) || found === ".." || found.startsWith(`..${rules.sep}`)) return null;
  return (found.split(rules.sep).join("/") || ".") + url.search + url.hash;
}

/** Returns null if a URI is not a valid file path on the client's system, for example because it contains an escaped `/`. */
function filePathOf(url: URL, rules: typeof posix): string | null {
  try {
    return fileURLToPath(url, { windows: rules === win32 });
  } catch {
    return null;
  }
}
