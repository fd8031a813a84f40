import { setTimeout as sleep } from "node:timers/promises";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { Logger } from "../../core/observability/logger.ts";
import type { Migration } from "../../core/storage/schema/schema.ts";
import { DECLARED_MIGRATIONS } from "../../features/migrations.ts";
import { GITHUB_SESSIONS as GITHUB_SESSIONS_OF_REGISTRY } from "../../repositories/github-sessions-migration.ts";
import { LANDING_JOB_COLUMN } from "../../repositories/landings/landings-migration.ts";
import { IMPORT_TIME_COLUMN } from "../../sessions/import-time-migration.ts";
import type { Database, Query } from "./database.ts";
import { excludeOlderGateways } from "./older-gateways.ts";
import { CHANGES_AS_NOTIFICATIONS, COMMIT_FUNCTIONS, COMMIT_TABLES } from "./tables/commits.ts";
import { ATTEMPT_ACCESS_COLUMNS, COMPARISON_TABLES, REVIEW_TABLE } from "./tables/comparisons.ts";
import { CONFIGURATION_TABLES } from "./tables/configuration.ts";
import { CORE_TABLES, LINEAGE_COLUMN } from "./tables/core.ts";
import { COUNTER_TABLES } from "./tables/counters.ts";
import { BUCKET_COLUMN } from "./tables/file-store.ts";
import { firstStatistics } from "./tables/first-statistics.ts";
import { fromSqlite, stepsSince } from "./tables/from-sqlite.ts";
import { GITHUB_SESSIONS } from "./tables/github-sessions.ts";
import { IMPORT_TIMES } from "./tables/import-time.ts";
import { KEY_FILE_TABLE } from "./tables/key-files.ts";
import { LANDING_TABLES } from "./tables/landings.ts";
import { MIRROR_TABLES } from "./tables/mirrors.ts";
import { NAME_INDEX_TABLES } from "./tables/name-index.ts";
import { PERMISSION_RULE_TABLE } from "./tables/permission-rules.ts";
import { PLACEMENT_TABLES } from "./tables/placement.ts";
import { PLATFORM_TABLES } from "./tables/platform.ts";
import { QUOTA_TABLES } from "./tables/quota.ts";
import { REGISTRY_TABLES } from "./tables/registries.ts";
import { REGISTRY_TRIGGERS } from "./tables/registry-triggers.ts";
import { BRANCH_PATTERN_COLUMN, REPOSITORY_SETUP_COLUMNS, TRUST_COLUMNS, WORKER_LABELS_COLUMN } from "./tables/repository-setup.ts";
import { ROOM_TABLES, VISITOR_USE_COLUMN } from "./tables/rooms.ts";
import { SEARCH_TABLES } from "./tables/search.ts";
import { SESSION_FILE_TABLES } from "./tables/session-files.ts";
import { SQLITE_FUNCTIONS } from "./tables/sqlite-functions.ts";
import { STATUS_TABLES } from "./tables/status.ts";
import { UPLOAD_PIECE_TABLE } from "./tables/upload-pieces.ts";

/** The SQL for those migrations of a registry that `fromSqlite` cannot derive. */
const OVERRIDES = new Map<Migration, string>([
  [IMPORT_TIME_COLUMN, IMPORT_TIMES],
  [GITHUB_SESSIONS_OF_REGISTRY, ""],
  // Without the index, because creating one would reset the first statistics of an empty table.
  [LANDING_JOB_COLUMN, fromSqlite({ ...LANDING_JOB_COLUMN, sql: "ALTER TABLE landings ADD COLUMN job TEXT;" })],
]);

/**
 * Migrations of the database in PostgreSQL. Never change a released one. Gateways of the version before must work with each, because
 * they are replaced one by one, unless it is in `NOT_ROLLING`.
 *
 * Each new version of a registry adds a step. Insert any other step at its index, so that it keeps its place when more follow.
 */
export const MIGRATIONS: readonly string[] = [
  [CORE_TABLES, CONFIGURATION_TABLES, ROOM_TABLES].join("\n"),
  [LINEAGE_COLUMN, COUNTER_TABLES].join("\n"),
  // Two steps, because gateways that keep copies of the registries must reject the database.
  [
    SQLITE_FUNCTIONS,
    COMMIT_TABLES,
    REGISTRY_TABLES,
    firstStatistics("starts_with(relname, 'registry_')"),
    PLATFORM_TABLES,
    SEARCH_TABLES,
  ].join("\n"),
  [REGISTRY_TRIGGERS, COMMIT_FUNCTIONS, CHANGES_AS_NOTIFICATIONS].join("\n"),
  QUOTA_TABLES,
  COMPARISON_TABLES,
  NAME_INDEX_TABLES,
  ATTEMPT_ACCESS_COLUMNS,
  [REPOSITORY_SETUP_COLUMNS, PERMISSION_RULE_TABLE].join("\n"),
  BRANCH_PATTERN_COLUMN,
  REVIEW_TABLE,
  VISITOR_USE_COLUMN,
  [BUCKET_COLUMN, SESSION_FILE_TABLES, MIRROR_TABLES, UPLOAD_PIECE_TABLE, PLACEMENT_TABLES, KEY_FILE_TABLE, WORKER_LABELS_COLUMN].join(
    "\n",
  ),
  [TRUST_COLUMNS, STATUS_TABLES, LANDING_TABLES].join("\n"),
  ...stepsSince(34, DECLARED_MIGRATIONS, OVERRIDES),
]
  // A step of its own, because gateways that write sessions without a `source` must reject the database.
  .toSpliced(15, 0, GITHUB_SESSIONS);

/** The migrations for which all gateways have to stop. */
const NOT_ROLLING = [GITHUB_SESSIONS];

