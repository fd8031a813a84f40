import { readdir, realpath } from "node:fs/promises";
import { homedir } from "node:os";
import { posix, sep } from "node:path";
import { nullIfMissing, nullIfOutside, withFolder } from "../../files/workspace/workspace-path.ts";
import { readHomeFile, removeFromHome } from "../home/home-files.ts";
import type { ProjectFolders } from "../known-agents.ts";
import type { Environment } from "../process/process-environment.ts";
import type { AgentCopies } from "../runtime/agent-runtime.ts";

/**
 * Removes the files in which an agent has stored its copies. After a rewind, the folders of the workspace stay, because the agent may
 * already use them for a new session. Those of a user's project always stay: they have other conversations, too. Follows no link out of
 * the agent's home.
 *
 * @param environment environment of the agent
 */
export async function removeProjectFiles(folders: ProjectFolders, environment: Environment, { ids, session }: AgentCopies): Promise<void> {
  if (session === undefined) return;
  const named = environment[folders.homeVariable] || environment["HOME"] || homedir();
  const home = (await realpath(named).catch(nullIfMissing)) ?? named;
  const isOfCopy = (path: string) => ids.some((id) => posix.basename(path).includes(id.slice(0, folders.idLength)));
  const found = await findProjectFolders(folders, home, (workspace) =>
    // Each gateway of a cluster has another path for the workspace.
    session.project === undefined ? workspace.split(sep).includes(session.id) : workspace.trim() === session.project,
  );
  for (const folder of found) {
    if (session.isDeleted && session.project === undefined) await removeFromHome(home, folder);
    for (const { path, isFolder } of await homeEntries(home, folder)) {
      if (isOfCopy(path)) await removeFromHome(home, path);
      else if (isFolder) found.push(path);
    }
  }
}

async function findProjectFolders(
  { parents, marker }: ProjectFolders,
  home: string,
  isWanted: (workspace: string) => boolean,
): Promise<string[]> {
  const found: string[] = [];
  for (const parent of parents) {
    for (const { path } of await homeEntries(home, parent)) {
      const workspace = await readHomeFile(home, posix.join(path, marker));
      if (workspace && isWanted(workspace)) found.push(path);
    }
  }
  return found;
}

async function homeEntries(home: string, folder: string): Promise<{ path: string; isFolder: boolean }[]> {
  const entries = await withFolder(home, folder, {}, ({ location }) => readdir(location, { withFileTypes: true })).catch(nullIfOutside);
  return (entries ?? []).map((entry) => ({ path: posix.join(folder, entry.name), isFolder: entry.isDirectory() }));
}
