import type { ClusterConfig } from "../../core/config/cluster.ts";
import { showAllScopes } from "../database/all-scopes.ts";
import type { Query } from "../database/database.ts";
import { PLATFORM_SCOPE } from "../database/tables/scopes.ts";
import { withConnection } from "./with-database.ts";

const SESSION_IDS = `
  SELECT tenant_id, ARRAY(SELECT id FROM registry_sessions WHERE tenant_id = registries.tenant_id) AS ids
  FROM registries WHERE NOT is_purged AND tenant_id <> '${PLATFORM_SCOPE}'`;

/** Returns the IDs of the sessions of each tenant, for a command. @throws StorageError */
export function readSessionIds(config: ClusterConfig): Promise<Map<string, string[]>> {
  return withConnection(config, (database, explain) => database.transaction(sessionIdsIn).catch(explain));
}

/** Like `readSessionIds`, within a transaction. */
export async function sessionIdsIn(query: Query): Promise<Map<string, string[]>> {
  await showAllScopes(query);
  return new Map((await query<{ tenant_id: string; ids: string[] }>(SESSION_IDS)).map((row) => [row.tenant_id, row.ids]));
}
