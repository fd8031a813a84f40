import type Database from "better-sqlite3";
import type pg from "pg";

/* Describes the tables of both engines in the same words, one line for each column, key, index and trigger. */

const IN_SQLITE = `
  WITH tables AS (SELECT name AS t, wr FROM pragma_table_list WHERE type = 'table' AND name NOT LIKE 'sqlite%')
  SELECT concat_ws(' ', t, 'column', cid + 1, name, type, iif("notnull" OR pk, 'required', NULL), dflt_value,
      iif(pk AND NOT EXISTS (SELECT 1 FROM pragma_index_list(t) WHERE origin = 'pk'), 'numbered', NULL))
    FROM tables, pragma_table_info(t)
  UNION ALL SELECT concat_ws(' ', t, 'unique', group_concat(name, ',' ORDER BY pk)) FROM tables, pragma_table_info(t) WHERE pk GROUP BY t
  UNION ALL SELECT concat_ws(' ', t, 'unique', (SELECT group_concat(name) FROM pragma_index_info(list.name)), iif(partial, 'partial', NULL))
    FROM tables, pragma_index_list(t) AS list WHERE "unique"
  UNION ALL SELECT concat_ws(' ', t, "from", 'references', "table", on_delete) FROM tables, pragma_foreign_key_list(t)
  UNION ALL SELECT concat_ws(' ', tbl_name, type, name) FROM sqlite_schema WHERE type IN ('index', 'trigger') AND sql IS NOT NULL`;

/** Columns count only if the view has them, too. */
const IN_POSTGRES = `
  WITH tables AS (
    SELECT oid AS id, replace(relname, 'registry_', '') AS t, CASE WHEN starts_with(relname, 'registry_') THEN 'tenant_id' ELSE '' END AS scope
    FROM pg_class WHERE relforcerowsecurity AND (starts_with(relname, 'registry_') OR relname = ANY ($1))
  ), columns AS (
    SELECT * FROM tables JOIN pg_attribute ON attrelid = id WHERE attnum > 0 AND attname <> scope
      AND attname IN (SELECT attname FROM pg_attribute WHERE attrelid = t::regclass)
  )
  SELECT concat_ws(' ', t, 'column', row_number() OVER (PARTITION BY t ORDER BY attnum), attname,
      CASE atttypid::regtype::text WHEN 'bigint' THEN 'INTEGER' WHEN 'double precision' THEN 'REAL' END,
      CASE attcollation WHEN '"C"'::regcollation THEN 'TEXT' END, CASE WHEN attnotnull THEN 'required' END,
      replace(replace(pg_get_expr(adbin, id), '::text', ''), 'next_of_' || t || '()', 'numbered')) AS fact
    FROM columns LEFT JOIN pg_attrdef ON adrelid = id AND adnum = attnum
  UNION ALL SELECT concat_ws(' ', t, 'unique', string_agg(attname, ',' ORDER BY array_position(indkey, attnum)),
      CASE WHEN bool_or(indpred IS NOT NULL) THEN 'partial' END)
    FROM columns JOIN pg_index ON indrelid = id AND attnum = ANY (indkey)
    WHERE indisunique AND scope IN ('', pg_get_indexdef(indexrelid, 1, true)) GROUP BY t, indexrelid
  UNION ALL SELECT concat_ws(' ', t, attname, 'references', (SELECT t FROM tables WHERE id = confrelid),
      CASE confdeltype WHEN 'a' THEN 'NO ACTION' WHEN 'c' THEN 'CASCADE' WHEN 'n' THEN 'SET NULL' END)
    FROM columns JOIN pg_constraint ON conrelid = id AND attnum = ANY (conkey) WHERE contype = 'f'
  UNION ALL SELECT concat_ws(' ', t, 'index', indexrelid::regclass) FROM tables JOIN pg_index ON indrelid = id
    WHERE indexrelid NOT IN (SELECT conindid FROM pg_constraint)
  UNION ALL SELECT concat_ws(' ', t, 'trigger', tgname) FROM tables JOIN pg_trigger ON tgrelid = id WHERE NOT tgisinternal`;

/** Returns what only one of the engines has, sorted. */
export async function schemaDifferences(files: readonly Database.Database[], client: pg.Client): Promise<string[]> {
  const inSqlite = files.flatMap((file) => file.prepare<[], string>(IN_SQLITE).pluck().all());
  const { rows } = await client.query<{ fact: string }>(IN_POSTGRES, [inSqlite.map((fact) => fact.split(" ")[0])]);
  const inPostgres = rows.map(({ fact }) => fact);
  const only = (engine: string, own: string[], other: string[]) =>
    own.flatMap((fact) => (other.includes(fact) ? [] : `${fact}: only in ${engine}`));
  return [...new Set([...only("SQLite", inSqlite, inPostgres), ...only("PostgreSQL", inPostgres, inSqlite)])].sort();
}
