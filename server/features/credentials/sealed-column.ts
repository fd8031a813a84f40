import type { EncryptedColumn } from "../../core/modules/module.ts";
import type { Storage } from "../../core/storage/storage.ts";
import type { SealedRecords } from "../../core/util/sealed-record.ts";

/** Returns the secrets in a column, for their encryption with another key. */
export function sealedColumn(storage: Pick<Storage, "query" | "transact">, { table, column, path, names }: EncryptedColumn): SealedRecords {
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
