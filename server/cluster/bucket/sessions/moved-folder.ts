import { readdir, rename } from "node:fs/promises";
import { readStoredSession } from "../../../agents/acp/session/agent-memory.ts";
import { KNOWN_HOMES, knownAgentNamed } from "../../../agents/known-agents.ts";
import { resolvePath } from "../../../agents/sandbox/mounts/resolve-path.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { withFolder } from "../../../files/workspace/workspace-path.ts";
import { MemoryFile } from "../../../sessions/agent/agent-files.ts";
import { CheckpointStore } from "../../../sessions/git/checkpoint-store.ts";

export function realWorkspace(layout: Layout, sessionId: string): string {
  return resolvePath(layout.workspace(sessionId))?.real ?? layout.workspace(sessionId);
}

/**
 * Corrects the absolute paths in a folder that was restored. The next checkpoint corrects the alternates of the workspace, the next start
 * the symlinks in the home, and the set-up command its output.
 *
 * @param former real path of the workspace when it was stored; null if the session will not run in this place
 */
export async function adaptToPlace(layout: Layout, sessionId: string, mirror: string | null, former: string | null): Promise<void> {
  if (mirror !== null) await CheckpointStore.open(layout.checkpoints(sessionId), mirror);
  const [workspace, memory] = [realWorkspace(layout, sessionId), new MemoryFile(layout, sessionId)];
  const stored = former === null || former === workspace ? null : await readStoredSession(memory);
  if (stored === null) return;
  // Claude Code names the folder of its conversations after the workspace.
  const name = workspace.replace(/[^a-zA-Z0-9]/g, "-");
  for (const parent of KNOWN_HOMES.flatMap(({ conversations = [] }) => conversations)) {
    // An agent that does not find its conversation receives it as text.
    await withFolder(layout.home(sessionId), parent, {}, async (folder) => {
      const own = (await readdir(folder.location)).find((one) => one.endsWith(sessionId) || one.endsWith(`${sessionId}-workspace`));
      if (own !== undefined) await rename(folder.entry(own), folder.entry(name));
    }).catch(() => undefined);
  }
  const staysInFolder = knownAgentNamed(stored.program ?? "")?.fork?.staysInFolder;
  await memory.write(JSON.stringify({ ...stored, ...(staysInFolder ? { attempts: 0 } : { movedTo: workspace }) }));
}
