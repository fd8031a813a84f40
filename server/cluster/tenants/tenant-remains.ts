import type { PurgeStep } from "../../core/modules/module.ts";
import { onAllGateways } from "../../core/util/gateways.ts";
import type { Cluster } from "../cluster.ts";
import { purgeIndex } from "../search/index-tables.ts";
import { removeFromSnapshots } from "../snapshots/stored-snapshots.ts";
import { removeTenantFolders } from "./left-files.ts";

/** Number of logs that one statement removes. */
const LOGS_AT_ONCE = 20;

/** The last step of a purge in a cluster. It removes what PostgreSQL, the bucket and the gateways still have of a dropped tenant. */
export class TenantRemains implements PurgeStep {
  readonly name = "cluster";
  readonly #cluster: Cluster;
  readonly #cleanAllGateways: (request: null) => Promise<void>;
  readonly #removeFolders: (tenantId: string) => Promise<void>;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#removeFolders = onAllGateways(cluster, "purge.folders", async (tenantId: string) => {
      await cluster.storage.files.sessions.removeCopiesOf(tenantId);
      await removeTenantFolders(cluster, tenantId);
    });
    // A gateway removes its copies when it syncs for the call. The notification replaces the stored result of its last commit.
    this.#cleanAllGateways = onAllGateways(cluster, "purge.copies", () => cluster.publish("purged", null));
  }

  async run(tenantId: string): Promise<void> {
    const cluster = this.#cluster;
    const { database, logs, membership } = cluster;
    await membership.refresh();
    // First, because a gateway may still be storing a folder.
    if (cluster.config.filesBucket !== null) await this.#removeFolders(tenantId);
    const found = await database.query<{ id: string }>("SELECT log_id AS id FROM log WHERE tenant_id = $1 GROUP BY log_id", [tenantId]);
    for (let at = 0; at < found.length; at += LOGS_AT_ONCE) await logs.remove(found.slice(at, at + LOGS_AT_ONCE).map(({ id }) => id));
    for (const table of ["claims", "takeovers", "session_files", "unused_segments", "mirrors", "upload_pieces", "key_files"])
      await database.query(`DELETE FROM ${table} WHERE tenant_id = $1`, [tenantId]);
    await database.persist(() => database.transaction((query) => removeFromSnapshots(query, tenantId)));
    await purgeIndex(database, tenantId);
    await cluster.storage.files.removeTenant(tenantId);
    await cluster.removeIncomingOfGone();
    await membership.refresh();
    await this.#cleanAllGateways(null);
    await cluster.compact();
  }
}
