import type { DurableEventMap } from "../generated/events.ts";
import type { SessionDeleted, SessionSynced, TurnQueued } from "../generated/types.ts";
import { type Listener, Listeners } from "../shared/listeners.ts";
import type { Cursor } from "../shared/session-cursor.ts";
import type { QueueChange } from "./known-queue.ts";
import { type LogItem, LogReader, type Position, type ReadEvents, type Reset, type SessionItem, SessionLog } from "./session-log.ts";
import { EVERYTHING, type LoopSource, SessionLoop } from "./session-loop.ts";

/** The session has ended. No further events follow. */
export interface Ended {
  readonly type: "ended";
  /** The reason; null if the session was left or deleted, or the client was closed by `close()`. */
  readonly error: Error | null;
}

/** Events emitted by a joined session: `reset` and `ended` are emitted by the client, all others are events of the gateway. */
export interface SessionEventMap extends DurableEventMap {
  /** The replay is complete, and live events follow. Repeated after each reconnect. */
  session_synced: SessionSynced;
  session_deleted: SessionDeleted;
  /** Another client has queued a turn. */
  turn_queued: TurnQueued;
  reset: Reset;
  ended: Ended;
}

/** An event that only listeners receive. */
type Notice = SessionSynced | SessionDeleted | TurnQueued | Ended;

/** Delivers a session's events to loops and listeners, each at its own pace. */
export class SessionStream implements LoopSource {
  readonly log: SessionLog;
  readonly #listeners = new Listeners<SessionEventMap>();
  readonly #loops = new Set<SessionLoop<SessionItem>>();
  /** Start of the next loop: the join, or the position at which the last loop was left. Null while a loop uses it. */
  #resume: Position | null;
  /** The last change of the queue, with the number of the item that follows it. It makes earlier ones obsolete. */
  #queue: { readonly change: QueueChange; readonly index: number } | null = null;
  /** The last change of the queue that the last loop yielded before it was left. */
  #resumedQueue: QueueChange | undefined;
  #hadLoops = false;
  #hadTurns = false;
  /** The reader for the listeners. */
  #reader: LogReader;
  /** Notices not delivered yet, each with the number of the item that follows it. */
  #notices: { readonly notice: Notice; readonly index: number }[] = [];
  /** `silent`: no listener yet. `busy`: past events are being delivered. `live`: events are delivered on arrival. */
  #stage: "silent" | "busy" | "live" = "silent";
  /** A listener is being called. */
  #isEmitting = false;
  #end: Ended | null = null;
  #change: PromiseWithResolvers<void> | null = null;

  /** @param start position at which the session was joined */
  constructor(start: Cursor, read: ReadEvents) {
    this.log = new SessionLog(start, read);
    this.#resume = this.log.end;
    this.#reader = new LogReader(this.log, this.log.end);
  }

  /** The end of the session; null while it is open. */
  get end(): Ended | null {
    return this.#end;
  }

  /** The position of the slowest loop. Without loops, that of the listeners; without listeners, the last event if turns were run. */
  get cursor(): Cursor {
    const slowest = this.#loopAt(Math.min);
    if (slowest !== undefined) return slowest.cursor;
    if (this.#resume !== null && this.#hadLoops) return this.#resume.cursor;
    return (this.#stage === "silent" && this.#hadTurns ? this.log.end : this.#reader.position).cursor;
  }

  on<Type extends keyof SessionEventMap>(type: Type, listener: Listener<SessionEventMap[Type]>): () => void {
    this.#release();
    return this.#listeners.on(type, listener);
  }

  /**
   * Returns a loop that continues where the last one was left. The first loop starts at the join. A loop that is started while
   * others run starts at the position of the furthest one.
   */
  loop(): SessionLoop<SessionItem> {
    this.#release();
    const start = this.#resume ?? this.#loopAt(Math.max) ?? this.log.end;
    let yielded = this.#resumedQueue;
    const between = ({ index }: Position) => {
      if (this.#queue?.index !== index || this.#queue.change === yielded) return undefined;
      yielded = this.#queue.change;
      return yielded;
    };
    const loop: SessionLoop<SessionItem> = new SessionLoop(this, start, { ...EVERYTHING, between }, () => {
      this.#resumedQueue = yielded;
      this.#loops.delete(loop);
      this.#resume = loop.position;
    });
    this.#resume = null;
    this.#hadLoops = true;
    this.#loops.add(loop);
    return loop;
  }

  /** A turn was run. Its caller receives events without a loop or listener. */
  followTurns(): void {
    this.#hadTurns = true;
  }

  /** @param size length of the item's JSON, in characters */
  push(item: LogItem, size: number): void {
    if (this.#end !== null) return;
    this.log.push(item, size);
    this.wake();
  }

  /** The queue has changed after the last item. */
  pushQueue(change: QueueChange): void {
    this.#queue = { change, index: this.log.end.index };
    this.wake();
  }

  notify(notice: Notice): void {
    if (this.#end !== null) return;
    // Only the latest one is accurate.
    if (notice.type === "session_synced") this.#notices = this.#notices.filter((other) => other.notice.type !== notice.type);
    // If a listener leaves the session, no listener receives the remaining events.
    this.#notices.push({ notice, index: (this.#isEmitting ? this.#reader.position : this.log.end).index });
    if (notice.type === "ended") this.#end = notice;
    this.wake();
  }

  /** Resolves when a new item or the end may be available. */
  changed(): Promise<void> {
    this.#change ??= Promise.withResolvers();
    return this.#change.promise;
  }

  wake(): void {
    this.#change?.resolve();
    this.#change = null;
    if (this.#stage === "live") void this.#deliver();
  }

  /** Starts delivery to listeners in a microtask, so that the caller can add further listeners before. */
  #release(): void {
    if (this.#stage !== "silent") return;
    this.#stage = "busy";
    queueMicrotask(() => void this.#deliver());
  }

  /** Delivers all available events to the listeners. Never rejects. */
  async #deliver(): Promise<void> {
    this.#stage = "busy";
    for (;;) {
      while ((this.#notices[0]?.index ?? Number.POSITIVE_INFINITY) <= this.#reader.position.index) {
        const { notice } = this.#notices.shift() as { notice: Notice };
        this.#emit(notice);
        if (notice.type === "ended") return;
      }
      const item = this.#reader.take();
      if (item !== undefined) this.#emit(item);
      else if (!this.#reader.isBehind) break;
      else await this.#reader.fetch().catch(() => this.#skip());
    }
    this.#stage = "live";
  }

  /** Skips events that can no longer be read. */
  #skip(): void {
    this.#reader = new LogReader(this.log, this.log.end);
  }

  #emit(event: LogItem | Notice): void {
    this.#isEmitting = true;
    this.#listeners.emit(event.type, event);
    this.#isEmitting = false;
  }

  /** Returns the position of the slowest or the furthest loop; undefined if no loop runs. */
  #loopAt(choose: (...indexes: number[]) => number): Position | undefined {
    const positions = [...this.#loops].map(({ position }) => position);
    const chosen = choose(...positions.map(({ index }) => index));
    return positions.find(({ index }) => index === chosen);
  }
}
