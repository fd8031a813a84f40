import { readdir, readFile, rm } from "node:fs/promises";
import { homedir } from "node:os";
import { basename, join, sep } from "node:path";
import type { ProjectFolders } from "../known-agents.ts";
import type { Environment } from "../process/process-environment.ts";
import type { AgentCopies } from "../runtime/agent-runtime.ts";

/**
 * Removes the files in which an agent has stored its copies. After a rewind, the folders of the workspace stay, because the agent may
 * already use them for a new session.
 *
 * @param environment environment of the agent
 */
export async function removeProjectFiles(folders: ProjectFolders, environment: Environment, { ids, session }: AgentCopies): Promise<void> {
  if (session === undefined) return;
  const home = environment[folders.homeVariable] || environment["HOME"] || homedir();
  const isOfCopy = (path: string) => ids.some((id) => basename(path).includes(id.slice(0, folders.idLength)));
  for (const folder of await foldersOf(folders, home, session.id)) {
    const paths = session.isDeleted ? [""] : (await readdir(folder, { recursive: true })).filter(isOfCopy);
    for (const path of paths) await rm(join(folder, path), { recursive: true, force: true });
  }
}

/** Finds the folders of a session by its ID, because each gateway of a cluster has another path for the workspace. */
async function foldersOf({ parents, marker }: ProjectFolders, home: string, sessionId: string): Promise<string[]> {
  const found: string[] = [];
  for (const parent of parents) {
    for (const name of await readdir(join(home, parent)).catch(() => [])) {
      const folder = join(home, parent, name);
      const workspace = await readFile(join(folder, marker), "utf8").catch(() => "");
      if (workspace.split(sep).includes(sessionId)) found.push(folder);
    }
  }
  return found;
}
