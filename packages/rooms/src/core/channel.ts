import type { Committed } from "../../../event-log/event-log.ts";
import type { Log } from "../../../event-log/log.ts";
import type { LogSubscriber } from "../../../event-log/log-broadcaster.ts";
import type { EventSource } from "../../../event-log/replay.ts";
import { Audience } from "./audience.ts";
import { ANY_EVENT } from "./definitions.ts";
import { EventFormat, parseEvent, type RoomEvent } from "./events.ts";
import { PositionIndex, type PublicationClock } from "./position-index.ts";
import { RecentEvents } from "./recent-events.ts";
import type { ErrorHandler } from "./room-error.ts";
import type { RemovedEvents, RoomStorage } from "./storage.ts";
import type { EventRun, EventSpan } from "./wire.ts";

/** The opened log of a room, with what the process knows about it. */
export interface OpenLog {
  readonly log: Log;
  readonly epoch: string;
  readonly recent: RecentEvents;
  readonly trail: PositionIndex;
  removed: RemovedEvents;
}

/** Parts that the channels of all rooms share. */
export interface ChannelOptions {
  readonly storage: RoomStorage;
  readonly clock: PublicationClock;
  readonly onError: ErrorHandler;
  /** Deletion of an earlier log with the same ID, which has to end first. */
  readonly deletion?: Promise<void> | undefined;
}

/** Events that may have to be removed later. Times are those of `performance.now()`. */
export interface UnprunedEvents {
  /** Time of the first one; null if there is none. */
  since: number | null;
  until: number;
  bytes: number;
}

/** Function of this process that receives events. */
export interface EventListener {
  /** Name, or `*` for all. */
  readonly event: string;
  readonly handler: (event: RoomEvent) => void;
}

/** Passes the events of a room from its log to its members. The log is opened when it is first needed. */
export class Channel implements LogSubscriber {
  readonly roomId: string;
  readonly logId: string;
  readonly format: EventFormat;
  /** Members that receive live events. */
  readonly audience = new Audience();
  /** Members that still receive what they have missed. */
  readonly replaying = new Set<{ deliver(committed: Committed): void }>();
  readonly listeners = new Set<EventListener>();
  /** Removal of old events that is in progress. */
  pruning: Promise<void> | null = null;
  readonly unpruned: UnprunedEvents = { since: null, until: 0, bytes: 0 };
  readonly #options: ChannelOptions;
  #opening: Promise<OpenLog> | null = null;
  #open: OpenLog | null = null;
  #usedAt = 0;

  constructor(roomId: string, logId: string, options: ChannelOptions) {
    this.roomId = roomId;
    this.logId = logId;
    this.format = new EventFormat(roomId);
    this.#options = options;
  }

  get events(): EventSource {
    return this.#options.storage.events;
  }

  get clock(): PublicationClock {
    return this.#options.clock;
  }

  /** The log if it is open. */
  get opened(): OpenLog | null {
    return this.#open;
  }

  /** Whether the log is neither open nor being opened. */
  get isClosed(): boolean {
    return this.#opening === null;
  }

  /** Opens the log. @throws StorageError */
  open(): Promise<OpenLog> {
    this.#usedAt = performance.now();
    this.#opening ??= this.#openLog().catch((error: unknown) => {
      this.#opening = null;
      throw error;
    });
    return this.#opening;
  }

  /** Whether nobody has needed the log for a time, in ms. */
  isIdleFor(ms: number): boolean {
    const { log } = this.#open ?? {};
    const isUsed = log === undefined || log.committedSeq < log.lastSeq || this.replaying.size > 0 || this.pruning !== null;
    return !isUsed && performance.now() - Math.max(this.#usedAt, this.unpruned.until) >= ms;
  }

  /** Closes the log. The channel can be opened again. */
  close(): void {
    this.#options.storage.broadcaster.leaveLog(this.logId, this);
    this.#open = null;
    this.#opening = null;
  }

  deliverEvents(committed: Committed): void {
    const position = ++this.clock.position;
    this.#open?.trail.add(position, committed.lastSeq);
    this.unpruned.until = performance.now();
    this.unpruned.since ??= this.unpruned.until;
    this.unpruned.bytes += committed.frames.length;
    for (const member of this.replaying) member.deliver(committed);
    const run = this.runOf(committed.frames);
    this.audience.deliver(run);
    if (this.listeners.size > 0) this.#callListeners(run);
  }

  flush(): void {
    this.audience.flush();
  }

  leave(): void {
    this.close();
  }

  /** Reports that the events which a member has missed cannot be read. */
  onReplayFailure(error: unknown): void {
    this.#options.onError(error, "replay");
  }

  /** Returns a sequence of frames, of which the events are found only if a client needs them. */
  runOf(frames: Buffer): EventRun {
    const { roomId, format } = this;
    let events: readonly EventSpan[] | undefined;
    return {
      roomId,
      epoch: this.#open?.epoch ?? "",
      frames,
      get events() {
        events ??= format.spans(frames);
        return events;
      },
    };
  }

  async #openLog(): Promise<OpenLog> {
    const { storage, deletion } = this.#options;
    if (deletion !== undefined) await deletion;
    const { log, epoch, removed, recent } = await storage.open(this.logId, this.roomId);
    this.#open = { log, epoch, removed, recent: new RecentEvents(recent), trail: new PositionIndex(log.committedSeq) };
    storage.broadcaster.joinLog(this.logId, this);
    return this.#open;
  }

  #callListeners({ events, frames }: EventRun): void {
    for (const { name, start, end } of events) {
      const called = [...this.listeners].filter(({ event }) => event === ANY_EVENT || event === name);
      if (called.length === 0) continue;
      const event = parseEvent(frames.toString("utf8", start, end));
      for (const { handler } of called) {
        try {
          handler(event);
        } catch (error) {
          this.#options.onError(error, "on");
        }
      }
    }
  }
}
