import { readdir } from "node:fs/promises";
import { join, posix } from "node:path";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { KeyRing } from "../../core/config/environment.ts";
import { ACCOUNT_SECRETS, findFolderRule } from "../../core/storage/data-folder/folder-rules.ts";
import { CLUSTER_FILE } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { readIfExists } from "../../core/util/files.ts";
import { namesIn } from "../database/checks/facts.ts";
import type { Query } from "../database/database.ts";
import { MIGRATIONS } from "../database/schema.ts";
import { PLATFORM_SCOPE } from "../database/tables/scopes.ts";
import { isUsed } from "../files-folder.ts";
import { sessionIdsIn } from "../operators/session-ids.ts";
import type { BucketTransfer } from "./bucket-transfer.ts";
import { importDatabases } from "./import-folder.ts";
import { abortable, checkSameVersion, checkStoreOf, DATA_PARTS, type MoveOptions, whileStopped } from "./move.ts";

export interface RestoreTarget extends Pick<MoveOptions, "databaseUrl" | "filesDir" | "transfer"> {
  /** Whether the cluster may have data. */
  readonly replaces: boolean;
  readonly signal: AbortSignal;
}

export type BucketTarget = RestoreTarget & { readonly transfer: BucketTransfer };

/** Tables that have rows in a new cluster too, and two that a migration drops, whose names another program may use since. */
const KEPT = ["cluster", "config_state", "flags", "registries", "snapshots", "snapshot_changes"];
const OWN_TABLES = "SELECT quote_ident(tablename) AS name FROM pg_tables WHERE schemaname = current_schema() AND tablename = ANY ($1)";

/** Checks that a backup may be restored into a cluster. Creates the tables if there are none. @throws StorageError */
export function checkRestoreTarget(target: RestoreTarget): Promise<void> {
  return whileStopped({ ...target, dataDir: target.filesDir }, (query) => checkTarget(query, target));
}

/**
 * Replaces the rows of a stopped cluster by those of a data folder, in one transaction. The folder loses its databases, and becomes the
 * content of the shared folder.
 *
 * @param install moves that content into place. It runs before the commit, so that its failure leaves the rows as they were
 * @throws StorageError
 */
export function restoreDatabase<T>(target: RestoreTarget, dataDir: string, install: (query: Query) => Promise<T>): Promise<T> {
  const move = { ...target, dataDir, filesDir: dataDir, report: () => undefined };
  return whileStopped(move, async (inTransaction) => {
    const query = abortable(inTransaction, target.signal);
    await checkTarget(query, target);
    if (await isUsed(query)) await emptyTables(query);
    await checkStoreOf(query, move);
    const { tenantIds } = await importDatabases(query, move);
    for (const part of DATA_PARTS) await part.import({ ...move, query, tenantIds });
    await removeDatabases(dataDir);
    return install(query);
  });
}

/**
 * Like `restoreDatabase`, for a cluster with a bucket. Removes the objects of the tenants that the data folder lacks.
 *
 * @param prepare fills the data folder, once `keysDir` has the present key files of the cluster. Its `keyRing` encrypts the new ones
 */
export async function restoreIntoBucket<T extends { readonly keyRing: KeyRing }>(
  target: BucketTarget,
  { dataDir, keysDir }: { readonly dataDir: string; readonly keysDir: string },
  prepare: () => Promise<T>,
): Promise<T> {
  const { transfer } = target;
  const before = await whileStopped({ ...target, dataDir }, async (query) => {
    await checkTarget(query, target);
    await transfer.fetchKeys(query, keysDir);
    return sessionIdsIn(query);
  });
  const prepared = await prepare();
  const after = await restoreDatabase(target, dataDir, async (query) => {
    await transfer.store(query, dataDir, () => undefined, prepared.keyRing);
    return sessionIdsIn(query);
  });
  // The restore is committed, so it must not fail any more.
  await Promise.allSettled([...before.keys()].filter((id) => !after.has(id)).map((id) => transfer.bucket.removeTenant(id)));
  return prepared;
}

async function checkTarget(query: Query, { filesDir, transfer, replaces }: RestoreTarget): Promise<void> {
  await checkSameVersion(query, "Restore into an empty database.");
  const [cluster] = await query<{ id: string }>("SELECT id FROM cluster");
  const marked = transfer === undefined ? await readIfExists(join(filesDir, CLUSTER_FILE)) : null;
  // The gateways of that database may be running.
  if (marked !== null && marked.trim() !== cluster?.id) {
    const remedy = `Name another folder. If that database is lost, delete the file ${CLUSTER_FILE} in FILES_DIR.`;
    throw new StorageError("failed", `FILES_DIR belongs to another database. ${remedy}`);
  }
  if (!replaces && (await isUsed(query))) {
    throw new StorageError("failed", "A cluster has used this database. Pass --replace to delete its data, or name an empty database.");
  }
}

/** Leaves the tables of other programs, and those of accounts. */
async function emptyTables(query: Query): Promise<void> {
  const tables = await query<{ name: string }>(OWN_TABLES, [namesIn(MIGRATIONS).filter((name) => !KEPT.includes(name))]);
  await query(`TRUNCATE ${tables.map(({ name }) => name).join()}`);
  // Gateways follow the changes from the first row.
  await query("INSERT INTO changes DEFAULT VALUES");
  await query("DELETE FROM registries WHERE tenant_id <> $1", [PLATFORM_SCOPE]);
  await query("UPDATE config_state SET (id, revision, compacted_to, changes, bytes) = (gen_random_uuid(), 0, 0, 0, 0)");
}

/** Removes the files whose data is in PostgreSQL now. @param folder relative to the data folder */
async function removeDatabases(dataDir: string, folder = ""): Promise<void> {
  for (const entry of await readdir(join(dataDir, folder), { withFileTypes: true })) {
    const path = posix.join(folder, entry.name);
    const rule = findFolderRule(path);
    if (rule?.move === "convert" && path !== ACCOUNT_SECRETS) await removeTree(join(dataDir, path));
    else if (rule?.isMixed && entry.isDirectory()) await removeDatabases(dataDir, path);
  }
}
