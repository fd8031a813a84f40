import pg from "pg";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { configuredSchema, urlParameters } from "../../../core/util/postgres/database-url.ts";
import { Database } from "../database.ts";
import { explainFailure, isMistake } from "../explain-failure.ts";
import { readFacts } from "./facts.ts";
import { judgeDatabase } from "./judge.ts";

/** The way in which a process uses its database. */
export interface DatabaseUse {
  readonly databaseUrl: string;
  readonly listenUrl?: string | null;
  readonly hasAccounts: boolean;
}

/** Checks that only `doctor` reports. A gateway waits for a standby that is missing. */
const ADVICE = ["durability", "role"];
const IDENTITY = "SELECT concat(extract(epoch FROM pg_postmaster_start_time()), current_database()) AS identity";
/** SQLSTATEs with which the second of two gateways fails to create the schema. */
const DUPLICATE = /^(42P06|23505)$/;

/** Returns a row if the role may not read all catalogs that the checks and a takeover need. Hardened servers revoke these. */
const HIDDEN_CATALOGS = `
  SELECT quote_ident(current_user) AS role, string_agg(name, ', ') AS names
  FROM unnest(
    '{pg_database,pg_roles,pg_settings,pg_stat_activity,pg_stat_replication,pg_language,pg_namespace,pg_class,pg_proc,pg_tables}'::text[]
  ) AS name
  WHERE NOT has_table_privilege(name, 'SELECT') HAVING count(*) > 0`;

const STATEMENT_MODE: Finding = {
  check: "database",
  status: "failed",
  message: "DATABASE_URL leads to a pooler in statement mode, which rejects transactions.",
  remedy: "Set its pool_mode to transaction.",
};
const RENAMED: Finding = {
  check: "connections",
  status: "warning",
  message: "Gateways cannot find the connections of one that hangs by their name, which can delay a takeover.",
  remedy: "Remove application_name from DATABASE_URL.",
};

/** Runs the checks that a start and `doctor` share. Changes nothing. @throws Error if PostgreSQL does not respond */
export async function checkDatabase(database: Database, { databaseUrl, listenUrl, hasAccounts }: DatabaseUse): Promise<Finding[]> {
  try {
    const [hidden] = await database.once<{ role: string; names: string }>(HIDDEN_CATALOGS);
    if (hidden !== undefined) {
      const { role, names } = hidden;
      const remedy = `Run: GRANT SELECT ON ${names} TO ${role};`;
      return [{ check: "database", status: "failed", message: `The role ${role} may not read ${names}.`, remedy }];
    }
    const mode = "ISOLATION LEVEL REPEATABLE READ READ ONLY";
    const facts = await database.transaction((query) => readFacts(query, databaseUrl, hasAccounts), { mode });
    return [
      ...judgeDatabase(facts, await database.isPooled()),
      ...(urlParameters(databaseUrl)["application_name"] ? [RENAMED] : []),
      ...(listenUrl ? [await checkListening(database, listenUrl)] : []),
    ];
  } catch (error) {
    if (error instanceof pg.DatabaseError && error.message.includes("statement pooling")) return [STATEMENT_MODE];
    throw error;
  }
}

/**
 * Checks a database before it is migrated, and creates `DATABASE_SCHEMA` if that is missing. Returns the warnings.
 *
 * @throws StorageError with the remedies if a check fails
 */
export async function prepareDatabase(database: Database, use: DatabaseUse): Promise<Finding[]> {
  const findings = (await checkDatabase(database, use)).filter(({ check, status }) => status !== "ok" && !ADVICE.includes(check));
  const failures = findings.flatMap(({ status, message, remedy = [] }) => (status === "failed" ? [message, remedy].flat() : []));
  if (failures.length > 0) throw new StorageError("failed", failures.join(" "));
  const schema = configuredSchema(use.databaseUrl);
  // Even `IF NOT EXISTS` needs the right to create schemas.
  if (schema !== null && (await database.once("SELECT WHERE current_schema() IS NULL")).length > 0) {
    await database.once(`CREATE SCHEMA ${pg.escapeIdentifier(schema)}`).catch((error: pg.DatabaseError) => {
      if (!DUPLICATE.test(error.code ?? "")) throw error;
    });
  }
  return findings;
}

async function checkListening(database: Database, url: string): Promise<Finding> {
  const check = "listen";
  const remedy = "Name the direct address of the primary, or remove the variable.";
  const failed = (target: string): Finding => ({ check, status: "failed", message: `DATABASE_LISTEN_URL leads to ${target}.`, remedy });
  const identityOf = async (one: Database) => (await one.once<{ identity: string }>(IDENTITY))[0]?.identity;
  const expected = await identityOf(database);
  const direct = new Database({ url, name: "diminuendo check", connections: 1 });
  try {
    if (await direct.isPooled()) return failed("a pooler");
    if ((await identityOf(direct)) !== expected) return failed("another server or database than DATABASE_URL");
    return { check, status: "ok", message: "Notifications arrive through DATABASE_LISTEN_URL." };
  } catch (error) {
    // Gateways notify each other until the address responds.
    return { check, status: isMistake(error) ? "failed" : "warning", message: explainFailure(error as Error, url, "DATABASE_LISTEN_URL") };
  } finally {
    direct.close();
  }
}
