import type { Committed } from "../../../event-log/event-log.ts";
import type { Log } from "../../../event-log/log.ts";
import type { LogSubscriber } from "../../../event-log/log-broadcaster.ts";
import type { EventSource } from "../../../event-log/replay.ts";
import { Audience } from "./audience.ts";
import { firstMatch } from "./binary-search.ts";
import { ANY_EVENT } from "./definitions.ts";
import { EventFormat, parseEvent, type RoomEvent } from "./events.ts";
import { RETENTION_MS } from "./limits.ts";
import type { ErrorHandler } from "./room-error.ts";
import type { IdentifiedEvent, RemovedEvents, RoomStorage } from "./storage.ts";
import type { EventRun, EventSpan } from "./wire.ts";

/** Time for which positions are remembered, in ms: that of resuming a connection, and of noticing that it is lost. */
const POSITION_RETENTION_MS = 240_000;
/** Number of runs below which none is forgotten. */
const MIN_REMEMBERED_RUNS = 64;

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
  /** Whether the events of a name are droppable; null if none are. The room sets it. */
  isDroppable: ((name: string) => boolean) | null = null;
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
    this.audience.deliver(run, this.droppableIn(run));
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

  /** Returns the droppable events of a run. */
  droppableIn(run: EventRun): EventSpan[] {
    const { isDroppable } = this;
    return isDroppable === null ? [] : run.events.filter(({ name }) => isDroppable(name));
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
      const event = parseEvent(frames.toString("utf8", start, end), this.#options.storage.parseJson);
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

/** Counts what all rooms publish, in the order in which clients receive it. */
export interface PublicationClock {
  position: number;
}

/**
 * Positions of a room's events among those of all rooms. Clients that keep one cursor for all rooms continue each of them from the event
 * that they have received last in any.
 */
class PositionIndex {
  /** Last event before the first run. */
  #base: number;
  readonly #positions: number[] = [];
  readonly #lastSeqs: number[] = [];
  readonly #times: number[] = [];

  /** @param lastSeq last event that is published */
  constructor(lastSeq: number) {
    this.#base = lastSeq;
  }

  /** Adds consecutive events that were published together. */
  add(position: number, lastSeq: number): void {
    const now = performance.now();
    this.#positions.push(position);
    this.#lastSeqs.push(lastSeq);
    this.#times.push(now);
    const half = this.#times.length >> 1;
    if (half < MIN_REMEMBERED_RUNS || (this.#times[half] ?? now) > now - POSITION_RETENTION_MS) return;
    this.#base = this.#lastSeqs[half - 1] ?? this.#base;
    for (const values of [this.#positions, this.#lastSeqs, this.#times]) values.splice(0, half);
  }

  /** Returns the last event that was published up to a position. */
  seqAt(position: number): number {
    return this.#lastSeqs[firstMatch(this.#positions, (other) => other > position) - 1] ?? this.#base;
  }

  /** Returns the position of an event; 0 if it is forgotten. */
  positionOf(seq: number): number {
    return seq <= this.#base ? 0 : (this.#positions[firstMatch(this.#lastSeqs, (last) => last >= seq)] ?? 0);
  }
}

/** Events to which their senders have given an ID, so that an event that is sent again is recognized. */
class RecentEvents {
  readonly #events = new Map<string, IdentifiedEvent>();

  /** @param events those of earlier processes, oldest first */
  constructor(events: readonly IdentifiedEvent[]) {
    for (const event of events) this.add(event);
  }

  find(from: string, clientEventId: string): IdentifiedEvent | undefined {
    return this.#events.get(senderEventKey(from, clientEventId));
  }

  /** Adds an event, and forgets those that are too old. */
  add(event: IdentifiedEvent): void {
    for (const [key, { ts }] of this.#events) {
      if (ts > event.ts - RETENTION_MS) break;
      this.#events.delete(key);
    }
    this.#events.set(senderEventKey(event.from, event.clientEventId), event);
  }
}

function senderEventKey(from: string, clientEventId: string): string {
  return JSON.stringify([from, clientEventId]);
}
