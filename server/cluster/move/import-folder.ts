import { existsSync } from "node:fs";
import { StorageError, toStorageError } from "../../../packages/event-log/storage-error.ts";
import { lockFolder } from "../../core/storage/data-folder/folder-lock.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import type { Fault } from "../../core/storage/fault.ts";
import { DatabasePool } from "../../core/storage/sqlite/database-pool.ts";
import { LogApplier } from "../../core/storage/wal/log-applier.ts";
import { readCrashedLogs } from "../../core/storage/wal/open-logs.ts";
import { MIGRATIONS } from "../../features/migrations.ts";
import type { Query } from "../database/database.ts";
import { isUsed } from "../files-folder.ts";
import { insertSections, type NumberedSection } from "../logs/log-table.ts";
import { sessionSections } from "../logs/session-sections.ts";
import { copyFiles, reportLeft, syncTarget } from "./copy-files.ts";
import { loadTables } from "./copy-tables.ts";
import { DATA_PARTS, inMove, type MovedCounts, type MoveOptions, OPEN_DATABASES, sessionsOf } from "./move.ts";

/** Number of bytes from which sections are sent to PostgreSQL. */
const INSERT_BYTES = 1024 * 1024;

/** The session logs of a data folder. */
interface LocalLogs {
  readonly pool: DatabasePool;
  readonly applier: LogApplier;
  readonly mayHaveLostEvents: (sessionId: string) => boolean;
}

/**
 * Moves the data of a gateway that is stopped into an empty cluster: all of it or nothing. The folder changes only as it does when this
 * version starts with it.
 *
 * @throws StorageError if the folder is in use or damaged, or the cluster is not empty
 */
export async function importFolder(options: MoveOptions): Promise<MovedCounts> {
  const layout = new Layout(options.dataDir);
  if (!existsSync(layout.journal)) throw new StorageError("failed", `There is no data of a gateway in ${layout.root}.`);
  const unlock = lockFolder(layout.root);
  try {
    return await inMove(options, async (query) => {
      if (await isUsed(query)) throw new StorageError("failed", "A cluster has used this database. Import into an empty one.");
      const { tenantIds, sessions } = await importDatabases(query, options);
      options.report("Copying the files …");
      await (options.transfer?.store(query, layout.root, options.report) ?? copyFiles(layout.root, options.filesDir));
      await reportLeft(layout.root, options.report);
      for (const part of DATA_PARTS) await part.import({ ...options, query, tenantIds });
      await syncTarget(options.filesDir);
      return { tenants: tenantIds.length, sessions };
    });
  } finally {
    unlock();
  }
}

/** Loads the sessions, the registries and the platform of a data folder into empty tables. @throws StorageError */
export async function importDatabases(query: Query, { dataDir, report }: MoveOptions): Promise<{ tenantIds: string[]; sessions: number }> {
  const layout = new Layout(dataDir);
  const pool = new DatabasePool({ layout, migrations: MIGRATIONS, capacity: OPEN_DATABASES, readonly: false });
  const onFault = ({ sessionId, error }: Fault): void =>
    report(sessionId === "" ? error.message : `Session ${sessionId}: ${error.message}`);
  const applier = new LogApplier({ pool, layout, onFault });
  try {
    const [fault] = applier.recover().faults;
    if (fault !== undefined) throw damaged(fault.sessionId, fault.error);
    const tenantIds = layout.tenantIds();
    const mayHaveLostEvents = await readCrashedLogs(layout.openLogs);
    const sessions = await importSessions(query, { pool, applier, mayHaveLostEvents }, tenantIds);
    pool.close();
    await loadTables(query, { layout, tenantIds });
    return { tenantIds, sessions };
  } finally {
    applier.finish();
    pool.close();
  }
}

/** Returns the number of sessions. */
async function importSessions(query: Query, logs: LocalLogs, tenantIds: readonly string[]): Promise<number> {
  const waiting: NumberedSection[] = [];
  let bytes = 0;
  let count = 0;
  for (const tenantId of tenantIds) {
    for (const { id: sessionId } of sessionsOf(logs.pool, tenantId)) {
      count++;
      for (const section of sectionsOf(logs, tenantId, sessionId)) {
        waiting.push(section);
        bytes += section.payload.length;
        if (bytes < INSERT_BYTES) continue;
        await insertSections(query, waiting.splice(0));
        bytes = 0;
      }
    }
  }
  await insertSections(query, waiting);
  return count;
}

function* sectionsOf({ pool, applier, mayHaveLostEvents }: LocalLogs, tenantId: string, sessionId: string): Generator<NumberedSection> {
  try {
    // Applies parked events, and begins a new epoch if the database was restored from a backup, or the machine has crashed.
    if (applier.hydrate(tenantId, sessionId, mayHaveLostEvents(sessionId)) !== null)
      yield* sessionSections(pool.get({ kind: "session", sessionId }), tenantId, sessionId);
  } catch (error) {
    throw damaged(sessionId, toStorageError(error));
  }
}

function damaged(sessionId: string, { failure, message }: StorageError): StorageError {
  return new StorageError(failure, `${sessionId === "" ? "The data" : `The session ${sessionId}`} cannot be read: ${message}`);
}
