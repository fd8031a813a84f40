import { serializeSessionCreated } from "../../../generated/gateway/serializers.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { type Actor, journalEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { countItem, quotaExceeded } from "../../files/uploads/quota.ts";
import { PrivatePaths } from "../../files/workspace/versions/private-paths.ts";
import { restorePermissions } from "../../files/workspace/versions/write-version.ts";
import { auditedSession } from "../../sessions/audited-session.ts";
import { audienceOf } from "../../sessions/log/broadcaster.ts";
import { type SessionRecord, toSession } from "../../sessions/session-record.ts";
import { insertSession } from "../../sessions/session-store.ts";
import { sessionEntries } from "./archive/archive-format.ts";
import type { MeasuredSession } from "./archive/archive-import.ts";
import { restoreRepository, withOwnSource } from "./imported-checkpoints.ts";
import type { ImportedItems } from "./imported-items.ts";
import type { ImportContext } from "./parts/archive-part.ts";
import type { TransferServices } from "./transfer-services.ts";

/**
 * Adds sessions whose folders are complete. The order is: record the intent, store files and logs, insert the rows. A session therefore
 * appears whole or not at all, and `removeUnregistered` finds every folder that a crash leaves.
 */
export async function placeSessions(read: readonly MeasuredSession[], run: ImportContext, items: ImportedItems, actor: Actor) {
  const { uploads, sessionStore, broadcaster, tenantId, job, staging } = run;
  const sessions = await Promise.all(read.map((session) => withOwnSource(session, run)));
  const records = sessions.flatMap(({ record }) => record ?? []);
  if (records.length === 0) return;
  const ids = records.map(({ id }) => id);
  const statements = () => records.flatMap((record) => registration(record, job.id, actor, run.now()));
  const sizes = read.flatMap(({ id, record, bytes }) => (record === null ? [] : countItem("session", id, bytes)));
  const total = read.reduce((sum, { bytes }) => sum + bytes, 0);
  const commit = await uploads.quota.admit(tenantId, total, "next part of the import");
  await items.begin("sessions", ids);
  await (await sessionStore()).add(tenantId, records, staging, async () => {
    for (const session of sessions) await restoreRepository(session, run);
    const { layout, files } = run.storage;
    for (const id of ids) await restorePermissions(layout.workspace(id), (await PrivatePaths.read(layout, id)).all);
    for (const id of ids) await files.sessions.store(tenantId, id);
    await commit([...statements(), ...sizes]);
  });
  for (const record of records)
    await broadcaster.announceEverywhere(textFrame(serializeSessionCreated({ session: toSession(record) })), audienceOf(tenantId, record));
}

function registration(record: SessionRecord, importId: string, actor: Actor, importedAt: number): Statement[] {
  const { id, agentType, lastSeq } = record;
  const change = { before: null, after: auditedSession(record) };
  return [
    insertSession({ ...record, copiedSeq: lastSeq, importedAt }),
    journalEntry(actor, { type: "session.imported", subject: `sessions/${id}`, data: { agentType, importId }, ...change }),
  ];
}

/** Removes the sessions that imports of a tenant have stored without inserting their rows. None of its imports may be placing sessions. */
export async function removeUnregistered({ storage, sessionStore }: TransferServices, tenantId: string): Promise<void> {
  const registry = { kind: "registry", tenantId } as const;
  // @reads sessions: a deletion must not include a session that was registered since the query.
  const unregistered = "imported_items WHERE kind = 'sessions' AND (SELECT 1 FROM sessions WHERE id = key) IS NULL";
  if (!storage.hasRegistry(tenantId)) return;
  const rows = await storage.query<{ key: string }>(registry, `SELECT key FROM ${unregistered}`, []);
  for (const { key: sessionId } of rows) await (await sessionStore()).discard(tenantId, sessionId);
  if (rows.length > 0) await storage.transact(registry, [{ sql: `DELETE FROM ${unregistered}`, params: [] }]);
}

/** Returns a function that keeps the sessions of an import that fit into the quota. It reports and discards the others. */
export async function fittingSessions({ uploads, tenantId, tally, staging, fileName }: ImportContext) {
  const usage = await uploads.usage(tenantId);
  return async (sessions: readonly MeasuredSession[]): Promise<MeasuredSession[]> => {
    const fitting: MeasuredSession[] = [];
    for (const session of sessions) {
      const { id, originalId, record, bytes } = session;
      if (record === null || usage.totalBytes + bytes <= usage.quotaBytes) {
        usage.totalBytes += bytes;
        fitting.push(session);
        continue;
      }
      const entry = originalId === null ? fileName : sessionEntries(originalId).session;
      tally.fail("sessions", { entry }, quotaExceeded("session", bytes, usage).message);
      for (const path of staging.foldersOf(id)) await removeTree(path);
    }
    return fitting;
  };
}
