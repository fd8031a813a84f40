import { mkdirSync, readdirSync, renameSync } from "node:fs";
import { Backoff } from "../../../../packages/async/backoff.ts";
import { StorageError, toStorageError } from "../../../../packages/event-log/storage-error.ts";
import type { Section } from "../../../../packages/event-log/wal-format.ts";
import { type Layout, trashedSession } from "../data-folder/layout.ts";
import { removeSessionFiles, removeTree } from "../data-folder/remove-tree.ts";
import type { Fault } from "../fault.ts";
import { type Actor, BY_GATEWAY } from "../journal-entry.ts";
import { unregisterSession } from "../projections/registry-projection.ts";
import type { DatabasePool } from "../sqlite/database-pool.ts";

/** Options of `Deletions`. */
export interface DeletionsOptions {
  pool: DatabasePool;
  layout: Layout;
  /** Called on errors in the background. */
  onFault: (fault: Fault) => void;
  /** Removes a folder, which may be missing. */
  removeTree?: (path: string) => Promise<void>;
}

/** Data for the journal of the tenant. */
export interface DeletionRecord {
  actor: Actor;
  /** The end of the session's log, which the registry may not include yet. */
  sections: readonly Section[];
}

/** A session that is being deleted. */
interface Deletion {
  tenantId: string;
  record: DeletionRecord;
  /** Called when the entry of the deletion in the write-ahead log is no longer needed. */
  onRecorded: (() => void)[];
  /** Error that prevented the removal from the registry; undefined if it succeeded. */
  registryError: StorageError | undefined;
  /** Message of the last reported error. The same message is not reported again. */
  reportedError: string;
}

/** Delays before a failed deletion is retried. */
const BACKOFF = { firstMs: 1000, maxMs: 600_000 };

/**
 * Deletes sessions. A session is removed from the registry at once, and its folder moved to the trash, which is emptied in the
 * background. Errors are reported as faults of the session and retried; they do not affect other sessions. The trash preserves pending
 * deletions across restarts.
 */
export class Deletions {
  readonly #options: DeletionsOptions;
  readonly #removeTree: (path: string) => Promise<void>;
  readonly #pending = new Map<string, Deletion>();
  /** Sessions whose folders are to be removed now. */
  readonly #queue = new Set<string>();
  #working = false;
  #stopped = false;
  #timer: NodeJS.Timeout | undefined;
  readonly #backoff = new Backoff(BACKOFF);

  constructor(options: DeletionsOptions) {
    this.#options = options;
    this.#removeTree = options.removeTree ?? removeTree;
  }

  /** Resumes the deletions that an earlier process did not complete. */
  recover(): void {
    for (const name of this.#trashed()) {
      const found = trashedSession(name);
      if (found !== undefined) this.add(found.tenantId, found.sessionId);
    }
  }

  /**
   * Deletes a session. None of its files may be open.
   *
   * @param record absent if the deletion is resumed from the trash
   * @param onRecorded called when the deletion is resumed after a restart even without its entry in the write-ahead log
   */
  add(tenantId: string, sessionId: string, record?: DeletionRecord, onRecorded: () => void = () => undefined): void {
    const deletion = this.#pending.get(sessionId) ?? {
      tenantId,
      record: record ?? { actor: BY_GATEWAY, sections: [] },
      onRecorded: [],
      registryError: undefined,
      reportedError: "",
    };
    deletion.onRecorded.push(onRecorded);
    this.#pending.set(sessionId, deletion);
    this.#moveToTrash(sessionId, deletion);
    void this.#work();
  }

  /** Whether a session is being deleted. */
  has(sessionId: string): boolean {
    return this.#pending.has(sessionId);
  }

  /**
   * Checks that a session that is being deleted is no longer in the registry.
   *
   * @throws StorageError `delayed` if the disk is full; otherwise the error of the registry
   */
  check(sessionId: string): void {
    const registryError = this.#pending.get(sessionId)?.registryError;
    if (registryError === undefined) return;
    throw registryError.failure === "full" ? new StorageError("delayed", registryError.message) : registryError;
  }

  /** Stops retrying. The next process resumes pending deletions. */
  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#timer);
  }

  #trashed(): string[] {
    try {
      return readdirSync(this.#options.layout.trash);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ENOENT") this.#reportFault("", "", "Reading the trash folder failed", error);
      return [];
    }
  }

  /** Removes a session from the registry, moves its folder to the trash, and queues the folder for removal. */
  #moveToTrash(sessionId: string, deletion: Deletion): void {
    this.#queue.add(sessionId);
    const { pool, layout } = this.#options;
    const { tenantId } = deletion;
    const entry = layout.trashed(tenantId, sessionId);
    try {
      unregisterSession(pool, tenantId, sessionId, deletion.record.actor, deletion.record.sections);
      deletion.registryError = undefined;
    } catch (error) {
      // The deletion stays in the write-ahead log, which knows who has made it and which events precede it.
      deletion.registryError = toStorageError(error);
      return;
    }
    try {
      mkdirSync(entry, { recursive: true });
      this.#setRecorded(deletion);
      // The move replaces the empty folder.
      renameSync(layout.session(sessionId), entry);
    } catch {
      // The deletion stays in the write-ahead log, and the folder, if there is one, is removed in place.
    }
  }

  /** Removes the queued folders one after the other, including those added in the meantime. */
  async #work(): Promise<void> {
    if (this.#working) return;
    this.#working = true;
    for (const sessionId of this.#queue) {
      this.#queue.delete(sessionId);
      const deletion = this.#pending.get(sessionId);
      if (deletion !== undefined) await this.#removeFolders(sessionId, deletion);
      if (this.#stopped) return;
    }
    this.#working = false;
    if (this.#pending.size === 0) this.#backoff.reset();
    else this.#retryLater();
  }

  async #removeFolders(sessionId: string, deletion: Deletion): Promise<void> {
    const { layout } = this.#options;
    const { tenantId } = deletion;
    try {
      // Remove the entry in the trash last: a later process needs it to resume the deletion.
      if (deletion.registryError !== undefined) throw deletion.registryError;
      await removeSessionFiles(layout, sessionId, this.#removeTree);
      await this.#removeTree(layout.trashed(tenantId, sessionId));
    } catch (error) {
      const { message } = toStorageError(error);
      if (message !== deletion.reportedError) this.#reportFault(sessionId, tenantId, "Removing a deleted session failed", error);
      deletion.reportedError = message;
      return;
    }
    if (this.#stopped) return;
    this.#pending.delete(sessionId);
    this.#setRecorded(deletion);
  }

  #retryLater(): void {
    if (this.#timer !== undefined) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      for (const [sessionId, deletion] of this.#pending) this.#moveToTrash(sessionId, deletion);
      void this.#work();
    }, this.#backoff.next());
  }

  #setRecorded(deletion: Deletion): void {
    for (const onRecorded of deletion.onRecorded.splice(0)) onRecorded();
  }

  #reportFault(sessionId: string, tenantId: string, action: string, error: unknown): void {
    const { failure, message } = toStorageError(error);
    this.#options.onFault({ sessionId, tenantId, error: new StorageError(failure, `${action}: ${message}`) });
  }
}
