import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { Permission } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { customGrant, isPredefined, predefinedGrant, type RoleGrant } from "../../../core/request/role-grant.ts";
import { journalEntry, type Origin } from "../../../core/storage/journal-entry.ts";
import type { SqlValue } from "../../../core/storage/requests.ts";
import type { Storage } from "../../../core/storage/storage.ts";

interface Row {
  name: string;
  description: string;
  /** JSON list. */
  permissions: string;
  version: number;
}

/** A custom role. */
export interface StoredRole {
  readonly name: string;
  readonly description: string;
  readonly permissions: readonly Permission[];
  readonly version: number;
}

/** Reads and writes the custom roles. */
export class RoleStore {
  readonly #storage: Storage;

  constructor(storage: Storage) {
    this.#storage = storage;
  }

  async read(tenantId: string, name: string): Promise<StoredRole | null> {
    const [role] = await this.#query(tenantId, "SELECT * FROM roles WHERE name = ?", [name]);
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
  async write(tenantId: string, role: Omit<StoredRole, "version">, existing: StoredRole | null, origin: Origin): Promise<void> {
    const { name, description } = role;
    const permissions = JSON.stringify(role.permissions);
    const statement =
      existing === null
        ? {
            sql: "INSERT INTO roles (name, description, permissions) SELECT ?, ?, ? WHERE (SELECT count(*) FROM roles) < ?",
            params: [name, description, permissions, LIMITS.ownRoles],
          }
        : {
            sql: "UPDATE roles SET description = ?, permissions = ?, version = version + 1 WHERE name = ?",
            params: [description, permissions, name],
          };
    const entry = journalEntry(origin, {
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
  async delete(tenantId: string, { name, permissions }: StoredRole, origin: Origin): Promise<boolean> {
    const statement = {
      sql: "DELETE FROM roles WHERE name = ? AND NOT EXISTS (SELECT 1 FROM members WHERE role = ? AND removed = 0)",
      params: [name, name],
    };
    const change = { before: { permissions }, after: null };
    const entry = journalEntry(origin, { type: "role.deleted", subject: `roles/${name}`, data: {}, ...change });
    const [deleted] = await this.#storage.transact({ kind: "registry", tenantId }, [statement, entry]);
    return deleted === 1;
  }

  async #query(tenantId: string, sql: string, params: readonly SqlValue[]): Promise<StoredRole[]> {
    const rows = await this.#storage.query<Row & Record<string, SqlValue>>({ kind: "registry", tenantId }, sql, params);
    return rows.map(({ permissions, ...row }) => ({ ...row, permissions: JSON.parse(permissions) as Permission[] }));
  }
}
