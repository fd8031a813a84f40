import { hash } from "node:crypto";
import { appendFile, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { readBootId } from "../../../../packages/event-log/boot-id.ts";
import type { DataSync } from "../../../../packages/event-log/data-sync.ts";
import { toStorageError } from "../../../../packages/event-log/storage-error.ts";
import { SECTION, type SectionDraft } from "../../../../packages/event-log/wal-format.ts";
import { replaceFile } from "../../util/durable-files.ts";
import { readIfExists, syncPath } from "../../util/files.ts";
import { CoalescedTask } from "../../util/queues.ts";

/** In place of a boot ID: the log needs a new epoch. */
const CRASHED = "crashed";
/** In place of a boot ID: the log has got its new epoch. */
const RENEWED = "renewed";

/**
 * A file that lists the logs whose events may be published before they are synced. Each line has the hash of a log's ID and the boot ID of
 * the machine; the last line of a log counts. A shutdown removes the lines, so one of another boot means that events may be lost.
 */
export class OpenLogs {
  readonly #path: string;
  /** Null if no log needs a line, because each commit is synced. */
  readonly #bootId: string | null;
  /** Hashes of the logs that need a new epoch. */
  readonly #crashed: Set<string>;
  /** IDs of the logs whose lines are on the disk. */
  readonly #listed = new Set<string>();
  readonly #unlisted = new Set<string>();
  readonly #listing = new CoalescedTask(() => this.#list());
  #isFolderSynced = false;

  private constructor(path: string, bootId: string | null, crashed: Set<string>) {
    this.#path = path;
    this.#bootId = bootId;
    this.#crashed = crashed;
  }

  /** Reads the file. All commits of earlier processes must be synced. */
  static async read(path: string, sync: DataSync): Promise<OpenLogs> {
    const text = await readIfExists(path);
    const bootId = readBootId();
    const logs = new OpenLogs(path, sync === "interval" ? bootId : null, crashedKeys(text, bootId));
    if (text !== null) await logs.clear();
    return logs;
  }

  /** Lists the logs that have events in a batch. Returns undefined if all are listed. @throws StorageError */
  beforeCommit(drafts: readonly SectionDraft[]): Promise<void> | undefined {
    let listing: Promise<void> | undefined;
    for (const { kind, logId } of drafts) {
      if (kind === SECTION.events || kind === SECTION.roomEvents) listing = this.#add(logId) ?? listing;
    }
    return listing;
  }

  /** Lists a log in the background, so that its first commit need not wait. */
  expect(logId: string): void {
    void this.#add(logId);
  }

  /** Opens a log. If `mayHaveLostEvents`, the function must store a new epoch and sync it. */
  async open<T>(logId: string, open: (mayHaveLostEvents: boolean) => Promise<T>): Promise<T> {
    const key = logIdHash(logId);
    const opened = await open(this.#crashed.has(key));
    if (this.#crashed.delete(key)) await this.#append([`${key} ${RENEWED}`]);
    this.expect(logId);
    return opened;
  }

  /** Keeps only the logs that still need a new epoch. All commits must be synced, and no log may be in use. */
  async clear(): Promise<void> {
    try {
      await this.#listing.settled();
      if (this.#crashed.size === 0) await rm(this.#path, { force: true });
      else await replaceFile(this.#path, Array.from(this.#crashed, (key) => `${key} ${CRASHED}\n`).join(""));
      await syncPath(dirname(this.#path));
    } catch {
      // A full disk must not prevent a start. A line that remains costs at most a needless epoch.
    }
  }

  #add(logId: string): Promise<void> | undefined {
    if (this.#bootId === null || this.#listed.has(logId)) return undefined;
    this.#unlisted.add(logId);
    const listing = this.#listing.run();
    // The next run retries, and the commit that waits for it reports the failure.
    listing.catch(() => undefined);
    return listing;
  }

  async #list(): Promise<void> {
    const logIds = [...this.#unlisted];
    if (logIds.length === 0) return;
    await this.#append(logIds.map((logId) => `${logIdHash(logId)} ${this.#bootId}`));
    for (const logId of logIds) {
      this.#unlisted.delete(logId);
      this.#listed.add(logId);
    }
  }

  async #append(lines: readonly string[]): Promise<void> {
    try {
      // The first line break ends what a failed write has left.
      await appendFile(this.#path, `\n${lines.join("\n")}\n`, { flush: true });
      if (!this.#isFolderSynced) await syncPath(dirname(this.#path));
      this.#isFolderSynced = true;
    } catch (error) {
      throw toStorageError(error);
    }
  }
}

/** Reads the file of `OpenLogs` without changing it. Returns whether a log needs a new epoch. */
export async function readCrashedLogs(path: string): Promise<(logId: string) => boolean> {
  const crashed = crashedKeys(await readIfExists(path), readBootId());
  return (logId) => crashed.has(logIdHash(logId));
}

function crashedKeys(text: string | null, bootId: string): Set<string> {
  const crashed = new Set<string>();
  for (const [, key = "", boot] of (text ?? "").matchAll(/^(\w+) ([\w-]+)$/gm)) {
    if (boot === bootId || boot === RENEWED) crashed.delete(key);
    else crashed.add(key);
  }
  return crashed;
}

/** Returns a hash, so that the file has no IDs of a purged tenant. */
function logIdHash(logId: string): string {
  return hash("sha256", logId).slice(0, 20);
}
