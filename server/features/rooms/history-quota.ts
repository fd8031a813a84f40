import { setImmediate } from "node:timers/promises";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import { ANY_EVENT, type EventDefinition, storedEvents } from "../../../packages/rooms/src/core/definitions.ts";
import { seqOf } from "../../../packages/rooms/src/core/events.ts";
import type { Room } from "../../../packages/rooms/src/core/room.ts";
import type { Rooms } from "../../../packages/rooms/src/core/rooms.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { CoalescedTask } from "../../core/util/queues.ts";
import { type Quota, quotaExceeded } from "../../files/uploads/quota.ts";
import type { RoomLogs } from "./room-logs.ts";

export interface HistoryQuotaOptions extends Pick<ModuleContext, "logger"> {
  readonly tenantId: string;
  readonly quota: Quota;
  readonly rooms: Rooms;
  readonly logs: RoomLogs;
}

/** Minimum time between an event and the measurement of its room, in ms. */
const DELAY_MS = 1000;
/** The delay is at least this multiple of the last measurement's duration, so that large histories do not occupy the storage. */
const DELAY_FACTOR = 10;
const MAX_DELAY_MS = 30_000;
/** Time for which a request waits for a measurement, in ms. Rooms continue with the last known usage while a store is unavailable. */
const WAIT_MS = 1000;

/**
 * Counts the history of a tenant's rooms against its quota. Events are subtracted from the free space in memory, so they need no
 * transaction. Their rooms are measured soon afterwards, or after a crash by the first measurement.
 */
export class HistoryQuota {
  readonly #options: HistoryQuotaOptions;
  readonly #update = new CoalescedTask(() => this.#measureChanged());
  /** Logs whose recorded size may be wrong, each with the ID of its room; null if that is unknown. */
  #changed = new Map<string, string | null>();
  #usage = { quotaBytes: Number.POSITIVE_INFINITY, totalBytes: 0 };
  /** Size of the events that `#usage` does not include. */
  #unmeasured = 0;
  /** Time of `performance.now()` until which `#usage` is used without reading it again. */
  #freshUntil = 0;
  #delay = DELAY_MS;
  #timer: NodeJS.Timeout | undefined;
  #isReconciled = false;
  #isClosed = false;

  constructor(options: HistoryQuotaOptions) {
    this.#options = options;
  }

  /** Takes space for an event that is about to be stored. Inboxes are exempt: nobody can delete them. @throws GatewayError QUOTA_EXCEEDED */
  admit(room: Room, bytes: number, event: EventDefinition): void | Promise<void> {
    if (room.isInbox) return;
    const isCurrent = performance.now() < this.#freshUntil || this.#update.elapsedMs > WAIT_MS;
    return isCurrent && this.#fits(bytes) ? this.#take(room, bytes) : this.#measureAndTake(room, bytes, event);
  }

  /** Notes that the history of a room may have another size. */
  markChanged({ id, channel }: Room): void {
    this.#changed.set(channel.logId, id);
    this.#schedule();
  }

  /** Records the sizes of the changed rooms now. A failure is logged and retried. */
  async settle(): Promise<void> {
    await waitAtMost(this.#update.run(), WAIT_MS);
  }

  /** Corrects what an earlier process has not recorded. Call it before the logs are pruned. */
  reconcile(): Promise<void> {
    this.#isReconciled = false;
    return this.#update.run();
  }

  async close(): Promise<void> {
    await (this.#changed.size > 0 ? this.settle() : waitAtMost(this.#update.settled(), WAIT_MS));
    this.#isClosed = true;
    clearTimeout(this.#timer);
  }

  #fits(bytes: number): boolean {
    return this.#usage.totalBytes + this.#unmeasured + bytes <= this.#usage.quotaBytes;
  }

  async #measureAndTake(room: Room, bytes: number, event: EventDefinition): Promise<void> {
    await this.settle();
    const needed = this.#fits(bytes) ? bytes : await this.#growth(room, bytes, event);
    if (needed > 0) this.#take(room, needed);
    else this.markChanged(room);
  }

  /** Returns the size of an event minus that of the history which it displaces. */
  async #growth({ channel, definition }: Room, bytes: number, event: EventDefinition): Promise<number> {
    const { logs } = this.#options;
    const { log } = await channel.open();
    await log.whenPersisted();
    const names = event.name === ANY_EVENT ? { except: definition.events.map(({ name }) => name) } : { event: event.name };
    const end = storedEvents(event);
    const [oldest] = await logs.history({ logId: channel.logId, ...names, untilSeq: log.lastSeq, start: end - 1, end });
    // A longer sequence number must not stop a room whose events have a constant size.
    const displaced = oldest === undefined ? 0 : Buffer.byteLength(oldest) + `${log.lastSeq + 1}`.length - `${seqOf(oldest)}`.length;
    if (displaced >= bytes) return 0;
    return Math.min(bytes - displaced, LIMITS.roomHistoryBytes - (await logs.historyBytes(channel.logId, definition)));
  }

  #take(room: Room, bytes: number): void {
    if (!this.#fits(bytes)) throw quotaExceeded("event", bytes, { ...this.#usage, totalBytes: this.#usage.totalBytes + this.#unmeasured });
    this.#unmeasured += bytes;
    this.markChanged(room);
  }

  #schedule(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      void this.#update.run();
    }, this.#delay).unref();
  }

  async #measureChanged(): Promise<void> {
    if (this.#isClosed) return;
    const { tenantId, quota, logger } = this.#options;
    const [changed, included, start] = [this.#changed, this.#unmeasured, performance.now()];
    this.#changed = new Map();
    try {
      // The events that were admitted reach their logs meanwhile.
      await setImmediate();
      if (!this.#isReconciled) await this.#addUnrecorded(changed);
      const sizes = new Map<string, number>();
      for (const [logId, roomId] of changed) sizes.set(logId, await this.#sizeOf(logId, roomId));
      if (this.#isClosed) return;
      if (sizes.size > 0) await quota.countLogs(tenantId, sizes);
      this.#usage = await quota.usage(tenantId);
      this.#unmeasured -= included;
    } catch (error) {
      if (this.#isClosed) return;
      logger.warn({ error }, "measuring the history of rooms failed");
      this.#changed = new Map([...changed, ...this.#changed]);
      this.#schedule();
    }
    this.#delay = Math.min(Math.max(DELAY_MS, DELAY_FACTOR * (performance.now() - start)), MAX_DELAY_MS);
    this.#freshUntil = performance.now() + 2 * this.#delay;
  }

  async #addUnrecorded(changed: Map<string, string | null>): Promise<void> {
    const { tenantId, quota, rooms, logs } = this.#options;
    const counted = new Set(await quota.countedLogs(tenantId));
    const live = new Set(rooms.list().flatMap((room) => (hasHistory(room) ? room.channel.logId : [])));
    for (const logId of counted.difference(live)) changed.set(logId, null);
    for (const { logId, roomId, isUnpruned } of live.size === 0 ? [] : await logs.list()) {
      if (live.has(logId) && (isUnpruned === 1 || !counted.has(logId))) changed.set(logId, roomId);
    }
    this.#isReconciled = true;
  }

  async #sizeOf(logId: string, roomId: string | null): Promise<number> {
    const room = roomId === null || this.#isClosed ? undefined : this.#options.rooms.get(roomId);
    if (room?.channel.logId !== logId || !hasHistory(room)) return 0;
    await (await room.channel.open()).log.whenPersisted();
    return this.#options.logs.historyBytes(logId, room.definition);
  }
}

function hasHistory({ definition }: Room): boolean {
  return definition.events.some((event) => storedEvents(event) > 0);
}
