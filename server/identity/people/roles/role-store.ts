import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { Permission } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { customGrant, isPredefined, predefinedGrant, type RoleGrant } from "../../../core/request/role-grant.ts";
import { type Columns, fromRows, json, toSql } from "../../../core/storage/columns.ts";
import { type Actor, journalEntry } from "../../../core/storage/journal-entry.ts";
import type { SqlValue } from "../../../core/storage/requests.ts";
import type { Storage } from "../../../core/storage/storage.ts";

/** A custom role. */
export interface StoredRole {
  readonly name: string;
  readonly description: string;
  readonly permissions: readonly Permission[];
  readonly version: number;
}

const SETTINGS: Columns<Omit<StoredRole, "version">> = {
  name: "name",
  description: "description",
  permissions: json("permissions"),
};
const COLUMNS: Columns<StoredRole> = { ...SETTINGS, version: "version" };

/** Reads the row of a role by its name. */
export const READ_ROLE = "SELECT * FROM roles WHERE name = ?";

/** Reads and writes the custom roles. */
export class RoleStore {
  readonly #storage: Storage;

  constructor(storage: Storage) {
    this.#storage = storage;
  }

  async read(tenantId: string, name: string): Promise<StoredRole | null> {
    const [role] = await this.#query(tenantId, READ_ROLE, [name]);
    return role ?? null;
  }

  /** Returns a role of the tenant with its permissions; null if there is none with this name. */
  async grant(tenantId: string, name: string): Promise<RoleGrant | null> {
    if (isPredefined(name)) return predefinedGrant(name);
    const role = await this.read(tenantId, name);
    return role === null ? null : customGrant(name, role.permissions);
  }

  /** Lists roles by name. */
  list(tenantId: string): Promise<StoredRole[]> {
    return this.#query(tenantId, "SELECT * FROM roles ORDER BY name", []);
  }

  /**
   * Creates or replaces a role.
   *
   * @param existing the role that is replaced; null if there is none
   * @throws GatewayError CONFLICT if the tenant has too many
   */
  async write(tenantId: string, role: Omit<StoredRole, "version">, existing: StoredRole | null, actor: Actor): Promise<void> {
    const { name } = role;
    const { names, placeholders, assignments, values } = toSql(SETTINGS, role);
    const statement =
      existing === null
        ? {
            sql: `INSERT INTO roles (${names}) SELECT ${placeholders} WHERE (SELECT count(*) FROM roles) < ?`,
            params: [...values, LIMITS.ownRoles],
          }
        : { sql: `UPDATE roles SET ${assignments}, version = version + 1 WHERE name = ?`, params: [...values, name] };
    const entry = journalEntry(actor, {
      type: existing === null ? "role.created" : "role.changed",
      subject: `roles/${name}`,
      data: {},
      before: existing === null ? null : { permissions: existing.permissions },
      after: { permissions: role.permissions },
    });
    const [written] = await this.#storage.transact({ kind: "registry", tenantId }, [statement, entry]);
    if (written === 0) throw new GatewayError("CONFLICT", `The tenant has ${LIMITS.ownRoles} custom roles already. Delete one first.`);
  }

  /** Deletes a role unless a member has it. Returns whether it was deleted. */
  async delete(tenantId: string, { name, permissions }: StoredRole, actor: Actor): Promise<boolean> {
    // @reads members: nobody may get the role between the check and the deletion.
    const statement = {
      sql: "DELETE FROM roles WHERE name = ? AND NOT EXISTS (SELECT 1 FROM members WHERE role = ? AND removed = 0)",
      params: [name, name],
    };
    const change = { before: { permissions }, after: null };
    const entry = journalEntry(actor, { type: "role.deleted", subject: `roles/${name}`, data: {}, ...change });
    const [deleted] = await this.#storage.transact({ kind: "registry", tenantId }, [statement, entry]);
    return deleted === 1;
  }

  async #query(tenantId: string, sql: string, params: readonly SqlValue[]): Promise<StoredRole[]> {
    return fromRows(COLUMNS, await this.#storage.query({ kind: "registry", tenantId }, sql, params));
  }
}
