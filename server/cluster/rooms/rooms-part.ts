import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { epochAfterLoss } from "../../../packages/event-log/epoch.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { seqOf } from "../../../packages/rooms/src/core/events.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { applyRoomSection, openRoomLog, selectRoomEvents } from "../../core/storage/projections/room-database.ts";
import { readFileIdentity } from "../../core/storage/projections/session-database.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { DatabasePool, type OpenDatabase } from "../../core/storage/sqlite/database-pool.ts";
import { readCrashedLogs } from "../../core/storage/wal/open-logs.ts";
import { MIGRATIONS } from "../../features/migrations.ts";
import { insertEvents } from "../../features/rooms/room-logs.ts";
import type { DataPart } from "../database/data-part.ts";
import type { Query } from "../database/database.ts";
import { readLog } from "../logs/log-table.ts";
import { LOCAL_LOG, type LocalLog, restoreState } from "./copy-statements.ts";
import { PAGE_EVENTS, readSavedEvents, SAVED_LOG, type SavedLog } from "./room-table.ts";

const ADD_LOG = `
  INSERT INTO room_logs (id, tenant_id, room_id, epoch, saved_seq, pruned_seq, removed, orphaned_at) VALUES ($1, $2, $3, $4, $5, $6, $7, $8)`;
const ADD_EVENTS = "INSERT INTO room_events SELECT $1, * FROM unnest($2::bigint[], $3::text[])";

/** The events of rooms and inboxes. Their numbers and epochs stay, so clients continue with their cursors. */
export const ROOMS_PART: DataPart = {
  async import({ dataDir, tenantIds, query, report }) {
    const layout = new Layout(dataDir);
    const mayHaveLostEvents = await readCrashedLogs(layout.openLogs);
    const pool = new DatabasePool({ layout, migrations: MIGRATIONS, capacity: 1, readonly: true });
    let count = 0;
    try {
      for (const tenantId of tenantIds) {
        if (existsSync(layout.parkedRoomEvents(tenantId))) {
          throw new StorageError("corrupt", `The rooms.db of the tenant ${tenantId} is damaged. Repair it, and start the gateway once.`);
        }
        const database = pool.find({ kind: "rooms", tenantId });
        if (database === undefined) continue;
        const logs = database.statement(LOCAL_LOG).all() as LocalLog[];
        for (const log of logs) {
          const epoch = mayHaveLostEvents(log.id) ? epochAfterLoss(log.epoch, log.lastSeq) : log.epoch;
          await importLog(database, tenantId, { ...log, epoch }, query);
        }
        count += logs.length;
      }
    } finally {
      pool.close();
    }
    report(`Logs of rooms: ${count}`);
  },

  async export({ dataDir, tenantIds, query, report }) {
    const pool = new DatabasePool({ layout: new Layout(dataDir), migrations: MIGRATIONS, capacity: 1, readonly: false });
    let count = 0;
    try {
      for (const tenantId of tenantIds) {
        const logs = await query<SavedLog>(`SELECT ${SAVED_LOG} FROM room_logs WHERE tenant_id = $1`, [tenantId]);
        for (const log of logs) await exportLog(pool.get({ kind: "rooms", tenantId }), log, query);
        count += logs.length;
      }
    } finally {
      pool.close();
    }
    report(`Logs of rooms: ${count}`);
  },
};

async function importLog(database: OpenDatabase, tenantId: string, log: LocalLog, query: Query): Promise<void> {
  const { id: logId, roomId, lastSeq, prunedSeq, removed, orphanedAt } = log;
  // A file that was restored from a backup starts a new epoch, as it does when a gateway opens it.
  const epoch = log.fileIdentity === readFileIdentity(database.path) ? log.epoch : randomUUID();
  await query(ADD_LOG, [logId, tenantId, JSON.stringify(roomId), epoch, lastSeq, prunedSeq, removed, orphanedAt]);
  const page = { logId, untilSeq: lastSeq, maxCount: PAGE_EVENTS, maxBytes: Number.MAX_SAFE_INTEGER };
  for (let afterSeq = 0; afterSeq < lastSeq;) {
    const { texts, stoppedAt } = selectRoomEvents(database, { ...page, afterSeq });
    await query(ADD_EVENTS, [logId, texts.map(seqOf), texts]);
    afterSeq = stoppedAt ?? lastSeq;
  }
}

async function exportLog(database: OpenDatabase, log: SavedLog, query: Query): Promise<void> {
  const run = (statements: readonly Statement[]) =>
    database.transaction(() => {
      for (const { sql, params } of statements) database.statement(sql).run(...params);
    });
  openRoomLog(database, { logId: log.id, roomId: log.roomId, since: 0 });
  for await (const events of readSavedEvents(query, log)) run(insertEvents(log.id, events));
  run(restoreState(log));
  for await (const sections of readLog(query, log.id, 0)) {
    database.transaction(() => {
      for (const section of sections) applyRoomSection(database, section);
    });
  }
}
