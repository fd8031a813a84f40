import { createHash, randomUUID } from "node:crypto";
import { stat, utimes } from "node:fs/promises";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeSessionFiles } from "../../core/storage/data-folder/remove-tree.ts";
import { namesIn, nullIfAbsent } from "../../core/util/files.ts";

/** Prefix of the IDs. No other random UUID has it, because it ends with the version 8. */
const PREFIX = "5c4a7c40-5c4a-8";
/** Time after which no check or sign-in uses its folder, in ms. */
const MAX_USE_MS = 3_600_000;

/**
 * Returns an ID for programs that start without a session, as for a check, a sign-in or a test run. The caller removes its folder.
 *
 * @param group any text, by which `scratchFolders` finds the folder
 */
export function scratchSessionId(group?: string): string {
  const prefix = group === undefined ? PREFIX : groupPrefix(group);
  return prefix + randomUUID().slice(prefix.length);
}

export function isScratchSession(id: string): boolean {
  return id.startsWith(PREFIX);
}

/** Lists the folders of a group, including those that an earlier process has left. */
export async function scratchFolders(layout: Layout, group: string): Promise<string[]> {
  const prefix = groupPrefix(group);
  return (await namesIn(layout.sessions)).filter((name) => name.startsWith(prefix)).map((id) => layout.session(id));
}

/** Keeps `removeScratchSessions` from removing the folders of a group, until the returned function is called. */
export function holdScratchFolders(layout: Layout, group: string): () => void {
  const touch = async () => Promise.all((await scratchFolders(layout, group)).map((folder) => utimes(folder, new Date(), new Date())));
  const timer = setInterval(() => void touch().catch(() => undefined), MAX_USE_MS / 4).unref();
  return () => clearInterval(timer);
}

function groupPrefix(group: string): string {
  const hash = createHash("sha256").update(group).digest("hex");
  return `${PREFIX}${hash.slice(0, 3)}-8${hash.slice(3, 6)}-${hash.slice(6, 10)}`;
}

/** Removes the folders of such IDs that killed gateways have left. They can contain a sign-in. */
export async function removeScratchSessions(layout: Layout, now: number): Promise<void> {
  for (const id of (await namesIn(layout.sessions)).filter(isScratchSession)) {
    const facts = await stat(layout.session(id)).catch(nullIfAbsent);
    if (facts !== null && now - facts.mtimeMs > MAX_USE_MS) await removeSessionFiles(layout, id);
  }
}
