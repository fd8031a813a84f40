import { setTimeout as delay } from "node:timers/promises";
import { lastUnambiguousSeq } from "./epoch.ts";
import type { Committed } from "./event-log.ts";
import type { Log } from "./log.ts";
import { StorageError } from "./storage-error.ts";
import { skipFrames } from "./text-frame.ts";

/** Storage that past events are read from. */
export interface EventSource {
  /** Makes all committed events readable by `events`. */
  applyWal(scope: { logId: string }): Promise<void>;
  /** Returns events after `afterSeq` up to `untilSeq`, limited by `maxBytes` and `maxCount`. */
  events(request: { logId: string; afterSeq: number; untilSeq: number; maxBytes: number; maxCount: number }): Promise<EventPage>;
}

/** Events read from a log. */
export interface EventPage {
  /** The events as text frames. */
  frames: Uint8Array;
  count: number;
  /** The page is complete up to this event. Events that were removed from the log are missing. */
  lastSeq: number;
}

/** Connection that a replay is written to. */
export interface ReplaySink {
  /** Writes events, encoded as text frames. */
  write(frames: Buffer, lastSeq: number): void;
  /** Resolves when the connection accepts more. */
  drained(): Promise<void>;
  /** Called when the replay has caught up. All events written later are live. */
  synced(seq: number): void;
}

/** The part of a log that a replay uses. */
export type ReplayedLog = Pick<Log, "id" | "committedSeq">;

/** Response to a cursor. */
export interface ReplayPlan {
  resume: "live" | "continued" | "reset";
  /** The replay starts after this event. */
  afterSeq: number;
}

const PAGE_BYTES = 256 * 1024;
const PAGE_EVENTS = 5000;
/** Maximum size of the live events buffered during a replay. Beyond it, they are dropped and read from the log instead. */
const BUFFER_BYTES = 4 * 1024 * 1024;
/** Delay before reading is retried while the disk is full, in ms. */
const RETRY_MS = 500;

/** Decides where the replay for a cursor starts. */
export function planReplay(cursor: { afterSeq?: number; epoch?: string }, log: { epoch: string; lastSeq: number }): ReplayPlan {
  const { afterSeq, epoch } = cursor;
  if (afterSeq === undefined) return { resume: "live", afterSeq: log.lastSeq };
  const isOfThisLog = (epoch === undefined ? afterSeq <= lastUnambiguousSeq(log.epoch) : epoch === log.epoch) && afterSeq <= log.lastSeq;
  return isOfThisLog ? { resume: "continued", afterSeq } : { resume: "reset", afterSeq: 0 };
}

/**
 * Sends a log to a subscriber: the missed events, then `synced`, then live events. Each event is sent exactly once and
 * in order, whatever is committed in the meantime.
 *
 * Live events are buffered from the constructor on until the replay has caught up. If the buffer overflows, it is dropped, and the
 * replay continues from the log.
 */
export class Replay {
  readonly #source: EventSource;
  readonly #sink: ReplaySink;
  readonly #log: ReplayedLog;
  /** Sequence number of the last event written. */
  #position: number;
  #buffered: Committed[] | null = [];
  #bufferedBytes = 0;
  #overflowed = false;
  #cancelled = false;

  constructor(source: EventSource, sink: ReplaySink, log: ReplayedLog, afterSeq: number) {
    this.#source = source;
    this.#sink = sink;
    this.#log = log;
    this.#position = afterSeq;
  }

  /** Delivers events that were just committed. */
  deliver(committed: Committed): void {
    if (this.#cancelled) return;
    if (this.#buffered === null) this.#write(committed);
    else this.#buffer(committed, this.#buffered);
  }

  /**
   * Writes the missed events, then switches to live events.
   *
   * @param untilSeq last event to replay; it must be committed
   * @throws Error if the log cannot be read, unless the replay was cancelled
   */
  async run(untilSeq: number): Promise<void> {
    let target = untilSeq;
    for (;;) {
      try {
        await this.#catchUp(target);
      } catch (error) {
        if (!this.#cancelled) throw error;
      }
      if (this.#cancelled) return;
      if (!this.#overflowed) break;
      // No commit can happen between these synchronous statements, so no event is lost.
      target = this.#log.committedSeq;
      this.#overflowed = false;
      this.#buffered = [];
      this.#bufferedBytes = 0;
    }
    const buffered = this.#buffered ?? [];
    this.#buffered = null;
    for (const committed of buffered) this.#write(committed);
    this.#sink.synced(this.#position);
  }

  /** Stops writing. */
  cancel(): void {
    this.#cancelled = true;
    this.#buffered = null;
  }

  async #catchUp(target: number): Promise<void> {
    if (this.#position >= target) return;
    const { id: logId } = this.#log;
    await this.#applyWal();
    while (this.#position < target && !this.#cancelled) {
      const request = { logId, afterSeq: this.#position, untilSeq: target, maxBytes: PAGE_BYTES, maxCount: PAGE_EVENTS };
      const { frames, count, lastSeq } = await this.#source.events(request);
      if (this.#cancelled) return;
      if (lastSeq <= this.#position) throw new Error(`The log ${logId} ends at ${this.#position}, before ${target}.`);
      if (count > 0) this.#sink.write(Buffer.from(frames.buffer, frames.byteOffset, frames.byteLength), lastSeq);
      this.#position = lastSeq;
      await this.#sink.drained();
    }
  }

  /** Makes the committed events readable. Waits while the disk is full. */
  async #applyWal(): Promise<void> {
    while (!this.#cancelled) {
      try {
        await this.#source.applyWal({ logId: this.#log.id });
        return;
      } catch (error) {
        if (!(error instanceof StorageError) || error.failure !== "full") throw error;
        await delay(RETRY_MS);
      }
    }
  }

  #buffer(committed: Committed, buffered: Committed[]): void {
    if (this.#overflowed) return;
    this.#bufferedBytes += committed.frames.length;
    if (this.#bufferedBytes > BUFFER_BYTES) {
      this.#overflowed = true;
      buffered.length = 0;
    } else {
      buffered.push(committed);
    }
  }

  #write({ firstSeq, lastSeq, frames }: Committed): void {
    if (lastSeq <= this.#position) return;
    const known = this.#position - firstSeq + 1;
    this.#sink.write(known > 0 ? skipFrames(frames, known) : frames, lastSeq);
    this.#position = lastSeq;
  }
}
