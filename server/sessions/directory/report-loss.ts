import { rm } from "node:fs/promises";
import { readStoredSession } from "../../agents/acp/session/agent-memory.ts";
import type { FileLoss } from "../../core/storage/file-store/session-files.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { readIfExists } from "../../core/util/files.ts";
import { parsedRecord } from "../../core/util/json.ts";
import { MemoryFile } from "../agent/agent-files.ts";
import { type Query, upToDateQuery } from "../history/history.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";

const LATER = `
  SELECT type FROM events WHERE seq > ? AND type IN ('files_lost', 'turn_started', 'session_rewound', 'conversation.started') ORDER BY seq`;

const LAST_WARNING = "SELECT type FROM events WHERE type IN ('files_unstored', 'files_stored', 'files_lost') ORDER BY seq DESC LIMIT 1";

/** Whether the log of a session ends with the warning of `files_unstored` in force. */
export async function warnsOfUnstoredFiles(query: Query): Promise<boolean> {
  return (await query<{ type: string }>(LAST_WARNING, []))[0]?.type === "files_unstored";
}

/** Reports the loss of a disk, and the one that a backup or an export has recorded in the session's folder. Can be repeated. */
export async function reportLosses(storage: Storage, session: SessionRuntime, ofDisk: FileLoss | null): Promise<void> {
  const path = storage.layout.lossRecord(session.record.id);
  const recorded = parsedRecord((await readIfExists(path)) ?? "") as FileLoss | null;
  // The recorded one is older.
  const loss = recorded ?? ofDisk;
  if (loss !== null) await reportLoss(storage, session, loss);
  if (recorded !== null) await rm(path, { force: true });
}

/** Continues a session whose folder is older than its log. */
async function reportLoss(storage: Storage, session: SessionRuntime, loss: FileLoss): Promise<void> {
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
