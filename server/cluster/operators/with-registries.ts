import type { ClusterConfig } from "../../core/config/cluster.ts";
import { showAllScopes } from "../database/all-scopes.ts";
import { pendingMigrations } from "../database/schema.ts";
import { withConnection } from "./with-database.ts";

/** The registries of all tenants, for a command that reads them without migrating them. */
export interface Registries {
  /** Number of migrations that they lack. */
  readonly pending: number;
  /** Returns the tenants that have a matching row. @param condition SQL that both engines understand */
  tenantsWith(table: string, condition: string): Promise<string[]>;
}

/** Runs a function with the registries of a cluster. Returns null if its database has none. @throws StorageError */
export function withRegistries<T>(config: ClusterConfig, use: (registries: Registries) => Promise<T>): Promise<T | null> {
  return withConnection(config, (database, explain) =>
    database
      .transaction(async (query) => {
        if ((await query("SELECT WHERE to_regclass('registry_sessions') IS NOT NULL")).length === 0) return null;
        await showAllScopes(query);
        return use({
          pending: await pendingMigrations(query),
          async tenantsWith(table, condition) {
            const sql = `SELECT DISTINCT tenant_id FROM registry_${table} WHERE ${condition} ORDER BY tenant_id`;
            return (await query<{ tenant_id: string }>(sql)).map((row) => row.tenant_id);
          },
        });
      })
      .catch(explain),
  );
}
