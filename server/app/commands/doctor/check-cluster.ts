import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { checkDatabase } from "../../../cluster/database/checks/check-database.ts";
import type { Database, Query } from "../../../cluster/database/database.ts";
import { needsStop, pendingMigrations } from "../../../cluster/database/schema.ts";
import { checkFileStore, IN_BUCKET, readStore } from "../../../cluster/files-folder.ts";
import { withConnection } from "../../../cluster/operators/with-database.ts";
import type { ClusterConfig } from "../../../core/config/cluster.ts";
import type { BucketConfig } from "../../../core/config/objects.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { CLUSTER_FILE } from "../../../core/storage/data-folder/layout.ts";
import { checkDisk } from "./check-disk.ts";

const HAS_TABLES = "SELECT FROM pg_tables WHERE schemaname = current_schema() AND tablename = 'gateways'";
const USED = "SELECT id FROM cluster WHERE EXISTS (SELECT FROM gateways) OR EXISTS (SELECT FROM log)";
/** Reads the role as JSON, because the tables of 0.2.0 lack its column. */
const ONLY_FRONTS = "SELECT FROM gateways WHERE NOT gone HAVING bool_and(coalesce(to_jsonb(gateways) ->> 'role', 'all') = 'front')";
const NO_WORKER: Finding = {
  check: "workers",
  status: "warning",
  message: "No worker runs, so turns wait.",
  remedy: "Start a gateway with GATEWAY_ROLE=worker.",
};
const ONE_WAY_UPGRADE: Finding = {
  check: "upgrade",
  status: "warning",
  message: "This version will migrate the database. Older gateways then keep running, but cannot start again.",
  remedy: 'Only a backup lets you roll back. See "Upgrade" in docs/operate/cluster.md.',
};
const STOPPING_UPGRADE: Finding = {
  ...ONE_WAY_UPGRADE,
  message: "This version will migrate the database. All older gateways have to stop first, and cannot start again.",
};

/** Checks the database of a cluster, and its shared folder or bucket. Changes nothing. */
export async function checkCluster(config: ClusterConfig, hasAccounts = false): Promise<Finding[]> {
  try {
    return await withConnection(config, (database, explain) => runChecks(database, config, hasAccounts).catch(explain));
  } catch (error) {
    return [{ check: "database", status: "failed", message: (error as Error).message }];
  }
}

async function runChecks(database: Database, config: ClusterConfig, hasAccounts: boolean): Promise<Finding[]> {
  const findings = await checkDatabase(database, { ...config, hasAccounts });
  if (findings.some(({ check, status }) => status === "failed" && ["database", "schema"].includes(check))) return findings;
  const [used] = (await database.once(HAS_TABLES)).length > 0 ? await database.once<{ id: string }>(USED) : [];
  const query: Query = (sql, params) => database.once<never>(sql, params);
  const pending = await pendingMigrations(query);
  if (needsStop(pending)) findings.push(STOPPING_UPGRADE);
  else if (pending > 1) findings.push(ONE_WAY_UPGRADE);
  if (used !== undefined && (await query(ONLY_FRONTS)).length > 0) findings.push(NO_WORKER);
  if (config.filesBucket !== null) return used === undefined ? findings : [...findings, await checkOwnBucket(query, config.filesBucket)];
  if (used !== undefined && (await readStore(query)).hasBucket)
    return [...findings, { check: "files", status: "failed", message: IN_BUCKET }];
  return [...findings, await checkFiles(config.filesDir, used?.id ?? null)];
}

async function checkOwnBucket(query: Query, bucket: BucketConfig): Promise<Finding> {
  const store = (await import("./check-bucket.ts")).impatientStore(bucket);
  try {
    await checkFileStore(query, null, store);
    return { check: "files", status: "ok", message: `The bucket ${bucket.name} has the files of this cluster.` };
  } catch (error) {
    return { check: "files", status: "failed", message: (error as Error).message };
  } finally {
    store.close();
  }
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
  if (marked !== clusterId) return failed(`${folder} belongs to another database.`, "Correct DATABASE_URL, DATABASE_SCHEMA or FILES_DIR.");
  return { ...(await checkDisk(folder, "FILES_DIR")), check: "files" };
}
