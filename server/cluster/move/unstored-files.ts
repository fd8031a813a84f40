import { mkdir, writeFile } from "node:fs/promises";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import type { FileLoss } from "../../core/storage/file-store/session-files.ts";
import { unstoredKey } from "../bucket/sessions/unstored-claims.ts";
import type { Query } from "../database/database.ts";
import { sessionIdsIn } from "../operators/session-ids.ts";

/** A session whose stored files may be older than its log. */
export interface LaggingSession {
  readonly sessionId: string;
  readonly seq: number;
  readonly storedAt: number | null;
  /** False while a running gateway stores it as usual, as in a turn, and if its disk is known to be lost. */
  readonly isUnstored: boolean;
}

const LAGGING = `
  SELECT session_id AS "sessionId", seq, stored_at AS "storedAt", unstored_in IS NOT NULL AND (
      EXISTS (SELECT FROM claims WHERE key = ${unstoredKey("session_id")})
      OR NOT EXISTS (
        SELECT FROM claims JOIN gateways ON id = owner JOIN beats ON gateway = id
        WHERE key = 'session/' || session_id AND at > now() - takeover_ms * interval '1 ms')) AS "isUnstored"
  FROM session_files WHERE unstored_in IS NOT NULL OR is_lost ORDER BY session_id`;

/**
 * Returns the sessions of which a copy of the cluster may lack changes. Needs no bucket.
 *
 * @throws StorageError if changes are only on a worker's disk, unless their loss is accepted
 */
export async function findLaggingSessions(query: Query, acceptsLoss: boolean): Promise<LaggingSession[]> {
  const existing = new Set([...(await sessionIdsIn(query)).values()].flat());
  const lagging = (await query<LaggingSession>(LAGGING)).filter(({ sessionId }) => existing.has(sessionId));
  const unstored = unstoredIds(lagging);
  if (unstored.length === 0 || acceptsLoss) return lagging;
  const remedy =
    "Let their workers run until the bucket has them, or pass --accept-loss to leave them out, which needs a bucket that can be read.";
  throw new StorageError("failed", `Changes of these sessions are only on the disks of their workers: ${unstored.join(", ")}. ${remedy}`);
}

export function unstoredIds(sessions: readonly LaggingSession[]): string[] {
  return sessions.filter(({ isUnstored }) => isUnstored).map(({ sessionId }) => sessionId);
}

/** Makes the sessions of a copy report `files_lost` when they are loaded. */
export async function recordLosses(layout: Layout, sessions: readonly LaggingSession[]): Promise<void> {
  for (const { sessionId, seq, storedAt } of sessions) {
    const loss: FileLoss = { afterSeq: seq, ...(storedAt !== null && { storedAt }) };
    await mkdir(layout.session(sessionId), { recursive: true });
    await writeFile(layout.lossRecord(sessionId), JSON.stringify(loss));
  }
}
