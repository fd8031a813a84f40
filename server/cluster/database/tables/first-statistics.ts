import { SCOPE_SETTING } from "./scopes.ts";

/** Few enough that their removal starts no vacuum. */
const SAMPLE_ROWS = 24;

/**
 * Gives the tables of registries that were never analyzed the statistics of sample rows. Without any, the planner expects one row for each
 * tenant, finds all indexes equally good, and reads all sessions of a tenant to find one. That would last until autovacuum has run.
 *
 * The tables must be empty and have no triggers yet. Released migrations contain this, so never change it.
 *
 * @param tables SQL condition on `relname` that selects the tables.
 */
export const firstStatistics = (tables: string): string => `DO $$
  DECLARE
    one record;
    removals text := '';
    scope text := current_setting('${SCOPE_SETTING}', true);
  BEGIN
    PERFORM set_config('${SCOPE_SETTING}', '(sample)', true);
    FOR one IN
      SELECT attrelid::regclass AS name, string_agg(CASE
        WHEN attname = 'tenant_id' THEN '''(sample)'''
        WHEN attname IN ('automation_id', 'created_by', 'integration', 'kind', 'priority', 'type', 'webhook_id') THEN 'n % 3 + 1'
        WHEN attnotnull THEN 'n'
        ELSE 'nullif(n * (n % 2), 0)' END, ', ' ORDER BY attnum) AS items
      FROM pg_class JOIN pg_attribute ON attrelid = oid
      WHERE relkind = 'r' AND ${tables} AND pg_table_is_visible(oid) AND reltuples < 0 AND attnum > 0
      GROUP BY attrelid ORDER BY attrelid
    LOOP
      EXECUTE format('INSERT INTO %s SELECT %s FROM generate_series(1, ${SAMPLE_ROWS}) AS n ON CONFLICT DO NOTHING', one.name, one.items);
      EXECUTE format('ANALYZE %s', one.name);
      removals := format('DELETE FROM %s WHERE tenant_id = ''(sample)''; %s', one.name, removals);
    END LOOP;
    EXECUTE removals;
    PERFORM set_config('${SCOPE_SETTING}', scope, true);
  END $$;`;
