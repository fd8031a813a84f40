import { existsSync } from "node:fs";
import { mkdir, rename } from "node:fs/promises";
import { dirname } from "node:path";
import { serializeSessionCreated } from "../../generated/gateway/serializers.ts";
import { textFrame } from "../../log/text-frame.ts";
import { auditedSession } from "../sessions/audited-session.ts";
import { insertSession, type SessionRecord, toSession } from "../sessions/session-record.ts";
import { journalEntry, type Origin } from "../storage/journal-entry.ts";
import { Layout } from "../storage/layout.ts";
import { removeTree } from "../storage/remove-tree.ts";
import type { Statement } from "../storage/requests.ts";
import type { Storage } from "../storage/storage.ts";
import type { ImportedItems } from "./imported-items.ts";
import type { TransferRun } from "./transfer-services.ts";

const COMPLETE = `
  UPDATE sessions SET archived = ?, status = ?, last_seq = ?, copied_seq = ?, input_tokens = ?, output_tokens = ?, cost_amount = ?,
    cost_currency = ?
  WHERE id = ?`;

/**
 * Adds sessions whose folders are complete. The order is: record the intent, move the folders, insert the rows. A session therefore
 * appears whole or not at all, and `removeUnregistered` finds every folder that a crash leaves.
 */
export async function placeSessions(records: readonly SessionRecord[], run: TransferRun, items: ImportedItems, origin: Origin) {
  const { storage, broadcaster, tenantId, job, folder } = run;
  const { layout } = storage;
  const [first] = records;
  if (first === undefined) return;
  const staging = new Layout(folder);
  const ids = records.map(({ id }) => id);
  await items.begin("sessions", ids);
  await mkdir(dirname(layout.session(first.id)), { recursive: true });
  // One at a time: commits of turns use the same pool of threads.
  for (const id of ids) await rename(staging.session(id), layout.session(id));
  await storage.transact(
    { kind: "registry", tenantId },
    records.flatMap((record) => registration(record, job.id, origin)),
  );
  for (const record of records)
    await broadcaster.announceEverywhere(textFrame(serializeSessionCreated({ session: toSession(record) })), { tenantId });
}

function registration(record: SessionRecord, importId: string, origin: Origin): Statement[] {
  const { id, agentType, archived, status, lastSeq, inputTokens, outputTokens, cost } = record;
  const totals = [status, lastSeq, lastSeq, inputTokens, outputTokens, cost?.amount ?? null, cost?.currency ?? null];
  const change = { before: null, after: auditedSession(record) };
  return [
    insertSession(record),
    { sql: COMPLETE, params: [archived ? 1 : 0, ...totals, id] },
    journalEntry(origin, { type: "session.imported", subject: `sessions/${id}`, data: { agentType, importId }, ...change }),
  ];
}

/** Removes the folders that imports of a tenant have moved without inserting their rows. None of its imports may be placing sessions. */
export async function removeUnregistered(storage: Storage, tenantId: string): Promise<void> {
  const { layout } = storage;
  const registry = { kind: "registry", tenantId } as const;
  const unregistered = "imported_items WHERE kind = 'sessions' AND key NOT IN (SELECT id FROM sessions)";
  if (!existsSync(layout.registry(tenantId))) return;
  const rows = await storage.query<{ key: string }>(registry, `SELECT key FROM ${unregistered}`, []);
  for (const { key: sessionId } of rows) {
    if (!existsSync(layout.sessionDatabase(sessionId))) continue;
    const session = { kind: "session", sessionId } as const;
    // If the crash came before the move, another tenant may have taken the ID.
    const own = await storage.query(session, "SELECT 1 FROM session WHERE tenant_id = ?", [tenantId]);
    await storage.release(session);
    if (own.length === 0) continue;
    // A folder is recognized by its database, so it must not be left half removed.
    await mkdir(layout.incoming, { recursive: true });
    const moved = `${layout.incoming}/${sessionId}`;
    await rename(layout.session(sessionId), moved);
    await removeTree(moved);
  }
  if (rows.length > 0) await storage.transact(registry, [{ sql: `DELETE FROM ${unregistered}`, params: [] }]);
}
