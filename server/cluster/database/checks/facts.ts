import { configuredSchema } from "../../../core/util/postgres/database-url.ts";
import { LIFTED_TIMEOUTS } from "../../../core/util/postgres/postgres-client.ts";
import { ACCOUNT_TABLES, accountsSchemaSql, MARKER_TABLE } from "../../../identity/provider/store/postgres-tables.ts";
import type { Query } from "../database.ts";
import { MIGRATION_LOCK, MIGRATIONS } from "../schema.ts";

/** Settings and state of the server, the database and the role. Names are quoted for SQL. */
export interface ServerFacts {
  /** `server_version_num`. */
  readonly version: number;
  readonly role: string;
  readonly database: string;
  readonly encoding: string;
  readonly isStandby: boolean;
  readonly isReadOnly: boolean;
  readonly hasLz4: boolean;
  readonly hasPlpgsql: boolean;
  readonly hasStandardStrings: boolean;
  readonly bypassesRowSecurity: boolean;
  /** The lowest of the limits of the server, the database and the role. */
  readonly connectionLimit: number;
  /** Defaults that the gateway overrides in its connections. */
  readonly overridden: readonly string[];
  readonly fsync: string;
  readonly synchronousCommit: string;
  readonly standbyNames: string;
  /** Connected standbys that are synchronous, or whose state this role may not read. */
  readonly standbys: number;
}

/** State of a schema that the gateway uses. */
export interface SchemaFacts {
  /** Quoted for SQL; null if the search path has no schema that the role may use. */
  readonly name: string | null;
  readonly exists: boolean;
  /** Whether the role may create tables in it, or the schema itself if that is missing. */
  readonly mayCreate: boolean;
  /** Objects of other programs whose names the gateway needs. */
  readonly collisions: readonly string[];
  /** Other roles that own objects of the gateway. */
  readonly otherOwners: readonly string[];
}

export interface DatabaseFacts extends ServerFacts {
  readonly schema: SchemaFacts;
  /** Null for gateways without accounts. */
  readonly accounts: SchemaFacts | null;
  /** Whether the only cluster of the database has its accounts in `identity`, and would not look there. */
  readonly losesAccounts: boolean;
  /** Whether the tables are more than one migration ahead of this program. */
  readonly isTooNew: boolean;
  /** Number of gateways that are not gone. */
  readonly gateways: number;
}

interface Schema extends Pick<SchemaFacts, "name" | "exists" | "mayCreate"> {
  /** The owner of each table, view, index and function; null if the role has the owner's rights. */
  readonly owners: Readonly<Record<string, string | null>>;
}

const SERVER = `
  SELECT current_setting('server_version_num')::integer AS version, quote_ident(rolname) AS role, quote_ident(datname) AS database,
    current_setting('server_encoding') AS encoding, pg_is_in_recovery() AS "isStandby",
    current_setting('default_transaction_read_only')::boolean AS "isReadOnly",
    EXISTS (SELECT FROM pg_settings WHERE name = 'default_toast_compression' AND 'lz4' = ANY (enumvals)) AS "hasLz4",
    EXISTS (SELECT FROM pg_language WHERE lanname = 'plpgsql' AND has_language_privilege(oid, 'USAGE')) AS "hasPlpgsql",
    current_setting('standard_conforming_strings')::boolean AS "hasStandardStrings", rolsuper OR rolbypassrls AS "bypassesRowSecurity",
    least(
      current_setting('max_connections')::integer - current_setting('superuser_reserved_connections')::integer,
      CASE WHEN NOT rolsuper THEN least(nullif(rolconnlimit, -1), nullif(datconnlimit, -1)) END
    ) AS "connectionLimit",
    ARRAY(SELECT name FROM pg_settings WHERE name = ANY ($1) AND reset_val <> boot_val ORDER BY name) AS overridden,
    current_setting('fsync') AS fsync, current_setting('synchronous_commit') AS "synchronousCommit",
    current_setting('synchronous_standby_names') AS "standbyNames",
    (SELECT count(*) FROM pg_stat_replication WHERE coalesce(sync_state, 'sync') IN ('sync', 'quorum')) AS standbys
  FROM pg_roles, pg_database WHERE rolname = current_user AND datname = current_database()`;
const OVERRIDDEN = [...LIFTED_TIMEOUTS, "idle_in_transaction_session_timeout", "default_transaction_isolation"];

