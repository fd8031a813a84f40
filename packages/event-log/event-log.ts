import type { StorageError } from "./storage-error.ts";
import type { EventSection, SectionDraft } from "./wal-format.ts";

/** Consecutive events of a log that were just committed. */
export interface Committed {
  logId: string;
  firstSeq: number;
  lastSeq: number;
  /** The events as text frames, ready for sockets. */
  frames: Buffer;
}

/** Storage backend that commits batches. */
export interface CommitTarget {
  /** Whether a commit takes a round trip, so that logs combine their commits. */
  readonly isRemote?: boolean;
  commit(drafts: readonly SectionDraft[]): Promise<Buffer[]>;
  /** Checks that a remote target would accept a commit now. @throws StorageError */
  checkRoom?(): Promise<void>;
}

/** The part of a `Log` that a commit needs. */
interface AppendingLog {
  readonly id: string;
  readonly tenantId: string;
  readonly kind: EventSection;
  onCommitted(seq: number): void;
  onStalled(): void;
}

export interface EventLogOptions {
  target: CommitTarget;
  /** Called with the events of each commit, in the order of commits. */
  publish: (committed: readonly Committed[]) => void;
  /** Called when the disk is full, with the logs whose events are delayed, and again when there is space. */
  onStall: (stalled: boolean, reason: string, logIds: readonly string[]) => void;
  now: () => number;
}

/** Delay before a failed commit is retried, in ms. */
const RETRY_MS = 500;
/** Maximum time for which events wait for those that `defer` announces, in ms. */
const DEFER_MS = 10;
/** Duration from which publishing a commit counts as expensive, in ms. It takes a system call for each client, whatever its size. */
const EXPENSIVE_MS = 2;
/** Time after such a commit in which the next one waits as long as each tick adds events, in ms. */
const GATHER_MS = 2;

interface Waiter {
  resolve: () => void;
  reject: (error: StorageError) => void;
}

/** A section such as a turn or deletion. It can be rejected if the commit fails, as no client has been notified of it yet. */
interface RecordedDraft extends Waiter {
  draft: SectionDraft;
  /** Whether events of its batch follow from it. It is then kept with them instead of being rejected. */
  hasEvents: boolean;
}

/** Events collected during one event-loop tick and committed together. */
class Batch {
  /** Events by log. They already have sequence numbers, so they are kept until they can be committed. */
  readonly events = new Map<AppendingLog, SectionDraft>();
  recorded: RecordedDraft[] = [];
  /** Sections committed with the events, such as responses to the requests that have caused them. */
  readonly attached: SectionDraft[] = [];

  get isEmpty(): boolean {
    return this.events.size === 0 && this.recorded.length === 0 && this.attached.length === 0;
  }
}

/**
 * Commits the events of all logs: those of a tick in one write. They are published only then. While a commit is in progress, the next
 * batch is collected.
 */
export class EventLog {
  readonly #options: EventLogOptions;
  #current = new Batch();
  /** Logs of the current batch whose events start no commit. */
  readonly #deferred = new Set<AppendingLog>();
  #scheduled = false;
  /** Whether events were appended since the commit was last postponed. */
  #hasGrown = false;
  #gatherUntil = Number.NEGATIVE_INFINITY;
  #committing = false;
  #stalled = false;
  #idle: (() => void)[] = [];

  constructor(options: EventLogOptions) {
    this.#options = options;
  }

  /** Whether the disk is full. Reject requests that would add events. */
  get stalled(): boolean {
    return this.#stalled;
  }

  /** Resolves when all events appended so far are committed. */
  flush(): Promise<void> {
    if (this.#current.isEmpty && !this.#committing) return Promise.resolve();
    return new Promise((resolve) => this.#idle.push(resolve));
  }

  /** Called by `Log` only. */
  append(log: AppendingLog, seq: number, json: string): void {
    const draft = this.#current.events.get(log);
    this.#hasGrown = true;
    if (draft !== undefined) {
      draft.texts.push(json);
    } else {
      this.#current.events.set(log, { kind: log.kind, tenantId: log.tenantId, logId: log.id, firstSeq: seq, texts: [json] });
      this.#schedule();
    }
  }

  /** Called by `Log` only. */
  now(): number {
    return this.#options.now();
  }

  /** Called by `Log` only. */
  record(draft: SectionDraft, hasEvents: boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#current.recorded.push({ draft, hasEvents, resolve, reject });
      this.#schedule();
    });
  }

  /** Called by `Log` only. */
  attach(draft: SectionDraft): void {
    this.#current.attached.push(draft);
    this.#schedule();
  }

