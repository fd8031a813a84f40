import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import type { Query } from "../../../cluster/database/database.ts";
import { OLDEST_SERVER } from "../../../cluster/database/schema.ts";
import { CLUSTER_FILE } from "../../../cluster/files-folder.ts";
import { withDatabase } from "../../../cluster/operators/with-database.ts";
import type { ClusterConfig } from "../../../core/config/cluster.ts";
import { checkDisk } from "./check-disk.ts";
import type { Finding } from "./finding.ts";

/** Settings and state of a server of PostgreSQL. */
export interface Server {
  readonly version: number;
  readonly isStandby: boolean;
  readonly fsync: string;
  readonly synchronousCommit: string;
  readonly standbyNames: string;
  /** Connected standbys that are synchronous, or whose state this user may not read. */
  readonly standbys: number;
}

const SERVER = `
  SELECT current_setting('server_version_num')::integer AS version, pg_is_in_recovery() AS "isStandby", current_setting('fsync') AS fsync,
    current_setting('synchronous_commit') AS "synchronousCommit", current_setting('synchronous_standby_names') AS "standbyNames",
    (SELECT count(*) FROM pg_stat_replication WHERE coalesce(sync_state, 'sync') IN ('sync', 'quorum')) AS standbys,
    to_regclass('gateways') IS NOT NULL AS "hasTables"`;
const USED = "SELECT id FROM cluster WHERE EXISTS (SELECT FROM gateways) OR EXISTS (SELECT FROM log)";

/** Checks the database of a cluster, and its shared folder. Changes nothing. */
export async function checkCluster(config: ClusterConfig): Promise<Finding[]> {
  const examine = async (query: Query) => {
    const [server] = (await query<Server & { hasTables: boolean }>(SERVER)) as [Server & { hasTables: boolean }];
    const [used] = server.hasTables ? await query<{ id: string }>(USED) : [];
    return [...serverFindings(server), await checkFiles(config.filesDir, used?.id ?? null)];
  };
  return withDatabase(config, examine).catch((error: unknown) => {
    if (!(error instanceof StorageError)) throw error;
    return [{ check: "database", status: "failed", message: error.message }];
  });
}

/** Judges whether a server can be used, and whether its failure loses acknowledged events. Pure. */
export function serverFindings(server: Server): Finding[] {
  const name = `PostgreSQL ${Math.floor(server.version / 10_000)}`;
  const failed = (message: string, remedy: string): Finding[] => [{ check: "database", status: "failed", message, remedy }];
  if (server.version < OLDEST_SERVER) return failed(`${name} is too old.`, `Use version ${OLDEST_SERVER / 10_000} or newer.`);
  if (server.isStandby) return failed(`DATABASE_URL leads to a standby of ${name}.`, "Name the primary, or a proxy that follows it.");
  return [{ check: "database", status: "ok", message: `${name} answers.` }, durability(server)];
}

function durability({ fsync, synchronousCommit, standbyNames, standbys }: Server): Finding {
  const check = "durability";
  if (fsync === "off" || synchronousCommit === "off") {
    const message = "PostgreSQL acknowledges commits before they are on its disk. A crash can lose acknowledged events.";
    return { check, status: "warning", message, remedy: "Set fsync and synchronous_commit to on." };
  }
  if (standbyNames === "" || synchronousCommit === "local") {
    const message = "Commits wait for no standby. A failover can lose acknowledged events, unless the storage itself is replicated.";
    return { check, status: "warning", message, remedy: "Set synchronous_standby_names, and synchronous_commit to on." };
  }
  if (standbys === 0) {
    return {
      check,
      status: "failed",
      message: "Commits wait for a synchronous standby, and none is connected.",
      remedy: "Start the standby.",
    };
  }
  return { check, status: "ok", message: "Commits wait for a synchronous standby, which is connected." };
}

/** @param clusterId null if no gateway has used the database */
async function checkFiles(folder: string, clusterId: string | null): Promise<Finding> {
  const failed = (message: string, remedy: string): Finding => ({ check: "files", status: "failed", message, remedy });
  const marked = await readFile(join(folder, CLUSTER_FILE), "utf8").then(
    (text) => text.trim(),
    () => null,
  );
  if (marked === null && clusterId !== null) {
    return failed(`${folder} is not the folder that the gateways of this database share.`, "Mount it, or correct FILES_DIR.");
  }
  if (marked !== clusterId) return failed(`${folder} belongs to another database.`, "Correct DATABASE_URL or FILES_DIR.");
  return { ...(await checkDisk(folder, "FILES_DIR")), check: "files" };
}
