import type { ModuleContext } from "../../core/modules/module.ts";
import { LazyThread } from "../../core/storage/lazy-thread.ts";
import { vectorSpaceOf } from "../../features/search/embedding/embedding-model.ts";
import { FORMAT } from "../../features/search/index/engine.ts";
import { type Indexes, LARGE } from "../../features/search/index/indexes.ts";
import type { Cluster } from "../cluster.ts";
import type { DatabaseOptions } from "../database/database.ts";
import { ALL_SCOPES } from "../database/tables/scopes.ts";
import { connectionName } from "../membership/membership.ts";
import { inTenant } from "./index-tables.ts";
import { HAS_OUTDATED_VECTORS } from "./vectors.ts";

/** Settings of the two threads. They have their own connections, so that no commit waits for search. */
export interface ThreadSettings {
  readonly gateway: string;
  readonly connection: Pick<DatabaseOptions, "url" | "name">;
}

interface StateRow {
  readonly newest: number;
  /** Null if the tenant has no index. */
  readonly format: number | null;
  readonly isSettled: 0 | 1;
  readonly isLarge: 0 | 1;
}

/** Time after which work that is due counts as abandoned, in ms. */
const ABANDONED_MS = 60_000;

const STATE = `
  SELECT newest, format, coalesce(is_settled AND sequence = newest, false) AS "isSettled",
    format IS NULL AND (newest >= ${LARGE.entries} OR EXISTS (SELECT FROM sessions OFFSET ${LARGE.sessions} - 1)) AS "isLarge"
  FROM (SELECT coalesce((SELECT sequence FROM journal ORDER BY sequence DESC LIMIT 1), 0) AS newest) AS tenant
  LEFT JOIN tenant_search_progress ON true`;
const ABANDONED = `
  SELECT tenant_id FROM registries LEFT JOIN search_progress AS progress USING (tenant_id),
    LATERAL (SELECT sequence, time FROM registry_journal WHERE tenant_id = registries.tenant_id ORDER BY sequence DESC LIMIT 1) AS newest
  WHERE NOT is_purged AND newest.time < $1 AND CASE WHEN format IS NULL
    THEN newest.sequence >= ${LARGE.entries}
      OR EXISTS (SELECT FROM registry_sessions WHERE tenant_id = registries.tenant_id OFFSET ${LARGE.sessions} - 1)
    ELSE NOT is_settled OR progress.sequence <> newest.sequence OR format < $2
      OR ($3::text IS NOT NULL AND (model <> $3 OR embedded < last_document OR ${HAS_OUTDATED_VECTORS})) END`;

/** Returns the search indexes of a cluster, which are tables of PostgreSQL. */
export function sharedIndexes(cluster: Cluster, { storage, config, onFault, now }: ModuleContext): Indexes {
  const settings: ThreadSettings = {
    gateway: cluster.id,
    connection: { url: cluster.config.databaseUrl, name: connectionName(cluster.id) },
  };
  const { folders } = storage.layout;
  return {
    writer: new LazyThread(new URL("./index.worker.ts", import.meta.url), folders, onFault, { settings }),
    reader: new LazyThread(new URL("./query.worker.ts", import.meta.url), folders, onFault, { settings }),
    async state(tenantId) {
      const [row] = await storage.query<StateRow>({ kind: "registry", tenantId }, STATE, []);
      const { newest, format, isSettled, isLarge } = row as StateRow;
      return { newest, exists: format !== null, isLarge: isLarge === 1, isCurrent: isSettled === 1 && (format ?? 0) >= FORMAT };
    },
    onAbandoned(update) {
      cluster.every(ABANDONED_MS, "looking for outdated search indexes failed", async () => {
        if (cluster.membership.members[0]?.id !== cluster.id) return;
        for (const tenantId of await abandonedIndexes(cluster, config.embedding && vectorSpaceOf(config.embedding), now()))
          await update(tenantId);
      });
    },
  };
}

/** Returns the quiet tenants whose index is due: after a kill, a migration or an import, or for another format or model. */
export async function abandonedIndexes({ database, storage }: Cluster, model: string | null, now: number): Promise<string[]> {
  const rows = await inTenant(database, ALL_SCOPES, (query) =>
    query<{ tenant_id: string }>(ABANDONED, [now - ABANDONED_MS, FORMAT, model]),
  );
  return rows.map((row) => row.tenant_id).filter((tenantId) => storage.hasRegistry(tenantId));
}
