import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { EventLog } from "../../../packages/event-log/event-log.ts";
import { Log } from "../../../packages/event-log/log.ts";
import type { LogBroadcaster } from "../../../packages/event-log/log-broadcaster.ts";
import type { EventSource } from "../../../packages/event-log/replay.ts";
import { textFrames } from "../../../packages/event-log/text-frame.ts";
import { SECTION } from "../../../packages/event-log/wal-format.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import { ANY_EVENT, definitionOf, type RoomDefinition, storedEvents } from "../../../packages/rooms/src/core/definitions.ts";
import { headOf, seqOf } from "../../../packages/rooms/src/core/events.ts";
import type { HistorySelection, OpenedLog, Pruning, RemovedEvents, RoomStorage } from "../../../packages/rooms/src/core/storage.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { RoomSelection, SelectedEvents } from "../../core/storage/projections/room-database.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { DatabaseName } from "../../core/storage/sqlite/database-pool.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { exceededBound } from "../../core/util/json.ts";

export interface RoomLogsOptions extends Pick<ModuleContext, "storage" | "gate" | "now"> {
  readonly eventLog: EventLog;
  /** Publishes the commits of all rooms. */
  readonly broadcaster: LogBroadcaster;
}

/** A log in the database. */
export interface StoredLog {
  readonly logId: string;
  readonly roomId: string;
  /** 1 if it has events that retention has not examined. */
  readonly isUnpruned: number;
  /** Time at which its deletion was recorded, in Unix milliseconds; null if it was not. */
  readonly orphanedAt: number | null;
}

/** Events of a log that retention may remove. */
interface OldEvents {
  readonly logId: string;
  /** Unix milliseconds. */
  readonly before: number;
  /** Events up to this one exceed the size that the room may store. */
  readonly excessSeq: number;
}

const LOG = "(SELECT number FROM logs WHERE id = ?)";
/** Number of events that are copied at once. */
const BATCH_EVENTS = 200;

/** Logs of the rooms of a tenant. Events are committed to the write-ahead log, and applied to the tenant's `rooms.db`. */
export class RoomLogs implements RoomStorage {
  readonly parseJson = parseExact;
  readonly broadcaster: LogBroadcaster;
  readonly pageLength = pageLength;
  readonly #options: RoomLogsOptions;
  readonly #tenantId: string;
  protected readonly database: DatabaseName;
  readonly events: EventSource = {
    applyWal: () => this.#apply(),
    events: async (request) => {
      const { texts, stoppedAt } = await this.#read(request);
      return { frames: textFrames(texts), count: texts.length, lastSeq: stoppedAt ?? request.untilSeq };
    },
  };

  constructor(tenantId: string, options: RoomLogsOptions) {
    this.broadcaster = options.broadcaster;
    this.#options = options;
    this.#tenantId = tenantId;
    this.database = { kind: "rooms", tenantId };
  }

