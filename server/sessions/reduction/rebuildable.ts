import { isUtf8 } from "node:buffer";
import type { Stats } from "node:fs";
import { lstat, readdir } from "node:fs/promises";
import { posix } from "node:path";
import type { OpenFolder } from "../../core/util/open-folder.ts";
import { hasDependencies, IgnoredFolders } from "../../files/workspace/ignored-folders.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { withEntry, withFolder } from "../../files/workspace/workspace-path.ts";

/* Decides which ignored folders of a workspace can be rebuilt. In doubt, a folder cannot. */

/** Folders that a build creates whenever they are missing. Others declare that with a `CACHEDIR.TAG`. */
const BUILD_CACHE = /(^|\/)\.(next|nuxt|parcel-cache|svelte-kit|turbo)$/;
/** Folders that appear among dependencies when they are used. */
const INNER_CACHE = /^(__pycache__|\.cache|\.tmp|\.vite|\.vite-temp|\.vitest)$/;
/** Files that npm, pnpm and Yarn write again even if an installation changes nothing. */
const INSTALL_MARKS = [".package-lock.json", ".modules.yaml", ".pnpm-workspace-state-v1.json", ".yarn-integrity", ".yarn-state.yml"];
/** Size below which other folders than dependencies stay, in bytes. They may hold hooks or generated keys. */
const MIN_BYTES = 64 * 1024;
/** Time by which the timestamps of one change can differ. */
const TICK_MS = 10;

/** Whether a folder is a virtual environment of Python, whose scripts name its absolute path. */
export async function isVirtualEnvironment(workspace: string, path: string): Promise<boolean> {
  return posix.basename(path) === ".venv" || (await statWorkspaceEntry(workspace, `${path}/pyvenv.cfg`)) !== null;
}

export async function isBuildCache(workspace: string, path: string): Promise<boolean> {
  if (BUILD_CACHE.test(path)) return true;
  const isTagged = (await statWorkspaceEntry(workspace, `${path}/CACHEDIR.TAG`).catch(nullIfUnreadable)) !== null;
  return isTagged && !hasDependencies(path) && !(await isVirtualEnvironment(workspace, path));
}

/**
 * Whether a folder is exactly as a set-up command left it at a time. A later installation counts as a change, because its files cannot be
 * distinguished from edits.
 *
 * @param minBytes size below which the result is false, except for dependencies
 */
export async function isAsBuilt(workspace: string, path: string, builtAt: number, minBytes = MIN_BYTES): Promise<boolean> {
  const isDependency = hasDependencies(path);
  let bytes = 0;
  const isUnchanged = async (folder: OpenFolder, own: Stats): Promise<boolean> => {
    // A deletion or a move shows only in the time of the folder, unless that is the time at which a cache appeared.
    let hasSameNames = writtenAt(own) <= builtAt;
    for (const raw of await readdir(folder.location, "buffer")) {
      if (!isUtf8(raw)) return false;
      const name = raw.toString();
      const facts = await lstat(folder.entry(name));
      if (isDependency && (facts.isDirectory() ? INNER_CACHE.test(name) : INSTALL_MARKS.includes(name))) {
        hasSameNames ||= Math.abs(own.mtimeMs - (facts.birthtimeMs || facts.mtimeMs)) <= TICK_MS;
        continue;
      }
      // `chmod`, `mv` and `cp -p` keep the time of writing. A new hard link elsewhere, or a copy of the data folder, changes the status too.
      const isCopy = facts.birthtimeMs > builtAt && writtenAt(own) <= builtAt;
      const hasNewStatus = facts.ctimeMs > builtAt && !isCopy && (facts.isDirectory() ? writtenAt(facts) <= builtAt : facts.nlink === 1);
      if (hasNewStatus || (!facts.isDirectory() && writtenAt(facts) > builtAt)) return false;
      if (!facts.isDirectory()) bytes += facts.size;
      else if (!(await (await folder.child(name)).use((child) => isUnchanged(child, facts)))) return false;
    }
    return hasSameNames;
  };
  const isSame = await withEntry(workspace, path, { follows: "none" }, async ({ folder, name, facts }) => {
    if (builtAt === 0 || !facts?.isDirectory()) return false;
    return (await folder.child(name)).use((child) => isUnchanged(child, facts));
  }).catch(nullIfUnreadable);
  return isSame === true && (isDependency || bytes >= minBytes);
}

/**
 * Returns the ignored folders of a workspace, and the files and symlinks outside of them that were written since a time.
 *
 * @param opened ignored folders that count as ordinary ones
 */
export async function listWorkspace(workspace: string, since: number | null = null, opened: readonly string[] = []) {
  const ignored = new IgnoredFolders(workspace, []);
  const found = { folders: [] as string[], files: [] as string[] };
  const walk = async (folder: OpenFolder, parent: string, isOpened: boolean): Promise<void> => {
    const entries = await readdir(folder.location, { withFileTypes: true });
    ignored.noteListing(parent, entries);
    const files = since === null ? [] : entries.filter((entry) => entry.isFile() || entry.isSymbolicLink());
    const facts = await Promise.all(files.map(({ name }) => lstat(folder.entry(name)).catch(nullIfUnreadable)));
    for (const [index, { name }] of files.entries()) {
      if ((facts[index]?.ctimeMs ?? -1) >= (since ?? 0)) found.files.push(posix.join(parent, name));
    }
    for (const { name } of entries.filter((entry) => entry.isDirectory() && entry.name !== ".git")) {
      const path = posix.join(parent, name);
      const opens = isOpened || opened.includes(path);
      const enter = async () => (await folder.child(name)).use((child) => walk(child, path, opens));
      if (!opens && (await ignored.has(path))) found.folders.push(path);
      else await enter().catch(nullIfUnreadable);
    }
  };
  await withFolder(workspace, "", {}, (root) => walk(root, "", false));
  return found;
}

/** Handler for errors: returns null for an entry that is gone, or that the gateway may not read or change. */
export function nullIfUnreadable(error: NodeJS.ErrnoException): null {
  if (!/^E(NOENT|NOTDIR|ACCES|PERM|LOOP|NAMETOOLONG)$/.test(error.code ?? "")) throw error;
  return null;
}

/** Backups keep whole seconds. */
function writtenAt({ mtimeMs }: Stats): number {
  return mtimeMs % 1000 === 0 ? mtimeMs + 999 : mtimeMs;
}
