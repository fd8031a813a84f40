/* Parts of migrations that separate the rows of tenants. Released migrations contain their results, so never change those. */

/** The setting that names the scope of a transaction: a tenant, or one of the following. Without it, no row is visible. */
export const SCOPE_SETTING = "diminuendo.tenant";
/** No ID of a tenant has these characters. */
export const PLATFORM_SCOPE = "(platform)";
export const ALL_SCOPES = "*";

/** The scope of the transaction, in SQL. */
export const SCOPE = `current_setting('${SCOPE_SETTING}', true)`;

/** The tenant column of a table of the registries. */
export const TENANT = `tenant_id text NOT NULL DEFAULT nullif(nullif(${SCOPE}, ''), '${ALL_SCOPES}')`;

/** Makes the text columns of tables sort as in SQLite, whatever the locale of the database. */
export function inByteOrder(sql: string): string {
  return sql.replace(/(?<=[\w"]) text\b/g, ' text COLLATE "C"');
}

/**
 * Secures the table `registry_NAME`, and creates the view `NAME` with the rows of one tenant. Statements use the view, so tenants also stay
 * apart for a role that bypasses row security, such as a superuser.
 *
 * All tenants share the plan of a statement. The planner therefore assumes that one tenant may have all rows.
 *
 * @param numbered the `INTEGER PRIMARY KEY` of SQLite. Numbers are taken under the lock of the tenant, so they rise in commit order
 */
export function scopedToTenant(name: string, numbered?: string): string {
  const table = `registry_${name}`;
  const numbering = `
    CREATE FUNCTION next_of_${name}() RETURNS bigint LANGUAGE plpgsql AS $$
      BEGIN RETURN coalesce((SELECT ${numbered} FROM ${name} ORDER BY ${numbered} DESC LIMIT 1), 0) + 1; END $$;
    ALTER TABLE ${table} ALTER ${numbered} SET DEFAULT next_of_${name}();`;
  return `${rowSecurity(table, "tenant_id")}
    ALTER TABLE ${table} ALTER tenant_id SET (n_distinct = 1);
    ${tenantView(name)}
    ${numbered === undefined ? "" : numbering}`;
}

/** Creates the view of `scopedToTenant`, or gives it the new columns of its table. */
export function tenantView(name: string): string {
  return `CREATE OR REPLACE VIEW ${name} WITH (security_invoker) AS SELECT * FROM registry_${name} WHERE tenant_id = (SELECT ${SCOPE});`;
}

/** Hides the rows of a table from the transactions of tenants. */
export function scopedToPlatform(table: string): string {
  return rowSecurity(table, `'${PLATFORM_SCOPE}'`);
}

/** Shows the rows of a table only in their scope. `coalesce` keeps the planner from taking the policy for a selective condition. */
export function rowSecurity(table: string, scope: string): string {
  return `
    ALTER TABLE ${table} ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
    CREATE POLICY in_scope ON ${table} USING (coalesce(${SCOPE} IN (${scope}, '${ALL_SCOPES}'), false));`;
}
