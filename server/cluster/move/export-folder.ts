import { mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { makePrivateFolder } from "../../../packages/event-log/folder-access.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { projectSessions } from "../../core/storage/projections/registry-projection.ts";
import { applySections, countQueuedTurns, createSession } from "../../core/storage/projections/session-database.ts";
import { DatabasePool } from "../../core/storage/sqlite/database-pool.ts";
import { MIGRATIONS } from "../../features/migrations.ts";
import type { Query } from "../database/database.ts";
import { readLog } from "../logs/log-table.ts";
import { withConnection, withDatabase } from "../operators/with-database.ts";
import { convertSnapshots } from "./convert-snapshots.ts";
import { copyFiles, reportLeft, syncTarget } from "./copy-files.ts";
import { unloadTables } from "./copy-tables.ts";
import {
  abortable,
  checkIsUsed,
  checkSameVersion,
  checkStoreOf,
  DATA_PARTS,
  type MovedCounts,
  type MoveOptions,
  OPEN_DATABASES,
  STATEMENT_MS,
  sessionsOf,
  whileStopped,
} from "./move.ts";
import { findLaggingSessions, recordLosses, unstoredIds } from "./unstored-files.ts";

/**
 * Writes the data of a cluster that is stopped to an empty data folder, which stays empty if that fails. The cluster changes only as it
 * does when this version starts with it.
 *
 * @throws StorageError if gateways are running, the folder is not empty, or files are only on the disks of workers
 */
export async function exportFolder(options: MoveOptions): Promise<MovedCounts> {
  const layout = new Layout(options.dataDir);
  await mkdir(layout.root, { recursive: true, mode: 0o700 });
  if ((await readdir(layout.root)).length > 0) throw new StorageError("failed", `${layout.root} is not empty. Name a new folder.`);
  makePrivateFolder(layout.root);
  // Fails in a wrong database or schema, before the migration would create tables there.
  await withDatabase(options, (query) => query("SELECT FROM cluster"));
  try {
    const logger = createLogger("info", { write: (line) => options.report(line.trimEnd()) });
    const conversion = convertSnapshots(join(layout.root, "copies"), logger);
    return await whileStopped({ ...options, conversion }, async (query) => {
      await checkIsUsed(query);
      const lagging = await findLaggingSessions(query, options.acceptsLoss ?? false);
      await checkStoreOf(query, options);
      options.report("Copying the files …");
      if (options.transfer === undefined) await copyFiles(options.filesDir, layout.root);
      const [damaged] = (await options.transfer?.fetch(query, layout.root)) ?? [];
      if (damaged !== undefined) throw new StorageError("corrupt", damaged.problem);
      await recordLosses(layout, lagging);
      const unstored = unstoredIds(lagging);
      if (unstored.length > 0)
        options.report(`The export lacks the latest changes of these sessions, which will report that: ${unstored.join(", ")}.`);
      await reportLeft(options.filesDir, options.report);
      const counts = await exportDatabases(query, options);
      await syncTarget(layout.root);
      return counts;
    });
  } catch (error) {
    for (const name of await readdir(layout.root)) await removeTree(join(layout.root, name));
    throw error;
  }
}

/**
 * Writes the databases of a cluster, as they are at one moment, to a new data folder. Gateways may be running. Changes nothing in the
 * cluster, and leaves out the files of a shared folder, but not those of a bucket.
 *
 * @returns the problems of sessions and mirrors whose files are incomplete, and the IDs of the sessions whose loss was accepted
 * @throws StorageError
 */
export async function exportSnapshot(options: MoveOptions, signal: AbortSignal): Promise<{ problems: string[]; unstored: string[] }> {
  await mkdir(options.dataDir, 0o700);
  await withDatabase(options, (query) => query("SELECT FROM cluster"));
  const read = async (query: Query) => {
    await query("SET LOCAL idle_in_transaction_session_timeout = 0");
    await checkSameVersion(query, "Use the newest version of Diminuendo that has run in the cluster.");
    await checkIsUsed(query);
    const lagging = await findLaggingSessions(query, options.acceptsLoss ?? false);
    await checkStoreOf(query, options);
    const damaged = (await options.transfer?.fetch(query, options.dataDir)) ?? [];
    await recordLosses(new Layout(options.dataDir), lagging);
    await exportDatabases(query, options);
    return { damaged, unstored: unstoredIds(lagging) };
  };
  const settings = { mode: "ISOLATION LEVEL REPEATABLE READ READ ONLY", answerMs: STATEMENT_MS };
  return withConnection(options, async (database) => {
    const problems: string[] = [];
    const { damaged, unstored } = await database.transaction((query) => read(abortable(query, signal)), settings);
    for (const { sessionId, problem } of damaged) {
      const wasDeleted = sessionId && (await database.once("SELECT FROM session_files WHERE session_id = $1", [sessionId])).length === 0;
      if (!wasDeleted) problems.push(problem);
    }
    return { problems, unstored };
  });
}

async function exportDatabases(query: Query, options: MoveOptions): Promise<MovedCounts> {
  const layout = new Layout(options.dataDir);
  await unloadTables(query, layout);
  const tenantIds = layout.tenantIds();
  const pool = new DatabasePool({ layout, migrations: MIGRATIONS, capacity: OPEN_DATABASES, readonly: false });
  let sessions = 0;
  try {
    for (const tenantId of tenantIds) sessions += await exportSessions(query, pool, tenantId);
  } finally {
    pool.close();
  }
  for (const part of DATA_PARTS) await part.export({ ...options, query, tenantIds });
  await mkdir(layout.journal);
  return { tenants: tenantIds.length, sessions };
}

/** Returns the number of sessions. */
async function exportSessions(query: Query, pool: DatabasePool, tenantId: string): Promise<number> {
  const sessions = sessionsOf(pool, tenantId);
  for (const { id: sessionId, epoch } of sessions) {
    const database = pool.get({ kind: "session", sessionId });
    let row = createSession(database, sessionId, tenantId, epoch);
    for await (const page of readLog(query, sessionId, 0)) row = applySections(database, () => row, page);
    // The registry lacks what a turn has streamed last. It has the entries of all events.
    projectSessions(pool, tenantId, [{ ...row, sessionId, queuedTurns: countQueuedTurns(database) }]);
    pool.release({ kind: "session", sessionId });
  }
  return sessions.length;
}
