import { appendFile, mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import { toStorageError } from "../../../packages/event-log/storage-error.ts";
import type { Layout } from "../../core/storage/layout.ts";
import type { Database, Query } from "../database/database.ts";
import type { ChangeLog } from "./change-log.ts";
import type { CopiesState, LoadedSnapshot, LocalCopies } from "./copies.ts";

const PART_BYTES = 4 * 1024 * 1024;
/** Number of rows in the log of changes after which a snapshot is stored. */
const DUE_ROWS = 10_000;
/** Time after which fewer rows are enough, in ms. They have what was deleted or replaced since, and the addresses of strangers. */
const DUE_MS = 3_600_000;

/** Keeps the row at the position of the slowest gateway, by which that notices a database that has lost rows. */
const TRIM = `
  WITH needed AS (SELECT least(snapshot, (SELECT min(position) FROM beats)) AS number FROM cluster),
  trimmed AS (DELETE FROM changes WHERE number < (SELECT number FROM needed))
  SELECT number FROM needed`;

/**
 * Writes the files of the last snapshot to a folder that has none.
 *
 * @param query must see no other snapshot until the end
 */
export async function loadSnapshot(query: Query, layout: Layout): Promise<LoadedSnapshot> {
  const [row] = await query<{ snapshot: number; snapshot_state: string | null }>("SELECT snapshot, snapshot_state FROM cluster");
  const parts = await query<{ tenant_id: string; part: number }>("SELECT tenant_id, part FROM snapshots ORDER BY tenant_id, part");
  for (const { tenant_id: tenantId, part } of parts) {
    const path = tenantId === "" ? layout.platform : layout.registry(tenantId);
    const [found] = await query<{ content: Buffer }>("SELECT content FROM snapshots WHERE tenant_id = $1 AND part = $2", [tenantId, part]);
    await mkdir(dirname(path), { recursive: true }).catch(asStorageError);
    await appendFile(path, found?.content ?? "").catch(asStorageError);
  }
  const state = JSON.parse(row?.snapshot_state ?? "null") as CopiesState | null;
  return { number: row?.snapshot ?? 0, state, tenantIds: [...new Set(parts.map((part) => part.tenant_id))] };
}

/** Rethrows an error of the disk, so that `Database.persist` does not take it for one of the network. */
export function asStorageError(error: unknown): never {
  throw toStorageError(error);
}

/** Replaces the snapshot of a database. @param content null if its tenant was purged */
export async function storeFile(query: Query, tenantId: string, content: Uint8Array | null): Promise<void> {
  await query("DELETE FROM snapshots WHERE tenant_id = $1", [tenantId]);
  for (let part = 0; content !== null && part * PART_BYTES < content.length; part++) {
    const bytes = content.subarray(part * PART_BYTES, (part + 1) * PART_BYTES);
    await query("INSERT INTO snapshots (tenant_id, part, content) VALUES ($1, $2, $3)", [tenantId, part, bytes]);
  }
}

export interface SnapshotsOptions {
  readonly database: Database;
  readonly changes: ChangeLog;
  readonly copies: LocalCopies;
  /** Rejects if the copies lack a transaction that other gateways have. */
  readonly checkFailures: () => Promise<void>;
}

/** Stores the copies of this gateway in PostgreSQL, so that the changes before can be removed. */
export class Snapshots {
  readonly #options: SnapshotsOptions;
  #storedAt = performance.now();

  constructor(options: SnapshotsOptions) {
    this.#options = options;
  }

  /** Whether this gateway should store a snapshot. @param now on the clock of `performance.now()` */
  async isDue(now: number): Promise<boolean> {
    const rows = this.#options.changes.position - (await this.#number());
    return rows >= (now - this.#storedAt < DUE_MS ? DUE_ROWS : 1);
  }

  /** Stores the databases that have changed since the last snapshot. Does nothing if another gateway has stored one meanwhile. */
  async store(): Promise<void> {
    const { database, changes, copies, checkFailures } = this.#options;
    const before = await this.#number();
    const { number, state, files } = await changes.paused(async () => {
      const files = new Map<string, Uint8Array | null>();
      for (const [tenantId, changedAt] of copies.changedAt) {
        if (changedAt > before) files.set(tenantId, await copies.serialize(tenantId));
      }
      return { number: changes.position, state: JSON.stringify(copies.state), files };
    });
    if (number <= before) return;
    await checkFailures();
    await database.transaction(async (query) => {
      const sql = "UPDATE cluster SET snapshot = $1, snapshot_state = $2 WHERE snapshot = $3 RETURNING 1";
      if ((await query(sql, [number, state, before])).length === 0) return;
      for (const [tenantId, content] of files) await storeFile(query, tenantId, content);
    });
    this.#storedAt = performance.now();
  }

  /** Removes the changes that the snapshot includes and all gateways have applied. Returns the number of the first that is left. */
  async trim(): Promise<number> {
    const [row] = await this.#options.database.query<{ number: number }>(TRIM);
    return row?.number ?? 0;
  }

  async #number(): Promise<number> {
    const [row] = await this.#options.database.query<{ snapshot: number }>("SELECT snapshot FROM cluster");
    return row?.snapshot ?? 0;
  }
}