  async open(logId: string, roomId: string): Promise<OpenedLog> {
    const { eventLog, now } = this.#options;
    const { lastSeq, ...state } = await this.storage.openRoomLog(this.#tenantId, { logId, roomId, since: now() - LIMITS.roomRetention });
    return { ...state, log: new Log(eventLog, SECTION.roomEvents, this.#tenantId, logId, lastSeq) };
  }

  /** Reads committed events. */
  async select(selection: RoomSelection): Promise<SelectedEvents> {
    await this.#apply();
    return this.#read(selection);
  }

  async history({ logId, event, except = [], untilSeq, start, end }: HistorySelection): Promise<string[]> {
    const names = event === undefined ? { except } : { names: [event] };
    const range = { afterSeq: 0, untilSeq, skip: start, maxCount: end - start, maxBytes: LIMITS.eventsPageBytes };
    return (await this.select({ logId, ...names, ...range, isNewestFirst: true })).texts;
  }

  async prune({ logId, before, limits, otherwise }: Pruning): Promise<RemovedEvents> {
    await this.#apply();
    const others = { condition: "name NOT IN (SELECT value FROM json_each(?))", value: JSON.stringify(Object.keys(limits)) };
    const removals = (old: OldEvents) => [
      ...Object.entries(limits).flatMap(([name, limit]) => removal(old, name, { condition: "name = ?", value: name }, limit)),
      ...removal(old, ANY_EVENT, others, otherwise),
    ];
    const examined = `UPDATE logs SET pruned_seq = coalesce(
      (SELECT min(seq) - 1 FROM events WHERE log = number AND seq > pruned_seq AND ts >= ?), last_seq) WHERE id = ?`;
    await this.storage.transact(this.database, [{ sql: examined, params: [before, logId] }, ...removals({ logId, before, excessSeq: 0 })]);
    // Measured only now, so that events without history do not displace stored ones.
    const excessSeq = await this.#excessSeq(logId, before);
    if (excessSeq > 0) await this.storage.transact(this.database, removals({ logId, before, excessSeq }));
    const sql = `SELECT name, seq FROM removed WHERE log = ${LOG}`;
    const removed = await this.storage.query<{ name: string; seq: number }>(this.database, sql, [logId]);
    return Object.fromEntries(removed.map(({ name, seq }) => [name, seq]));
  }

  async delete(logId: string): Promise<void> {
    const statements = [`DELETE FROM events WHERE log = ${LOG}`, `DELETE FROM removed WHERE log = ${LOG}`, "DELETE FROM logs WHERE id = ?"];
    await this.storage.transact(
      this.database,
      statements.map((sql) => ({ sql, params: [logId] })),
    );
  }

  /** Returns the JSON of the events that a room keeps as its history, oldest first. */
  async stored(definition: RoomDefinition & { readonly logId: string }): Promise<string[]> {
    const left = new Map(definition.events.map((event) => [event, storedEvents(event)]));
    if (!left.values().some((limit) => limit > 0)) return [];
    const page = { logId: definition.logId, afterSeq: 0, isNewestFirst: true, maxCount: BATCH_EVENTS, maxBytes: LIMITS.eventsPageBytes };
    const found: string[] = [];
    let bytes = 0;
    for (let untilSeq = Number.MAX_SAFE_INTEGER; untilSeq > 0 && bytes < LIMITS.roomHistoryBytes;) {
      const { texts, stoppedAt } = await this.select({ ...page, untilSeq });
      for (const json of texts) {
        const event = definitionOf(definition, headOf(json).name);
        const limit = event === undefined ? 0 : (left.get(event) ?? 0);
        if (event === undefined || limit === 0) continue;
        left.set(event, limit - 1);
        bytes += Buffer.byteLength(json);
        found.push(json);
      }
      untilSeq = (stoppedAt ?? 1) - 1;
    }
    return found.reverse();
  }

  /** Returns the size of the events that an open log keeps as the history of its room. */
  async historyBytes(logId: string, { events }: RoomDefinition): Promise<number> {
    await this.#apply();
    const names = JSON.stringify(events.map(({ name }) => name));
    let total = 0;
    for (const event of events.filter((event) => storedEvents(event) > 0)) {
      const isAny = event.name === ANY_EVENT;
      const sql = `SELECT sum(size) AS bytes FROM (SELECT octet_length(json) AS size FROM events WHERE log = ${LOG}
        AND ${isAny ? "name NOT IN (SELECT value FROM json_each(?))" : "name = ?"} ORDER BY seq DESC LIMIT ?)`;
      const params = [logId, isAny ? names : event.name, storedEvents(event)];
      const [row] = await this.storage.query<{ bytes: number | null }>(this.database, sql, params);
      total += row?.bytes ?? 0;
    }
    return Math.min(total, LIMITS.roomHistoryBytes);
  }

  /** Creates a log with events, before its room exists. */
  async create(logId: string, roomId: string, events: readonly string[]): Promise<void> {
    await this.open(logId, roomId);
    await this.insert(logId, events);
  }

  /** Lists all logs. */
  async list(): Promise<StoredLog[]> {
    await this.#apply();
    const sql = "SELECT id AS logId, room_id AS roomId, pruned_seq < last_seq AS isUnpruned, orphaned_at AS orphanedAt FROM logs";
    return this.storage.query<StoredLog>(this.database, sql, []);
  }

  /** Records that the sweep may delete a log without a room. @param time Unix milliseconds; null to withdraw that */
  async markOrphaned(logId: string, time: number | null): Promise<void> {
    await this.storage.transact(this.database, [{ sql: "UPDATE logs SET orphaned_at = ? WHERE id = ?", params: [time, logId] }]);
  }

  /** Adds events to a log that takes no commits yet. */
  protected async insert(logId: string, events: readonly string[]): Promise<void> {
    for (let from = 0; from < events.length; from += BATCH_EVENTS) {
      await this.storage.transact(this.database, insertEvents(logId, events.slice(from, from + BATCH_EVENTS)));
    }
  }

  /** @throws GatewayError if the tenant is closed: its database must not be opened again */
  protected get storage(): Storage {
    this.#options.gate.check(this.#tenantId);
    return this.#options.storage;
  }

  /** Returns the newest of the events before a time that do not fit into `roomHistoryBytes`; 0 if all fit. */
  async #excessSeq(logId: string, before: number): Promise<number> {
    const sql = `SELECT max(seq) AS seq FROM (SELECT seq, sum(bytes) OVER (ORDER BY seq DESC) AS total
      FROM (SELECT seq, octet_length(json) AS bytes FROM events WHERE log = ${LOG} AND ts < ?)) WHERE total > ?`;
    const [row] = await this.storage.query<{ seq: number | null }>(this.database, sql, [logId, before, LIMITS.roomHistoryBytes]);
    return row?.seq ?? 0;
  }

  async #apply(): Promise<void> {
    await this.storage.applyRoomEvents(this.#tenantId);
  }

  async #read(selection: RoomSelection): Promise<SelectedEvents> {
    return this.storage.roomEvents(this.#tenantId, selection);
  }
}

/** Returns the statements that add events, at least one, to the end of a log. */
export function insertEvents(logId: string, events: readonly string[]): Statement[] {
  const sql = `INSERT INTO events (log, seq, name, ts, json) VALUES (${LOG}, ?, ?, ?, ?)`;
  const inserts = events.map((json) => {
    const { name, ts } = headOf(json);
    return { sql, params: [logId, seqOf(json), name, ts, json] };
  });
  return [...inserts, { sql: "UPDATE logs SET last_seq = (SELECT max(seq) FROM events WHERE log = number) WHERE id = ?", params: [logId] }];
}

/**
 * Returns the statements that remove the old events of a group, beyond its newest `limit` and up to `excessSeq`, and record the newest of
 * them.
 */
function removal(old: OldEvents, group: string, names: { condition: string; value: string }, limit: number): Statement[] {
  const { logId, before, excessSeq } = old;
  const ofGroup = `log = ${LOG} AND ${names.condition}`;
  const beyondLimit = `coalesce((SELECT seq FROM events WHERE ${ofGroup} ORDER BY seq DESC LIMIT 1 OFFSET ?), 0)`;
  const where = `${ofGroup} AND ts < ? AND seq <= max(${beyondLimit}, ?)`;
  const params = [logId, names.value, before, logId, names.value, limit, excessSeq];
  const record = `INSERT INTO removed SELECT log, ?, max(seq) FROM events WHERE ${where} GROUP BY log
    ON CONFLICT (log, name) DO UPDATE SET seq = max(seq, excluded.seq)`;
  return [
    { sql: record, params: [group, ...params] },
    { sql: `DELETE FROM events WHERE ${where}`, params },
  ];
}

/** Returns how many of the first events fit into a reply. Their values are limited too, because the gateway parses and serializes them. */
export function pageLength(events: readonly string[]): number {
  let [count, bytes] = [0, 0];
  for (const json of events) {
    bytes += Buffer.byteLength(json);
    if (bytes > LIMITS.eventsPageBytes) break;
    count++;
  }
  while (count > 1 && exceededBound(`[${events.slice(0, count).join()}]`, LIMITS.jsonValues) !== null) count = Math.ceil(count / 2);
  return count;
}
