import { stat } from "node:fs/promises";
import type { TenantState, TenantTotals } from "../../../generated/gateway/types.ts";
import type { PlatformDatabase } from "../../core/platform/platform-database.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";

/** A tenant as `platform.db` has it. */
export interface StoredTenant {
  readonly id: string;
  readonly name: string;
  readonly note: string;
  readonly state: TenantState;
  /** Totals at the time at which the tenant was archived or purged; null in other states, and if they could not be read. */
  readonly totals: TenantTotals | null;
  /** Names of the steps of the purge that are complete. */
  readonly purgedSteps: readonly string[];
  /** Unix milliseconds. */
  readonly createdAt: number;
  /** Unix milliseconds. */
  readonly stateChangedAt: number;
  readonly version: number;
}

export interface TenantStoreOptions {
  readonly platform: PlatformDatabase;
  readonly storage: Pick<Storage, "query" | "hasRegistry" | "layout">;
  /** Lists the tenants that have a registry. */
  readonly withRegistry: () => Promise<string[]>;
}

type Row = Omit<StoredTenant, "totals" | "purgedSteps"> & { totals: string | null; purgedSteps: string };

const SELECT = `SELECT id, name, note, state, totals, purged_steps AS "purgedSteps", created_at AS "createdAt",
  state_changed_at AS "stateChangedAt", version FROM tenants`;
const TOTALS = `SELECT (SELECT count(*) FROM members WHERE removed = 0) AS members, (SELECT count(*) FROM sessions) AS sessions,
  count(*) AS files, coalesce(sum(size), 0) AS "fileBytes" FROM files WHERE deleted_at IS NULL`;

/** Reads tenants. One that a token has created has no row until an operator changes it. */
export class TenantStore {
  readonly #options: TenantStoreOptions;

  constructor(options: TenantStoreOptions) {
    this.#options = options;
  }

  /** Returns the states of all tenants by their IDs, in order. */
  async states(): Promise<Map<string, TenantState>> {
    const { platform, withRegistry } = this.#options;
    const rows = await platform.query<{ id: string; state: TenantState }>("SELECT id, state FROM tenants", []);
    const states = new Map<string, TenantState>((await withRegistry()).map((id) => [id, "active"]));
    for (const { id, state } of rows) states.set(id, state);
    return new Map([...states].sort(([left], [right]) => (left < right ? -1 : 1)));
  }

  /** Returns a tenant; null if there is none. */
  async read(id: string): Promise<StoredTenant | null> {
    const { platform, storage, withRegistry } = this.#options;
    const [row] = await platform.query<Row>(`${SELECT} WHERE id = ?`, [id]);
    if (row !== undefined) return { ...row, totals: JSON.parse(row.totals ?? "null"), purgedSteps: JSON.parse(row.purgedSteps) };
    // The list has the exact spelling, also on a file system that ignores case.
    if (!(await withRegistry()).includes(id)) return null;
    const { birthtimeMs, mtimeMs } = await stat(storage.layout.tenant(id));
    return newTenant(id, (await this.#firstJoin(id)) ?? Math.floor(birthtimeMs || mtimeMs));
  }

  /** Counts the data of a tenant. @throws StorageError if its registry cannot be read */
  async totals(tenantId: string): Promise<TenantTotals> {
    const [totals] = await this.#queryRegistry<TenantTotals>(tenantId, TOTALS);
    return totals ?? { members: 0, sessions: 0, files: 0, fileBytes: 0 };
  }

  /** Reads rows of a registry; none if the tenant has no registry. */
  async #queryRegistry<Found>(tenantId: string, sql: string): Promise<Found[]> {
    const { storage } = this.#options;
    return storage.hasRegistry(tenantId) ? storage.query<Found>({ kind: "registry", tenantId }, sql, []) : [];
  }

  /** Returns the time at which the first member joined; null if it is unknown. */
  async #firstJoin(tenantId: string): Promise<number | null> {
    // A tenant with a damaged registry is listed all the same. Reading its totals logs the failure.
    const [row] = await this.#queryRegistry<{ time: number | null }>(tenantId, "SELECT min(created_at) AS time FROM members").catch(
      () => [],
    );
    return row?.time ?? null;
  }
}

/** Returns a tenant that no operator has changed. @param createdAt Unix milliseconds */
export function newTenant(id: string, createdAt: number): StoredTenant {
  return { id, name: id, note: "", state: "active", totals: null, purgedSteps: [], createdAt, stateChangedAt: createdAt, version: 1 };
}

/** Returns the statement that stores a tenant. */
export function writeTenant({ id, name, note, state, totals, purgedSteps, createdAt, stateChangedAt, version }: StoredTenant): Statement {
  return {
    sql: `INSERT OR REPLACE INTO tenants (id, name, note, state, totals, purged_steps, created_at, state_changed_at, version)
          VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)`,
    params: [id, name, note, state, totals && JSON.stringify(totals), JSON.stringify(purgedSteps), createdAt, stateChangedAt, version],
  };
}

/** Returns the subject of a tenant's entries in the operators' journal. */
export function subjectOf(tenantId: string): string {
  return `tenants/${tenantId}`;
}
