import type { SealedRecords } from "../../core/security/sealed-record.ts";
import type { Storage } from "../../core/storage/storage.ts";

/** A column with encrypted secrets in the registry of each tenant. */
export interface SealedColumn {
  readonly table: string;
  readonly column: string;
  /** Path of the resources in the table. Their names follow it. */
  readonly path: string;
  /** Column with the names. */
  readonly names: string;
}

/** All of these columns. */
export const SEALED_COLUMNS: readonly SealedColumn[] = [
  { table: "sign_in_providers", column: "client_secret", path: "sign-in-providers", names: "name" },
  { table: "integrations", column: "secrets", path: "integrations", names: "name" },
  { table: "webhooks", column: "secrets", path: "webhooks", names: "id" },
  { table: "automations", column: "secrets", path: "automations", names: "id" },
];

/** Returns the secrets in a column, for their encryption with another key. */
export function sealedColumn(storage: Pick<Storage, "query" | "transact">, { table, column, path, names }: SealedColumn): SealedRecords {
  return async (tenantId) => {
    const registry = { kind: "registry", tenantId } as const;
    const rows = await storage.query<{ name: string; sealed: string }>(
      registry,
      `SELECT ${names} AS name, ${column} AS sealed FROM ${table} WHERE ${column} IS NOT NULL`,
      [],
    );
    return rows.map(({ name, sealed }) => ({
      owner: { tenantId, name: `${path}/${name}` },
      sealed,
      replace: async (resealed) => {
        const sql = `UPDATE ${table} SET ${column} = ? WHERE ${names} = ? AND ${column} = ?`;
        const [changes] = await storage.transact(registry, [{ sql, params: [resealed, name, sealed] }]);
        return changes === 1;
      },
    }));
  };
}
