import { readStoredSession } from "../../agents/acp/session/agent-memory.ts";
import type { FileLoss } from "../../core/storage/file-store/session-files.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { MemoryFile } from "../agent/agent-files.ts";
import { upToDateQuery } from "../history/history.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";

const LATER = `
  SELECT type FROM events WHERE seq > ? AND type IN ('files_lost', 'turn_started', 'session_rewound', 'conversation.started') ORDER BY seq`;

/** Continues a session whose folder is older than its log. Can be repeated. */
export async function reportLoss(storage: Storage, session: SessionRuntime, loss: FileLoss): Promise<void> {
  const { log } = session;
  const query = await upToDateQuery(storage, log.id);
  const later = (await query<{ type: string }>(LATER, [loss.afterSeq])).map(({ type }) => type);
  // Work after a report can be lost again before anything was stored.
  const isReported = later.at(-1) === "files_lost";
  const memory = new MemoryFile(storage.layout, log.id);
  const stored = later.every((type) => type === "files_lost") ? null : await readStoredSession(memory);
  // The agent's own copy of the conversation is outdated, so it receives that of the log.
  if (stored !== null) await memory.write(JSON.stringify({ ...stored, attempts: 0 }));
  await (await import("../../agents/podium/open-instance.ts")).markAsWorking(memory);
  // Otherwise the next turn reports the older files as its own changes.
  await session.workspace.filesPlaced("").catch(() => undefined);
  if (!isReported) session.append([{ type: "files_lost", ...loss }]);
  await log.whenCommitted(log.lastSeq);
}
