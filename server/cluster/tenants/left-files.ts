import { rm } from "node:fs/promises";
import type { Module } from "../../core/modules/module.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { removeSessionFiles, removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { namesIn, readIfExists } from "../../core/util/files.ts";
import { readSession } from "../../sessions/session-store.ts";
import type { Cluster } from "../cluster.ts";
import { showAllScopes } from "../database/all-scopes.ts";

/** Removes the files that a gateway without a shared folder leaves if it is killed, or is down or frozen during a purge. */
export function leftFilesModule(cluster: Cluster, logger: Logger): Pick<Module, "start" | "sweep"> {
  if (cluster.config.filesBucket === null) return {};
  const warn = (error: unknown) => logger.warn({ error }, "removing files that a gateway has left failed");
  return {
    async start() {
      await cluster.removeIncomingOfGone().catch(warn);
      await removeUnfinishedImports(cluster).catch(warn);
      await forPurgedTenants(cluster, (tenantId) => removeTenantFolders(cluster, tenantId)).catch(warn);
    },
    sweep: () => forPurgedTenants(cluster, (tenantId) => cluster.storage.files.removeTenant(tenantId)).catch(warn),
  };
}

/** Removes this gateway's copies of the files of a tenant, except those of its sessions. */
export async function removeTenantFolders({ storage: { layout } }: Cluster, tenantId: string): Promise<void> {
  for (const folder of [layout.tenantFiles(tenantId), layout.tenantCaches(tenantId)]) await removeTree(folder);
}

async function forPurgedTenants({ database }: Cluster, visit: (tenantId: string) => Promise<void>): Promise<void> {
  const purged = await database.transaction(async (query) => {
    await showAllScopes(query);
    return query<{ id: string }>("SELECT tenant_id AS id FROM registries WHERE is_purged");
  });
  for (const { id } of purged) await visit(id);
}

/** Call it before this gateway runs jobs. */
async function removeUnfinishedImports({ storage }: Cluster): Promise<void> {
  const { layout } = storage;
  for (const id of await namesIn(layout.sessions)) {
    const tenantId = await readIfExists(layout.importMark(id));
    if (tenantId === null) continue;
    const isRegistered = storage.hasRegistry(tenantId) && (await readSession(storage, tenantId, id)) !== null;
    await (isRegistered ? rm(layout.importMark(id)) : removeSessionFiles(layout, id));
  }
}
