import { mkdir, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import type { PurgeStep } from "../../core/modules/module.ts";
import { onAllGateways } from "../../core/util/on-all-gateways.ts";
import { TOUCH_TENANTS } from "../../features/tenants/tenant-store.ts";
import type { Cluster } from "../cluster.ts";

/** Number of logs that one statement removes. */
const LOGS_AT_ONCE = 20;
/** Name of a file of a search index. */
const INDEX_FILE = /^(.+)\.db(-wal|-shm)?$/;

/** The last step of a purge in a cluster. It removes what PostgreSQL and the gateways still have of a tenant whose registry was dropped. */
export class TenantRemains implements PurgeStep {
  readonly name = "cluster";
  readonly #cluster: Cluster;
  readonly #cleanAllGateways: (request: null) => Promise<void>;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#cleanAllGateways = onAllGateways(cluster, "purge.copies", async () => {
      await this.removeSearchIndexes();
      await cluster.storage.local.write("vacuum", { database: { kind: "platform" } });
    });
  }

  async run(tenantId: string): Promise<void> {
    const cluster = this.#cluster;
    const { changes, database, logs, membership, storage } = cluster;
    const found = await database.query<{ id: string }>("SELECT log_id AS id FROM log WHERE tenant_id = $1 GROUP BY log_id", [tenantId]);
    for (let at = 0; at < found.length; at += LOGS_AT_ONCE) await logs.remove(found.slice(at, at + LOGS_AT_ONCE).map(({ id }) => id));
    for (const table of ["claims", "takeovers"]) await database.query(`DELETE FROM ${table} WHERE tenant_id = $1`, [tenantId]);
    await cluster.removeIncomingOfGone();
    // A gateway that has just joined may have seen the registry, and kept its search index.
    const askedAt = performance.now();
    await membership.refresh();
    if (membership.confirmedAt < askedAt) throw new Error("The list of gateways could not be read.");
    await this.#cleanAllGateways(null);
    // For gateways that join from now on: they load the old snapshot, and repeat the deletions.
    await changes.append({ kind: "vacuum" });
    // Makes the next snapshot include the platform, also if one was stored since its last change.
    await storage.transact({ kind: "platform" }, [TOUCH_TENANTS]);
    await cluster.compact();
  }

  /** Removes this gateway's search indexes of tenants without a registry. They may have been purged while it was not running. */
  async removeSearchIndexes(): Promise<void> {
    const { storage } = this.#cluster;
    const { layout } = storage;
    await mkdir(layout.searchIndexes, { recursive: true });
    for (const name of await readdir(layout.searchIndexes)) {
      const [, tenantId] = INDEX_FILE.exec(name) ?? [];
      if (tenantId !== undefined && !storage.hasRegistry(tenantId)) await rm(join(layout.searchIndexes, name), { force: true });
    }
  }
}
