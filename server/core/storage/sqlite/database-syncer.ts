import { dirname } from "node:path";
import { type DataSync, SyncTimer } from "../../../../packages/event-log/data-sync.ts";
import { SYNC_EACH_COMMIT } from "../../util/durable-files.ts";
import { namesIn, syncPath } from "../../util/files.ts";
import { CoalescedTask } from "../../util/queues.ts";
import type { Layout } from "../data-folder/layout.ts";
import type { OpenDatabase } from "./open-database.ts";

/** Number of files of a set that are synced at a time. Commits use the same pool of four threads. */
const PARALLEL_SYNCS = 2;

/** Files with writes that may not be on the disk. */
class UnsyncedFiles {
  readonly paths = new Set<string>();
  readonly syncing = new CoalescedTask(() => this.#sync());

  async #sync(): Promise<void> {
    const queue = [...this.paths].values();
    const errors: unknown[] = [];
    const work = async () => {
      for (const path of queue) {
        this.paths.delete(path);
        await syncPath(path).catch((error: unknown) => {
          this.paths.add(path);
          errors.push(error);
        });
      }
    };
    await Promise.all(Array.from({ length: PARALLEL_SYNCS }, work));
    if (errors.length > 0) throw errors[0];
  }
}

/**
 * Syncs the databases of the writer thread without blocking it. It syncs their `-wal` files; SQLite syncs the rest at each checkpoint,
 * and before it removes such a file.
 */
export class DatabaseSyncer {
  readonly #layout: Layout;
  #mode: DataSync = "commit";
  readonly #onError: (error: unknown) => void;
  /** Registries, rooms and the platform, which have changes that are stored nowhere else. */
  readonly #primary = new UnsyncedFiles();
  /** Databases whose unsynced changes the write-ahead log can repeat until their segment is removed. */
  readonly #derived = new UnsyncedFiles();
  readonly #timer = new SyncTimer(() => void this.syncPrimary().catch(this.#onError));
  #removals: Promise<void> = Promise.resolve();

  constructor(layout: Layout, onError: (error: unknown) => void) {
    this.#layout = layout;
    this.#onError = onError;
  }

  /** Lets SQLite sync each transaction of a database, if the mode demands it. Not for the databases of sessions. */
  configure(database: OpenDatabase): void {
    if (this.#mode === "commit") database.execute(SYNC_EACH_COMMIT);
  }

  /** Call after each transaction. Syncs it later, also with `commit`, because SQLite skips a `repeatableTransaction`. */
  committed(path: string, isSession: boolean): void {
    // The folder of a session has the entry of a database that `createFilled` has written, perhaps in an earlier process.
    if (isSession) this.#derived.paths.add(`${path}-wal`).add(dirname(path));
    else if (this.#mode === "commit") this.#derived.paths.add(`${path}-wal`);
    else {
      this.#primary.paths.add(`${path}-wal`);
      this.#timer.start();
    }
  }

  /** Call first. Syncs what a killed process has left in the page cache, because later commits must not reach the disk without it. */
  async start(mode: DataSync): Promise<void> {
    this.#mode = mode;
    const layout = this.#layout;
    const segments = await namesIn(layout.journal);
    if (segments.length === 0) return;
    const ofTenants = (await namesIn(layout.tenants)).flatMap((tenantId) => [layout.registry(tenantId), layout.rooms(tenantId)]);
    for (const name of segments) this.#primary.paths.add(`${layout.journal}/${name}`);
    for (const path of [layout.platform, ...ofTenants]) this.#primary.paths.add(`${path}-wal`);
    await this.syncPrimary();
  }

  /** Syncs the changes that are stored nowhere else. */
  syncPrimary(): Promise<void> {
    this.#timer.cancel();
    return this.#primary.syncing.run();
  }

  /** Syncs all databases, and the entries of new and deleted sessions. */
  async syncAll(): Promise<void> {
    const { sessions, trash, root } = this.#layout;
    for (const folder of [sessions, trash, root]) this.#derived.paths.add(folder);
    await this.syncPrimary();
    await this.#derived.syncing.run();
  }

  /** Removes a segment once all that was applied is on the disk. If a sync fails, it stays for the next process. */
  removeWhenSynced(remove: () => void): void {
    this.#removals = this.#removals
      .then(() => this.syncAll())
      .then(remove)
      .catch(this.#onError);
  }

  /** Waits for the removals that were requested so far. */
  settled(): Promise<void> {
    return this.#removals;
  }
}
