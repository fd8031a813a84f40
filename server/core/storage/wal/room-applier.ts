import { appendFileSync, existsSync, readFileSync, rmSync } from "node:fs";
import { type StorageError, toStorageError } from "../../../../packages/event-log/storage-error.ts";
import { decodeBatches, encodeSections } from "../../../../packages/event-log/wal-format.ts";
import { syncUpToBlocking } from "../../util/files.ts";
import type { Layout } from "../data-folder/layout.ts";
import type { Fault } from "../fault.ts";
import { applyRoomSection } from "../projections/room-database.ts";
import type { DatabasePool, OpenDatabase } from "../sqlite/database-pool.ts";
import type { WalReader, WalSection } from "./wal-reader.ts";

/**
 * Applies the events of rooms from the write-ahead log to the `rooms.db` of their tenants. A corrupt database does not block other tenants:
 * its events are written to a file beside it, and applied after repair.
 */
export class RoomApplier {
  readonly #pool: DatabasePool;
  readonly #layout: Layout;
  readonly #wal: WalReader;
  /** Sections that have not been applied yet, by tenant. */
  readonly #backlogs = new Map<string, WalSection[]>();
  #bytes = 0;

  constructor(pool: DatabasePool, layout: Layout, wal: WalReader) {
    this.#pool = pool;
    this.#layout = layout;
    this.#wal = wal;
  }

  /** Number of bytes that have not been applied yet. */
  get backlogBytes(): number {
    return this.#bytes;
  }

  add(placed: WalSection): void {
    const { tenantId, payload } = placed.section;
    const backlog = this.#backlogs.get(tenantId);
    if (backlog === undefined) this.#backlogs.set(tenantId, [placed]);
    else backlog.push(placed);
    this.#bytes += payload.length;
  }

  /** Applies pending events, at least one section, until `performance.now()` reaches the deadline. */
  applyAll(deadline: number): Fault[] {
    const faults: Fault[] = [];
    for (const tenantId of [...this.#backlogs.keys()]) {
      try {
        this.apply(tenantId, deadline);
      } catch (error) {
        faults.push({ sessionId: "", tenantId, error: toStorageError(error) });
      }
      if (performance.now() >= deadline) break;
    }
    return faults;
  }

  /**
   * Applies the pending events of a tenant.
   *
   * @throws StorageError if the disk is full, and the events stay pending; or if the database is corrupt, and they are parked
   */
  apply(tenantId: string, deadline = Number.POSITIVE_INFINITY): void {
    const backlog = this.#backlogs.get(tenantId) ?? [];
    try {
      // Opening a log creates the database. If it is missing, the tenant was purged.
      const database = this.#pool.find({ kind: "rooms", tenantId });
      this.#release(tenantId, database === undefined ? backlog.length : this.#write(tenantId, database, backlog, deadline));
    } catch (error) {
      throw this.#failed(tenantId, backlog, toStorageError(error));
    }
  }

  /** Returns the number of sections that were written. */
  #write(tenantId: string, database: OpenDatabase, backlog: readonly WalSection[], deadline: number): number {
    this.#unpark(tenantId, database);
    if (backlog.length === 0) return 0;
    return database.repeatableTransaction(() => {
      for (const [index, { section }] of backlog.entries()) {
        applyRoomSection(database, section);
        if (performance.now() >= deadline) return index + 1;
      }
      return backlog.length;
    });
  }

  #failed(tenantId: string, backlog: readonly WalSection[], error: StorageError): StorageError {
    if (error.failure === "full" || backlog.length === 0) return error;
    appendFileSync(this.#layout.parkedRoomEvents(tenantId), encodeSections(backlog.map(({ section }) => section)));
    syncUpToBlocking(this.#layout.parkedRoomEvents(tenantId), this.#layout.tenant(tenantId));
    this.#release(tenantId, backlog.length);
    return error;
  }

  #unpark(tenantId: string, database: OpenDatabase): void {
    const path = this.#layout.parkedRoomEvents(tenantId);
    if (!existsSync(path)) return;
    const { sections } = decodeBatches(readFileSync(path));
    database.transaction(() => {
      for (const section of sections) applyRoomSection(database, section);
    });
    syncUpToBlocking(`${database.path}-wal`, this.#layout.tenant(tenantId));
    rmSync(path);
  }

  /** Removes the first sections from the backlog of a tenant. The rest waits behind that of other tenants. */
  #release(tenantId: string, count: number): void {
    const backlog = this.#backlogs.get(tenantId) ?? [];
    const released = backlog.splice(0, count);
    this.#backlogs.delete(tenantId);
    if (backlog.length > 0) this.#backlogs.set(tenantId, backlog);
    for (const { section } of released) this.#bytes -= section.payload.length;
    this.#wal.release(released);
  }
}