  /** Called by `Log` only. */
  checkRoom(): Promise<void> | undefined {
    const { target } = this.#options;
    return target.isRemote ? Promise.resolve(target.checkRoom?.()) : undefined;
  }

  /** Called by `Log` only. */
  defer(log: AppendingLog, until: Promise<unknown>): void {
    if (!this.#options.target.isRemote || !this.#current.events.has(log)) return;
    const end = () => {
      clearTimeout(timer);
      if (this.#deferred.delete(log)) this.#schedule();
    };
    const timer = setTimeout(end, DEFER_MS);
    this.#deferred.add(log);
    until.then(end, end);
  }

  /** Whether the current batch has anything that is not deferred. */
  get #isDue(): boolean {
    const { events, recorded, attached } = this.#current;
    return events.size > this.#deferred.size || recorded.length > 0 || attached.length > 0;
  }

  #schedule(): void {
    if (this.#scheduled || this.#committing) return;
    this.#scheduled = true;
    setImmediate(() => {
      const isGathering = this.#hasGrown && performance.now() < this.#gatherUntil;
      this.#scheduled = false;
      this.#hasGrown = false;
      if (isGathering) this.#schedule();
      else void this.#commit();
    });
  }

  async #commit(): Promise<void> {
    this.#committing = true;
    if (this.#isDue) {
      const batch = this.#current;
      this.#current = new Batch();
      if (this.#deferred.size > 0) this.#deferred.clear();
      await this.#commitBatch(batch);
    }
    this.#committing = false;
    // A commit may complete without I/O. The next one waits for a new tick, so that a busy log cannot starve the event loop.
    if (this.#isDue) this.#schedule();
    if (this.#current.isEmpty) for (const resolve of this.#idle.splice(0)) resolve();
  }

  async #commitBatch(batch: Batch): Promise<void> {
    const logs = [...batch.events.keys()];
    const drafts = [...batch.recorded.map(({ draft }) => draft), ...batch.events.values(), ...batch.attached];
    let payloads: Buffer[];
    try {
      payloads = await this.#options.target.commit(drafts);
    } catch (error) {
      await this.#handleFailure(batch, error as StorageError);
      return;
    }
    if (this.#stalled) this.#setStalled(false, "", []);
    for (const { resolve } of batch.recorded) resolve();
    // Replies go out before the events that follow from their requests.
    if (batch.recorded.some(({ hasEvents }) => hasEvents)) await new Promise((resolve) => setImmediate(resolve));
    const committed = logs.map((log, index): Committed => {
      const draft = drafts[batch.recorded.length + index] as SectionDraft;
      const frames = payloads[batch.recorded.length + index] as Buffer;
      return { logId: log.id, firstSeq: draft.firstSeq, lastSeq: draft.firstSeq + draft.texts.length - 1, frames };
    });
    const start = performance.now();
    this.#options.publish(committed);
    const end = performance.now();
    if (end - start >= EXPENSIVE_MS) this.#gatherUntil = end + GATHER_MS;
    for (const [index, log] of logs.entries()) log.onCommitted(committed[index]?.lastSeq ?? 0);
  }

  /** After a failed commit, rejects what can be rejected. Events already have sequence numbers, so they are kept and retried. */
  async #handleFailure(batch: Batch, error: StorageError): Promise<void> {
    for (const { hasEvents, reject } of batch.recorded) if (!hasEvents) reject(error);
    batch.recorded = batch.recorded.filter(({ hasEvents }) => hasEvents);
    if (batch.isEmpty) return;
    for (const log of batch.events.keys()) log.onStalled();
    this.#setStalled(
      true,
      error.message,
      [...batch.events.keys()].map(({ id }) => id),
    );
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    this.#mergeBack(batch);
  }

  /** Merges a batch that could not be committed with the current one. */
  #mergeBack(batch: Batch): void {
    for (const [log, draft] of batch.events) {
      const later = this.#current.events.get(log);
      if (later !== undefined) draft.texts.push(...later.texts);
      this.#current.events.delete(log);
    }
    for (const [log, draft] of this.#current.events) batch.events.set(log, draft);
    batch.recorded.push(...this.#current.recorded);
    batch.attached.push(...this.#current.attached);
    this.#current = batch;
  }

  #setStalled(stalled: boolean, reason: string, logIds: readonly string[]): void {
    if (this.#stalled === stalled) return;
    this.#stalled = stalled;
    this.#options.onStall(stalled, reason, logIds);
  }
}
