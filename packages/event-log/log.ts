import type { EventLog } from "./event-log.ts";
import { StorageError } from "./storage-error.ts";
import type { EventSection, SectionDraft, SectionKind } from "./wal-format.ts";

/** A log: events with consecutive sequence numbers. */
export class Log {
  /** UUID, unique among all logs. */
  readonly id: string;
  readonly tenantId: string;
  /** Kind of its sections in the write-ahead log. */
  readonly kind: EventSection;
  readonly #events: EventLog;
  #lastSeq: number;
  #committedSeq: number;
  #isClosed = false;
  /** Commit of the last section that is not an event. */
  #recording: Promise<void> | undefined;
  #waiting: { seq: number; resolve: () => void; reject?: (error: StorageError) => void }[] = [];

  constructor(events: EventLog, kind: EventSection, tenantId: string, id: string, lastSeq: number) {
    this.#events = events;
    this.kind = kind;
    this.tenantId = tenantId;
    this.id = id;
    this.#lastSeq = lastSeq;
    this.#committedSeq = lastSeq;
  }

  /** Sequence number of the last event, committed or not. */
  get lastSeq(): number {
    return this.#lastSeq;
  }

  /** Sequence number of the last event that is committed and published. */
  get committedSeq(): number {
    return this.#committedSeq;
  }

  /** See `close`. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Current time for the timestamp of an event, in Unix milliseconds. */
  now(): number {
    return this.#events.now();
  }

  /** Appends the JSON of an event, which must contain the next sequence number. It is published once it is committed. */
  appendJson(json: string): void {
    if (this.#isClosed) throw closed();
    this.#events.append(this, ++this.#lastSeq, json);
  }

  /** Rejects all further events and sections, because another process may continue the log. Resolves when the earlier ones are committed. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled([this.#recording, this.whenCommitted(this.#lastSeq)]);
  }

  /**
   * Call before appending events on request of a client.
   *
   * @throws StorageError `full` while the disk is full
   */
  assertNotStalled(): void {
    if (this.#isClosed) throw closed();
    if (this.#events.stalled) throw new StorageError("full", "The disk is full.");
  }

  /** See `CommitTarget.checkRoom`. Returns undefined if the target is local. */
  checkRoom(): Promise<void> | undefined {
    return this.#events.checkRoom();
  }

  /** Lets the uncommitted events wait briefly for those that follow when a promise settles, if that saves a round trip. */
  deferCommit(until: Promise<unknown>): void {
    this.#events.defer(this, until);
  }

  /** Resolves when an event is committed and published, however long that takes. */
  whenCommitted(seq: number): Promise<void> {
    if (seq <= this.#committedSeq) return Promise.resolve();
    return new Promise((resolve) => this.#waiting.push({ seq, resolve }));
  }

  /**
   * Resolves when an event and all before it are committed and published.
   *
   * @param seq default: the last event
   * @throws StorageError `delayed` if the disk is full. The events will be committed later.
   */
  whenPersisted(seq = this.#lastSeq): Promise<void> {
    if (seq <= this.#committedSeq) return Promise.resolve();
    if (this.#events.stalled) return Promise.reject(delayed());
    return new Promise((resolve, reject) => this.#waiting.push({ seq, resolve, reject }));
  }

  /** Called by `EventLog` only, when the events could not be committed. */
  onStalled(): void {
    for (const { reject } of this.#waiting) reject?.(delayed());
    this.#waiting = this.#waiting.filter(({ reject }) => reject === undefined);
  }

  /** Called by `EventLog` only, when events were committed. */
  onCommitted(seq: number): void {
    this.#committedSeq = seq;
    if (this.#waiting.length === 0) return;
    const due = this.#waiting.filter((waiter) => waiter.seq <= seq);
    this.#waiting = this.#waiting.filter((waiter) => waiter.seq > seq);
    for (const { resolve } of due) resolve();
  }

  /**
   * Commits a section that is not an event.
   *
   * @param hasEvents whether the events that are appended before the next `await` follow from it. It is then never rejected, and resolves
   * one event-loop tick before they are published
   * @throws StorageError if it could not be committed
   */
  protected record(kind: SectionKind, text: string, hasEvents = false): Promise<void> {
    this.#recording = this.#events.record(this.#draft(kind, text), hasEvents);
    return this.#recording;
  }

  /** Commits a section together with the events that were appended since the last `await`. */
  protected attach(kind: SectionKind, text: string): void {
    this.#events.attach(this.#draft(kind, text));
  }

  #draft(kind: SectionKind, text: string): SectionDraft {
    if (this.#isClosed) throw closed();
    return { kind, tenantId: this.tenantId, logId: this.id, firstSeq: 0, texts: [text] };
  }
}

function closed(): StorageError {
  return new StorageError("failed", "The log was released.");
}

function delayed(): StorageError {
  return new StorageError("delayed", "The disk is full. The events will be committed when there is space.");
}
