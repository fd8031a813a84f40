import type { EventLog } from "../../../packages/event-log/event-log.ts";
import { Log } from "../../../packages/event-log/log.ts";
import { SECTION } from "../../../packages/event-log/wal-format.ts";
import type { RoomDefinition } from "../../../packages/rooms/src/core/definitions.ts";
import type { OpenedLog, Pruning, RemovedEvents } from "../../../packages/rooms/src/core/storage.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { RoomLogs, type RoomLogsOptions, type StoredLog } from "../../features/rooms/room-logs.ts";
import type { Cluster } from "../cluster.ts";
import { LOCAL_LOG, type LocalLog, restoreState } from "./copy-statements.ts";
import { PAGE_EVENTS, RoomTable, readSavedEvents } from "./room-table.ts";

// @reads logs, removed, events: compares the copy of a log with PostgreSQL.
const KEPT = "SELECT json_group_array(seq) AS seqs FROM events WHERE log = (SELECT number FROM logs WHERE id = ?) AND seq <= ?";

/**
 * Logs of the rooms of a tenant in a cluster, for as long as this gateway owns them. `rooms.db` is a copy: a log is restored into it on
 * first use, and what retention removes from it is then removed from PostgreSQL.
 */
export class SharedRoomLogs extends RoomLogs {
  readonly #cluster: Cluster;
  readonly #options: RoomLogsOptions;
  readonly #tenantId: string;
  readonly #table: RoomTable;
  /** The logs that were restored, each with its `saved_seq`. */
  readonly #savedSeqs = new Map<string, number>();
  readonly #queue = new SerialQueue();
  readonly #running = new Set<Promise<unknown>>();
  #isClosed = false;

  constructor(cluster: Cluster, tenantId: string, options: RoomLogsOptions) {
    super(tenantId, options);
    this.#cluster = cluster;
    this.#options = options;
    this.#tenantId = tenantId;
    this.#table = new RoomTable(cluster.database.query, cluster.id, tenantId);
  }

  override open(logId: string, roomId: string): Promise<OpenedLog> {
    return this.#inTurn(logId, async () => {
      await this.#restore(logId, roomId);
      const opened = await super.open(logId, roomId);
      const isOwned = () => !this.#isClosed && this.#savedSeqs.has(logId);
      return { ...opened, log: new OwnedLog(this.#options.eventLog, opened.log, isOwned) };
    });
  }

  override prune(pruning: Pruning): Promise<RemovedEvents> {
    return this.#inTurn(pruning.logId, async () => {
      const removed = await super.prune(pruning);
      await this.#save(pruning.logId, "prunedSeq");
      return removed;
    });
  }

  override delete(logId: string): Promise<void> {
    return this.#inTurn(logId, async () => {
      this.#savedSeqs.delete(logId);
      await this.#options.eventLog.flush();
      this.#cluster.logs.forget(logId);
      await this.#table.delete(logId);
      await super.delete(logId);
    });
  }

  override async stored(definition: RoomDefinition & { readonly logId: string }): Promise<string[]> {
    await this.#inTurn(definition.logId, () => this.#restore(definition.logId, definition.id));
    return super.stored(definition);
  }

  override create(logId: string, roomId: string, events: readonly string[]): Promise<void> {
    return this.#inTurn(logId, async () => {
      await this.#restore(logId, roomId);
      // Otherwise a former owner has created it.
      if (this.#savedSeqs.get(logId) === 0) await this.insert(logId, events);
      await this.#save(logId, "lastSeq");
    });
  }

  override list(): Promise<StoredLog[]> {
    return this.#table.list();
  }

  override markOrphaned(logId: string, time: number | null): Promise<void> {
    return this.#inTurn(logId, () => this.#table.markOrphaned(logId, time));
  }

  /** Resolves when this gateway writes nothing more for the rooms, so that their claim can be released. Empties the copy. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled(this.#running);
    await this.#options.eventLog.flush();
    const logIds = [...this.#savedSeqs.keys()];
    for (const logId of logIds) this.#cluster.logs.forget(logId);
    // A failure is harmless: the copy of a log is replaced before it is used again. That of a closed tenant cannot be opened.
    await Promise.allSettled(logIds.map((logId) => super.delete(logId)));
  }

  /** @throws GatewayError SHUTTING_DOWN after `close` */
  #inTurn<Result>(logId: string, run: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.run(logId, () => (this.#isClosed ? Promise.reject(movedError()) : run()));
    this.#running.add(result);
    return result.finally(() => this.#running.delete(result));
  }

  /** Copies a log from PostgreSQL, unless this was done. Creates it if it is missing. */
  async #restore(logId: string, roomId: string): Promise<void> {
    if (this.#savedSeqs.has(logId)) return;
    const { logs, database } = this.#cluster;
    logs.forget(logId);
    await super.delete(logId);
    const saved = await this.#table.open(logId, roomId);
    await super.open(logId, roomId);
    for await (const events of readSavedEvents(database.query, saved)) await this.insert(logId, events);
    await this.storage.transact(this.database, restoreState(saved));
    await logs.open(logId, this.#tenantId);
    this.#savedSeqs.set(logId, saved.savedSeq);
  }

  /** Makes PostgreSQL match the copy up to an event, and removes the sections before it. */
  async #save(logId: string, until: "prunedSeq" | "lastSeq"): Promise<void> {
    const before = this.#savedSeqs.get(logId);
    const [log] = await this.storage.query<LocalLog>(this.database, `${LOCAL_LOG} WHERE id = ?`, [logId]);
    if (before === undefined || log === undefined) return;
    const savedSeq = Math.max(before, log[until]);
    const page = { logId, untilSeq: savedSeq, maxCount: PAGE_EVENTS, maxBytes: Number.MAX_SAFE_INTEGER };
    for (let afterSeq = before; afterSeq < savedSeq;) {
      const { texts, stoppedAt } = await this.select({ ...page, afterSeq });
      if (texts.length > 0) await this.#table.add(logId, texts);
      afterSeq = stoppedAt ?? savedSeq;
    }
    const [{ seqs }] = (await this.storage.query(this.database, KEPT, [logId, savedSeq])) as [{ seqs: string }];
    await this.#table.settle(logId, { ...log, savedSeq, removed: JSON.parse(log.removed), kept: JSON.parse(seqs) });
    this.#savedSeqs.set(logId, savedSeq);
  }
}

/** The log of a room, which takes no more events once this gateway has given it up. */
class OwnedLog extends Log {
  readonly #isOwned: () => boolean;

  constructor(events: EventLog, { tenantId, id, lastSeq }: Log, isOwned: () => boolean) {
    super(events, SECTION.roomEvents, tenantId, id, lastSeq);
    this.#isOwned = isOwned;
  }

  override assertNotStalled(): void {
    if (!this.#isOwned()) throw movedError();
    super.assertNotStalled();
  }
}

function movedError(): GatewayError {
  return new GatewayError("SHUTTING_DOWN", "The rooms are moving to another gateway. Reconnect and try again.");
}
