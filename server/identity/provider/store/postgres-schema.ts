import pg from "pg";
import { configuredSchema } from "../../../core/util/postgres/database-url.ts";
import { MARKER_TABLE } from "./postgres-tables.ts";

const hasTable = (schema: string, table: string) =>
  `EXISTS (SELECT FROM pg_tables WHERE schemaname = ${schema} AND tablename = '${table}')`;

/**
 * Returns an SQL expression for the schema of a cluster's accounts. That is `DATABASE_SCHEMA` unless it is `public` or unset. Otherwise,
 * accounts stay where they are, and new ones go into `identity` if the role may do that and it is not another cluster's.
 */
export function accountsSchemaSql(databaseUrl: string): string {
  const configured = configuredSchema(databaseUrl);
  const own = configured === null ? "current_schema()::text" : pg.escapeLiteral(configured);
  if (configured !== null && configured !== "public") return own;
  return `CASE
    WHEN ${hasTable(own, MARKER_TABLE)} THEN ${own}
    WHEN ${own} <> 'public' AND ${hasTable("'public'", "beats")} AND NOT ${hasTable("'public'", MARKER_TABLE)} THEN ${own}
    WHEN ${own} = 'public' AND ${hasTable("'identity'", MARKER_TABLE)} THEN 'identity'
    WHEN coalesce(has_schema_privilege(to_regnamespace('identity'), 'CREATE'), has_database_privilege(current_database(), 'CREATE'))
      THEN 'identity'
    ELSE ${own} END`;
}