const schemaSql = (name: string) => `
  SELECT quote_ident(wanted) AS name, space.oid IS NOT NULL AS exists,
    coalesce(
      has_schema_privilege(space.oid, 'USAGE') AND has_schema_privilege(space.oid, 'CREATE'), has_database_privilege(current_database(), 'CREATE')
    ) AS "mayCreate",
    (
      SELECT coalesce(json_object_agg(name, CASE WHEN NOT pg_has_role(owner, 'USAGE') THEN owner::regrole::text END), '{}') FROM (
        SELECT relname::text, relowner FROM pg_class WHERE relnamespace = space.oid
        UNION ALL SELECT proname || '()', proowner FROM pg_proc WHERE pronamespace = space.oid
      ) AS objects (name, owner)
    ) AS owners
  FROM (SELECT (${name})::text AS wanted) AS given LEFT JOIN pg_namespace AS space ON nspname = wanted`;

const ACCOUNTS_IN_IDENTITY = `
  SELECT FROM pg_tables WHERE schemaname = 'identity' AND tablename = '${MARKER_TABLE}' AND pg_has_role(tableowner, 'USAGE')
  AND (SELECT count(*) FROM pg_tables WHERE tablename = 'beats') = 1`;
/** A migration may lock the tables for a long time. */
const UNLESS_MIGRATING = `SELECT WHERE pg_try_advisory_xact_lock_shared(${MIGRATION_LOCK})`;
/** Objects of the first migration, by which a schema is known to have a cluster. */
const SIGNATURE = ["cluster", "beats", "takeovers_by_gateway"];

/** Reads the facts with the rights of any role. Call it in one snapshot, because another gateway may be migrating. */
export async function readFacts(query: Query, databaseUrl: string, hasAccounts: boolean): Promise<DatabaseFacts> {
  const one = async <Row>(sql: string, ...params: unknown[]) => (await query<Row>(sql, params))[0] as Row;
  const server = await one<ServerFacts>(SERVER, OVERRIDDEN);
  const own = await one<Schema>(schemaSql("coalesce($1, current_schema())"), configuredSchema(databaseUrl));
  const isUsed = SIGNATURE.every((name) => name in own.owners);
  const isReadable = own.mayCreate && SIGNATURE.every((name) => own.owners[name] === null) && (await query(UNLESS_MIGRATING)).length > 0;
  const { version, gateways } = isReadable
    ? await one<{ version: number; gateways: number }>(
        "SELECT max(version) AS version, (SELECT count(*) FROM beats) AS gateways FROM cluster",
      )
    : { version: isUsed ? MIGRATIONS.length : 0, gateways: 0 };
  const schema = compared(own, namesIn(MIGRATIONS.slice(0, version)), namesIn(MIGRATIONS));
  const facts = { ...server, schema, gateways, isTooNew: version > MIGRATIONS.length + 1 };
  if (!hasAccounts) return { ...facts, accounts: null, losesAccounts: false };

  const ofAccounts = await one<Schema>(schemaSql(accountsSchemaSql(databaseUrl)));
  const isMarked = MARKER_TABLE in ofAccounts.owners;
  const losesAccounts = isUsed && !isMarked && (await query(ACCOUNTS_IN_IDENTITY)).length > 0;
  return { ...facts, accounts: compared(ofAccounts, isMarked ? ACCOUNT_TABLES : [], ACCOUNT_TABLES), losesAccounts };
}

function compared({ owners, ...schema }: Schema, created: readonly string[], needed: readonly string[]): SchemaFacts {
  const collisions = [...new Set(needed)].filter((name) => name in owners && !created.includes(name));
  return { ...schema, collisions, otherOwners: [...new Set(created.flatMap((name) => owners[name] ?? []))] };
}

/** Returns the names of the objects that migrations create. Those of functions end in `()`. */
export function namesIn(migrations: readonly string[]): string[] {
  const created = migrations.join().matchAll(/CREATE (?:[A-Z]+ )*?(TABLE|VIEW|INDEX|SEQUENCE|FUNCTION) (?:[A-Z]+ )*([a-z_]\w*)/g);
  return migrations.length === 0 ? [] : ["cluster", ...created.map(([, kind, name = ""]) => (kind === "FUNCTION" ? `${name}()` : name))];
}
