import { seqOf } from "../../../packages/rooms/src/core/events.ts";
import type { RemovedEvents } from "../../../packages/rooms/src/core/storage.ts";
import type { StoredLog } from "../../features/rooms/room-logs.ts";
import { leftCluster, type Query } from "../database/database.ts";
import { WRITER } from "../database/tables/core.ts";

/** A row of `room_logs`. */
export interface SavedLog {
  readonly id: string;
  readonly roomId: string;
  readonly epoch: string;
  readonly savedSeq: number;
  readonly prunedSeq: number;
  readonly removed: RemovedEvents;
  readonly orphanedAt: number | null;
}

/** State of a log after retention. */
export interface RetainedLog extends Pick<SavedLog, "savedSeq" | "prunedSeq" | "removed"> {
  /** Number of the last event. */
  readonly lastSeq: number;
  /** Numbers of the events up to `savedSeq` that are kept. */
  readonly kept: readonly number[];
}

/** Columns of a `SavedLog`. */
export const SAVED_LOG = `id, room_id AS "roomId", epoch, saved_seq AS "savedSeq", pruned_seq AS "prunedSeq", removed, orphaned_at AS "orphanedAt"`;

/** Number of events that are read or written at a time. */
export const PAGE_EVENTS = 200;

const OPEN = `
  WITH ${WRITER} INSERT INTO room_logs (id, tenant_id, room_id) SELECT $2, $3, $4 FROM writer
  ON CONFLICT (id) DO UPDATE SET tenant_id = excluded.tenant_id RETURNING ${SAVED_LOG}`;

const ADD = `
  WITH ${WRITER}, added AS (
    INSERT INTO room_events SELECT $2, seq, json FROM writer, unnest($3::bigint[], $4::text[]) AS event (seq, json) ON CONFLICT DO NOTHING
  ) SELECT FROM writer`;

/** A section ends where the next one begins. The one that has the event after `saved_seq` stays. */
const SETTLE = `
  WITH ${WRITER},
  saved AS (UPDATE room_logs SET saved_seq = $3, pruned_seq = $4, removed = $5 FROM writer WHERE id = $2 AND saved_seq <= $3),
  events AS (
    DELETE FROM room_events USING writer
    WHERE log_id = $2 AND seq IN (SELECT seq FROM room_events WHERE log_id = $2 AND seq <= $3 EXCEPT SELECT unnest($6::bigint[]))
  ),
  sections AS (
    DELETE FROM log USING writer
    WHERE log_id = $2 AND first_seq < CASE WHEN $7 THEN $3 + 1 ELSE (SELECT max(first_seq) FROM log WHERE log_id = $2 AND first_seq <= $3 + 1) END
  ) SELECT FROM writer`;

const DELETE = `
  WITH ${WRITER}, sections AS (DELETE FROM log USING writer WHERE log_id = $2), saved AS (DELETE FROM room_logs USING writer WHERE id = $2)
  SELECT FROM writer`;

const PURGE = `
  WITH ${WRITER}, saved AS (DELETE FROM room_logs USING writer WHERE tenant_id = $2 RETURNING id),
  sections AS (DELETE FROM log WHERE log_id IN (SELECT id FROM saved)) SELECT FROM writer`;

const MARK = `WITH ${WRITER}, marked AS (UPDATE room_logs SET orphaned_at = $3 FROM writer WHERE id = $2) SELECT FROM writer`;

const LIST = `
  SELECT id AS "logId", room_id AS "roomId", orphaned_at AS "orphanedAt",
    (pruned_seq < saved_seq OR EXISTS (SELECT FROM log WHERE log_id = id))::integer AS "isUnpruned"
  FROM room_logs WHERE tenant_id = $1`;

/** The tables of rooms, for the gateway that owns the rooms of a tenant. Every write can be repeated, and fails once the gateway is gone. */
export class RoomTable {
  readonly #query: Query;
  readonly #gatewayId: string;
  readonly #tenantId: string;

  constructor(query: Query, gatewayId: string, tenantId: string) {
    this.#query = query;
    this.#gatewayId = gatewayId;
    this.#tenantId = tenantId;
  }

  /** Returns a log, and creates it if it is missing. */
  open(logId: string, roomId: string): Promise<SavedLog> {
    return this.#write<SavedLog>(OPEN, logId, this.#tenantId, JSON.stringify(roomId));
  }

  list(): Promise<StoredLog[]> {
    return this.#query(LIST, [this.#tenantId]);
  }

  async hasLogs(): Promise<boolean> {
    return (await this.#query("SELECT FROM room_logs WHERE tenant_id = $1 LIMIT 1", [this.#tenantId])).length > 0;
  }

  /** Stores events. They count once `settle` has covered them. */
  async add(logId: string, events: readonly string[]): Promise<void> {
    await this.#write(ADD, logId, events.map(seqOf), events);
  }

  /** Removes what retention has removed, and the sections whose other events were added. */
  async settle(logId: string, { savedSeq, prunedSeq, removed, kept, lastSeq }: RetainedLog): Promise<void> {
    await this.#write(SETTLE, logId, savedSeq, prunedSeq, JSON.stringify(removed), kept, savedSeq === lastSeq);
  }

  async markOrphaned(logId: string, time: number | null): Promise<void> {
    await this.#write(MARK, logId, time);
  }

  async delete(logId: string): Promise<void> {
    await this.#write(DELETE, logId);
  }

  /** Deletes all logs. Any gateway may call it once the tenant is stopped. */
  async purge(): Promise<void> {
    await this.#write(PURGE, this.#tenantId);
  }

  async #write<Row>(sql: string, ...params: unknown[]): Promise<Row> {
    const [row] = await this.#query<Row>(sql, [this.#gatewayId, ...params]);
    if (row === undefined) throw leftCluster();
    return row;
  }
}

/** Yields the JSON of the saved events of a log in pages, oldest first. */
export async function* readSavedEvents(query: Query, { id, savedSeq }: SavedLog): AsyncGenerator<string[]> {
  const sql = `SELECT seq, json FROM room_events WHERE log_id = $1 AND seq > $2 AND seq <= $3 ORDER BY seq LIMIT ${PAGE_EVENTS}`;
  for (let afterSeq = 0; afterSeq < savedSeq;) {
    const rows = await query<{ seq: number; json: string }>(sql, [id, afterSeq, savedSeq]);
    if (rows.length > 0) yield rows.map(({ json }) => json);
    afterSeq = rows.at(-1)?.seq ?? savedSeq;
  }
}
