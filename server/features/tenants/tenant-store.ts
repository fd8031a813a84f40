import type { TenantState, TenantTotals } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { type Columns, fromRows, json, toSql } from "../../core/storage/columns.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { firstJoin } from "../../identity/people/members/member-store.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";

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

export interface TenantStoreOptions extends Pick<ModuleContext, "storage" | "platform"> {
  readonly sessions: Pick<SessionDirectory, "storedTenants">;
}

const COLUMNS: Columns<StoredTenant> = {
  id: "id",
  name: "name",
  note: "note",
  state: "state",
  totals: json("totals"),
  purgedSteps: json("purged_steps"),
  createdAt: "created_at",
  stateChangedAt: "state_changed_at",
  version: "version",
};

/** Reads the `id` and `state` of all tenants that have a row. */
export const READ_STATES = "SELECT id, state FROM tenants";
/** @reads members, sessions, files: counts them at one moment. */
const TOTALS = `SELECT (SELECT count(*) FROM members WHERE removed = 0) AS members,
  (SELECT count(*) FROM sessions WHERE is_copying = 0) AS sessions,
  count(*) AS files, coalesce(sum(size), 0) AS "fileBytes" FROM files WHERE deleted_at IS NULL`;

/** Reads tenants. One that a token has created has no row until an operator changes it. */
export class TenantStore {
  readonly #options: TenantStoreOptions;

  constructor(options: TenantStoreOptions) {
    this.#options = options;
  }

  /** Returns the states of all tenants by their IDs, in order. */
  async states(): Promise<Map<string, TenantState>> {
    const { platform, sessions } = this.#options;
    const rows = await platform.query<{ id: string; state: TenantState }>(READ_STATES, []);
    const states = new Map<string, TenantState>((await sessions.storedTenants()).map((id) => [id, "active"]));
    for (const { id, state } of rows) states.set(id, state);
    return new Map([...states].sort(([left], [right]) => (left < right ? -1 : 1)));
  }

  /** Returns a tenant; null if there is none. */
  async read(id: string): Promise<StoredTenant | null> {
    const { platform, storage } = this.#options;
    const [stored] = fromRows(COLUMNS, await platform.query("SELECT * FROM tenants WHERE id = ?", [id]));
    if (stored !== undefined) return stored;
    if (!(await storage.listsRegistry(id))) return null;
    // A tenant with a damaged registry is listed all the same. Reading its totals logs the failure.
    const joinedAt = storage.hasRegistry(id) ? await firstJoin(storage, id).catch(() => null) : null;
    return newTenant(id, joinedAt ?? (await storage.registryCreatedAt(id)));
  }

  /** Counts the data of a tenant. @throws StorageError if its registry cannot be read */
  async totals(tenantId: string): Promise<TenantTotals> {
    const { storage } = this.#options;
    const [totals] = storage.hasRegistry(tenantId) ? await storage.query<TenantTotals>({ kind: "registry", tenantId }, TOTALS, []) : [];
    return totals ?? { members: 0, sessions: 0, files: 0, fileBytes: 0 };
  }
}

/** Returns a tenant that no operator has changed. @param createdAt Unix milliseconds */
export function newTenant(id: string, createdAt: number): StoredTenant {
  return { id, name: id, note: "", state: "active", totals: null, purgedSteps: [], createdAt, stateChangedAt: createdAt, version: 1 };
}

/** Returns the statement that stores a tenant. */
export function writeTenant(tenant: StoredTenant): Statement {
  const { names, placeholders, replacements, values } = toSql(COLUMNS, tenant);
  return { sql: `INSERT INTO tenants (${names}) VALUES (${placeholders}) ON CONFLICT (id) DO UPDATE SET ${replacements}`, params: values };
}

/** Returns the subject of a tenant's entries in the operators' journal. */
export function tenantSubject(tenantId: string): string {
  return `tenants/${tenantId}`;
}
