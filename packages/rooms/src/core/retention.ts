import { ANY_EVENT, storedEvents } from "./definitions.ts";
import type { History } from "./history.ts";
import { PRUNE_BYTES, PRUNE_INTERVAL_MS, RETENTION_MS } from "./limits.ts";
import type { Room } from "./room.ts";
import type { ErrorHandler } from "./room-error.ts";
import type { RoomStorage } from "./storage.ts";

/** Time for which a slow replay delays the removal of events, in ms. */
const REPLAY_MS = 60_000;
/** Time after which an unused log is closed, in ms. Longer than that in which clients can resume a connection. */
const IDLE_MS = 300_000;

/** Removes events that rooms need not store, and closes logs that nobody uses. */
export class Retention {
  readonly #storage: RoomStorage;
  readonly #history: History;
  readonly #rooms: () => Iterable<Room>;
  readonly #onError: ErrorHandler;
  readonly #timer: NodeJS.Timeout;
  readonly #deletions = new Map<string, Promise<void>>();

  constructor(storage: RoomStorage, history: History, rooms: () => Iterable<Room>, onError: ErrorHandler) {
    this.#storage = storage;
    this.#history = history;
    this.#rooms = rooms;
    this.#onError = onError;
    this.#timer = setInterval(() => this.#check(), PRUNE_INTERVAL_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** Closes the log of a room that does not exist any longer, and deletes it unless it is to be kept. */
  async forget(room: Room, keepsLog = false): Promise<void> {
    const { logId } = room.channel;
    const deleted = this.#delete(room, keepsLog, this.#deletions.get(logId));
    const end = Promise.allSettled([deleted]).then(() => {
      if (this.#deletions.get(logId) === end) this.#deletions.delete(logId);
    });
    this.#deletions.set(logId, end);
    await deleted;
  }

  /** Returns the end of the deletion of a log, if one is in progress. */
  deletionOf(logId: string): Promise<void> | undefined {
    return this.#deletions.get(logId);
  }

  async #delete(room: Room, keepsLog: boolean, earlier: Promise<void> | undefined): Promise<void> {
    const { channel } = room;
    await earlier;
    await channel.pruning;
    if (!channel.isClosed) await (await channel.open()).log.whenPersisted();
    if (!keepsLog) await this.#history.evictAll(room);
    channel.close();
    if (!keepsLog) await this.#storage.delete(channel.logId);
  }

  /** Removes the old events of a room now. */
  async pruneNow(room: Room): Promise<void> {
    if (room.channel.pruning === null) this.#start(room, RETENTION_MS);
    await room.channel.pruning;
  }

  #check(): void {
    const now = performance.now();
    for (const room of this.#rooms()) {
      const { channel } = room;
      const { since, bytes } = channel.unpruned;
      if (channel.pruning !== null) continue;
      const age = since === null ? 0 : now - since;
      if (bytes > PRUNE_BYTES) {
        this.#start(room, Math.min(age / 2, RETENTION_MS));
      } else if (age >= RETENTION_MS) {
        const isReplayed = channel.replaying.size > 0 && age < RETENTION_MS + REPLAY_MS;
        if (!isReplayed) this.#start(room, RETENTION_MS);
      } else if (room.size === 0 && since === null && room.intake.isIdle && channel.isIdleFor(IDLE_MS)) {
        channel.close();
      }
    }
  }

  #start(room: Room, keptMs: number): void {
    const { channel } = room;
    channel.pruning = this.#prune(room, keptMs)
      .catch((error: unknown) => this.#onError(error, "prune"))
      .then(() => {
        channel.pruning = null;
      });
  }

  /** @param keptMs age from which events are removed */
  async #prune(room: Room, keptMs: number): Promise<void> {
    const { channel, definition } = room;
    const open = await channel.open();
    const { unpruned } = channel;
    const { until } = unpruned;
    // With a margin, because the times of events are whole milliseconds.
    const coversAll = performance.now() - until > keptMs + 1;
    const before = open.log.now() - keptMs;
    const limits = Object.fromEntries(definition.events.map((event) => [event.name, storedEvents(event)]));
    const { [ANY_EVENT]: otherwise = 0, ...named } = limits;
    const removed = await this.#storage.prune({ logId: channel.logId, before, limits: named, otherwise });
    open.removed = { ...open.removed, ...removed };
    const isDone = unpruned.until === until && coversAll;
    unpruned.since = isDone ? null : performance.now();
    unpruned.bytes = 0;
  }
}
