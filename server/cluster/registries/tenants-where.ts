import { PLATFORM_SCOPE } from "../database/tables/scopes.ts";

/** The name of a table in a query, as opposed to that of a function. */
const TABLE = /(?<=(?<!DISTINCT )\b(?:FROM|JOIN)\s+)\w+\b(?!\()/g;

/**
 * Returns the query for the tenants in whose registries a `SELECT` finds a row. It runs in `ALL_SCOPES`, where the views are empty, so it
 * replaces each with the rows of the tenant at hand. Pure.
 */
export function selectTenantsWhere(sql: string): string {
  const views = [...new Set(sql.match(TABLE))].map(
    (name) => `${name} AS NOT MATERIALIZED (SELECT * FROM registry_${name} WHERE tenant_id = registries.tenant_id)`,
  );
  return `
    SELECT tenant_id AS id FROM registries
    WHERE NOT is_purged AND tenant_id <> '${PLATFORM_SCOPE}' AND EXISTS (WITH ${views.join(", ")} ${sql}
    ) ORDER BY tenant_id`;
}
