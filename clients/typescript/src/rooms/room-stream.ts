import type { RoomDeleted, RoomEvent, RoomJoined, RoomPresence, RoomSynced } from "../generated/types.ts";
import { type Listener, Listeners } from "../shared/listeners.ts";
import type { Cursor } from "../shared/session-cursor.ts";

/** Events were removed before the client could read them, or the log was replaced. Discard the earlier ones; all stored events follow. */
export interface RoomReset {
  readonly type: "reset";
  readonly joined: RoomJoined;
}

/** The client is not in the room any longer. */
export interface RoomEnded {
  readonly type: "ended";
  /** The reason; null if the room was left or deleted, or the client was closed by `close()`. */
  readonly error: Error | null;
}

/** An item of a loop over a room. */
export type RoomItem = RoomEvent | RoomReset;

/** Events emitted by a joined room: `reset` and `ended` are emitted by the client, all others are events of the gateway. */
export interface RoomEventMap {
  room_event: RoomEvent;
  /** Missed events were delivered, and live ones follow. Repeated after each reconnect. */
  room_synced: RoomSynced;
  /** People have entered or left, also while the connection was lost. */
  room_presence: RoomPresence;
  room_deleted: RoomDeleted;
  reset: RoomReset;
  ended: RoomEnded;
}

/** Number of unread items from which a stream takes no more. */
export const UNREAD_ITEMS = 5000;

const READ_TYPES: readonly (keyof RoomEventMap)[] = ["room_event", "room_synced", "reset"];

/** Keeps the events of a room until a loop or listeners read them. While a loop runs, listeners receive each item when the loop takes it. */
export class RoomStream {
  readonly #listeners = new Listeners<RoomEventMap>();
  readonly #onEmpty: () => void;
  #unread: (RoomItem | RoomSynced)[] = [];
  #cursor: Cursor;
  /** Number of listeners that read items. */
  #readers = 0;
  #isLooping = false;
  /** Whether listeners receive items right now, or are about to. */
  #isDelivering = false;
  #end: RoomEnded | null = null;
  #wake: (() => void) | null = null;

  /** @param onEmpty called when all items are read */
  constructor(start: Cursor, onEmpty: () => void) {
    this.#cursor = start;
    this.#onEmpty = onEmpty;
  }

  /** Position after the last item that was read. */
  get cursor(): Cursor {
    return this.#cursor;
  }

  get isFull(): boolean {
    return this.#unread.length >= UNREAD_ITEMS;
  }

  on<Type extends keyof RoomEventMap>(type: Type, listener: Listener<RoomEventMap[Type]>): () => void {
    const remove = this.#listeners.on(type, listener);
    let count = READ_TYPES.includes(type) ? 1 : 0;
    this.#readers += count;
    // In a microtask, so that the caller can add further listeners before.
    this.#isDelivering = true;
    queueMicrotask(() => this.#deliver());
    return () => {
      remove();
      this.#readers -= count;
      count = 0;
    };
  }

  /** Returns a loop that continues after the last item that was read. */
  async *loop(): AsyncGenerator<RoomItem, void, undefined> {
    if (this.#isLooping) throw new TypeError("Another loop reads the events of this room.");
    this.#isLooping = true;
    try {
      while (this.#unread.length > 0 || this.#end === null) {
        const item = this.#take();
        if (item === undefined) await new Promise<void>((resolve) => (this.#wake = resolve));
        else if (item.type !== "room_synced") yield item;
      }
      if (this.#end.error !== null) throw this.#end.error;
    } finally {
      this.#isLooping = false;
      this.#deliver();
    }
  }

  push(item: RoomItem | RoomSynced): void {
    this.#unread.push(item);
    this.#wake?.();
    if (!this.#isDelivering) this.#deliver();
  }

  /** Passes an event to its listeners at once. */
  notify(notice: RoomPresence | RoomDeleted): void {
    this.#listeners.emit(notice.type, notice);
  }

  /** Ends the stream. @param discards whether unread items are dropped */
  end(error: Error | null, discards: boolean): void {
    if (discards) this.#unread = [];
    this.#end = { type: "ended", error };
    this.#wake?.();
    this.#listeners.emit("ended", this.#end);
  }

  #deliver(): void {
    this.#isDelivering = true;
    while (!this.#isLooping && this.#readers > 0 && this.#unread.length > 0) this.#take();
    this.#isDelivering = false;
  }

  #take(): RoomItem | RoomSynced | undefined {
    const item = this.#unread.shift();
    if (item === undefined) return undefined;
    this.#cursor = item.type === "reset" ? { afterSeq: 0, epoch: item.joined.epoch } : { ...this.#cursor, afterSeq: item.seq };
    this.#listeners.emit(item.type, item);
    if (this.#unread.length === 0) this.#onEmpty();
    return item;
  }
}
