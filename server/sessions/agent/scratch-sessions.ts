import { randomUUID } from "node:crypto";
import { stat } from "node:fs/promises";
import type { Layout } from "../../core/storage/layout.ts";
import { removeTree } from "../../core/storage/remove-tree.ts";
import { namesIn, nullIfAbsent } from "../../core/util/missing-files.ts";

/** Prefix of the IDs. No other random UUID has it, because it ends with the version 8. */
const PREFIX = "5c4a7c40-5c4a-8";
/** Time after which no check or sign-in uses its folder, in ms. */
const MAX_USE_MS = 3_600_000;

/** Returns an ID for an agent that starts without a session, as for a check or a sign-in. The caller removes its folder. */
export function scratchSessionId(): string {
  return PREFIX + randomUUID().slice(PREFIX.length);
}

/** Removes the folders of such IDs that killed gateways have left. They can contain a sign-in. */
export async function removeScratchSessions(layout: Layout, now: number): Promise<void> {
  for (const id of (await namesIn(layout.sessions)).filter((name) => name.startsWith(PREFIX))) {
    const facts = await stat(layout.session(id)).catch(nullIfAbsent);
    if (facts !== null && now - facts.mtimeMs > MAX_USE_MS) await removeTree(layout.session(id));
  }
}