/** SQL for the key of the advisory lock that gateways take while they migrate. Each schema has its own. */
export const MIGRATION_LOCK = `${0x64696d69} # coalesce(hashtextextended(nullif(current_schema(), 'public'), 0), 0)`;

/** Time for which a migration waits for a table, in ms. The statements of running gateways queue behind it meanwhile. */
const LOCK_MS = 250;
/** Number of attempts to get the tables, and the pause between them in ms. */
const ATTEMPTS = 20;
const PAUSE_MS = 750;
const LOCK_NOT_AVAILABLE = "55P03";

/** The last version that has snapshots of the registries instead of tables. */
const WITH_SNAPSHOTS = 2;
/** Maximum duration of a statement of a `Conversion`, and of a pause between two, in ms. */
const CONVERSION_MS = 3_600_000;
/** Pause between two attempts to get `MIGRATION_LOCK`, in ms, and the number of attempts between two reports. */
const POLL_MS = 100;
const POLLS_PER_REPORT = 100;

const SILENT = { info: () => undefined };

/** Moves the snapshots of a database into tables, in the transaction that raises its version. */
export type Conversion = (query: Query, applyMigrations: () => Promise<void>) => Promise<void>;

export interface MigrateOptions {
  readonly migrations?: readonly string[];
  readonly attempts?: number;
  /** Without it, a database with snapshots is rejected. */
  readonly conversion?: Conversion;
  /** Called every few seconds while another program migrates. */
  readonly onWaiting?: () => void;
  readonly logger?: Pick<Logger, "info">;
}

/**
 * Creates the tables, or applies the missing migrations. Waits for as long as another program does so.
 *
 * @throws StorageError if the database is more than one migration ahead, its tables stay in use, or older gateways have to stop
 */
export async function migrate(database: Database, { attempts = ATTEMPTS, ...options }: MigrateOptions = {}): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await migrateInTurn(database, options);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== LOCK_NOT_AVAILABLE) throw error;
    }
    if (attempt >= attempts) {
      throw new StorageError(
        "failed",
        "The database cannot be migrated while a program such as pg_dump uses its tables. Start again later.",
      );
    }
    await sleep(PAUSE_MS);
  }
}

/** Returns the number of migrations that the database lacks; 0 if it is empty, has snapshots, or is being migrated. */
export async function pendingMigrations(query: Query): Promise<number> {
  const table = "SELECT FROM pg_tables WHERE schemaname = current_schema() AND tablename = 'cluster'";
  // A running migration may lock the table for longer than a statement waits.
  if ((await query(`${table} AND pg_try_advisory_xact_lock_shared(${MIGRATION_LOCK})`)).length === 0) return 0;
  const [{ version } = { version: 0 }] = await query<{ version: number }>("SELECT version FROM cluster");
  return version > WITH_SNAPSHOTS ? Math.max(0, MIGRATIONS.length - version) : 0;
}

/** Whether all gateways have to stop for the newest migrations. Pure. @param pending their number */
export function needsStop(pending: number, migrations: readonly string[] = MIGRATIONS): boolean {
  return pending > 0 && migrations.slice(-pending).some((step) => NOT_ROLLING.includes(step));
}

/** Polls for the lock, because a statement that waits for it would run into time limits. */
async function migrateInTurn(
  database: Database,
  { migrations = MIGRATIONS, conversion, onWaiting, logger = SILENT }: MigrateOptions,
): Promise<void> {
  for (let polls = 1; ; polls++) {
    let outcome = await database.transaction((query) => applyMissing(query, migrations, logger));
    if (outcome === "has snapshots") {
      if (conversion === undefined) throw new StorageError("failed", "An older version has used this database. Name an empty one.");
      outcome = await database.transaction((query) => applyMissing(query, migrations, logger, conversion), { answerMs: CONVERSION_MS });
    }
    if (outcome === "done") return;
    if (polls % POLLS_PER_REPORT === 0) onWaiting?.();
    await sleep(POLL_MS);
  }
}

async function applyMissing(
  query: Query,
  migrations: readonly string[],
  logger: Pick<Logger, "info">,
  conversion?: Conversion,
): Promise<"done" | "busy" | "has snapshots"> {
  const [server] = await query<{ hasLock: boolean }>(`SELECT pg_try_advisory_xact_lock(${MIGRATION_LOCK}) AS "hasLock"`);
  if (!server?.hasLock) return "busy";
  await query("CREATE TABLE IF NOT EXISTS cluster (version integer NOT NULL)");
  await query("INSERT INTO cluster (version) SELECT 0 WHERE NOT EXISTS (SELECT FROM cluster)");
  const [{ version } = { version: 0 }] = await query<{ version: number }>("SELECT version FROM cluster");
  if (version > migrations.length + 1) {
    const found = `The database has version ${version}, but this program supports only ${migrations.length + 1}.`;
    throw new StorageError("corrupt", `${found} Use the newer version of the program.`);
  }
  if (version >= migrations.length) return "done";
  await query(`SET LOCAL lock_timeout = ${LOCK_MS}`);
  const applyMigrations = async () => {
    for (const step of migrations.slice(version)) await query(step);
    await query("UPDATE cluster SET version = $1", [migrations.length]);
  };
  if (version > WITH_SNAPSHOTS && needsStop(migrations.length - version, migrations)) await excludeOlderGateways(query, logger);
  if (version === 0 || version > WITH_SNAPSHOTS) await applyMigrations();
  else if (conversion === undefined) return "has snapshots";
  else {
    await query(`SET LOCAL idle_in_transaction_session_timeout = ${CONVERSION_MS}`);
    await conversion(query, applyMigrations);
  }
  return "done";
}
