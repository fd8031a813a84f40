import type Database from "better-sqlite3";
import type pg from "pg";
import { toPostgres } from "../../server/cluster/registries/dialect.ts";
import { SINGLE_KEYS, SMALL } from "./exceptions.ts";
import { type Plan, planOf } from "./postgres-problems.ts";
import { scansOf, withColumns } from "./sqlite-problems.ts";
import type { Problem, SourceStatement } from "./statements.ts";
import { accepts } from "./table-owners.ts";

/** Statements that read the schema of a file. */
const OF_SQLITE = /\b(sqlite_schema|pragma_)/;

/** An index of PostgreSQL, without the column of the tenant. */
interface Index {
  readonly name: string;
  readonly table: string;
  readonly columns: readonly string[];
}

/** The same tables in both engines. */
interface Engines {
  readonly registry: Database.Database;
  readonly platform: Database.Database;
  readonly client: pg.Client;
}

const INDEXES = `
  SELECT indexrelid::regclass AS name, replace(indrelid::regclass::text, 'registry_', '') AS table,
    array_remove(ARRAY(SELECT btrim(pg_get_indexdef(indexrelid, at, true), '"') FROM generate_series(1, indnkeyatts) AS at), 'tenant_id') AS columns
  FROM pg_index`;

/** The settings of the function that runs the statements. */
const SETTINGS = `
  SELECT set_config(split_part(setting, '=', 1), split_part(setting, '=', 2), false)
  FROM pg_proc, unnest(proconfig) AS setting WHERE proname = 'run_statements'`;

/** Returns a function that lists how PostgreSQL differs from SQLite for a statement; null if it is for neither a registry nor the platform. */
export async function comparePlans({
  registry,
  platform,
  client,
}: Engines): Promise<(statement: SourceStatement) => Promise<Problem[] | null>> {
  await client.query(SETTINGS);
  const indexes = new Map((await client.query<Index>(INDEXES)).rows.map((index) => [index.name, index]));

  async function faultsOf(database: Database.Database, sql: string): Promise<string[]> {
    const { text, kind } = toPostgres(sql, database === registry);
    // The statistics are those of a few sample rows, so limits have to be small, too.
    const plan = await planOf(client, text.replace(/LIMIT \d{2,}/g, "LIMIT 2"), "(bigint)");
    const { rows } = await client.query("SELECT unnest(parameter_types)::text AS type FROM pg_prepared_statements");
    const faults = rows.some(({ type }) => type === "integer") ? ["has a parameter of 32 bits"] : [];
    const inSqlite = database.prepare(sql);
    if (inSqlite.reader !== (kind !== "write")) faults.push(`is taken for a ${kind}`);
    if (inSqlite.reader) {
      const { fields } = await client.query(`EXECUTE checked (${rows.map(() => "NULL")})`);
      // The name of an expression is up to the engine.
      const named = inSqlite.columns().filter(({ name }) => /^[a-z]\w*$/i.test(name));
      for (const { name } of named) if (!fields.some((field) => field.name === name)) faults.push(`lacks the column ${name}`);
    }
    const steps = database.prepare<unknown[], { detail: string }>(`EXPLAIN QUERY PLAN ${sql}`).all(rows.slice(1).map(() => null));
    if (sortsPage(plan) && !/ id = \?|GROUP BY/.test(sql) && !steps.some(({ detail }) => detail.includes("FOR ORDER BY")))
      faults.push("sorts all rows for a page");
    // The test for SQLite requires reasons for these.
    const known = scansOf(database, sql).filter(({ index, keys }) => !SMALL.has(index) && !keys.some((key) => SINGLE_KEYS.has(key)));
    const isKnown = ({ table, keys }: Scan) =>
      SMALL.has(table) || known.some((scan) => scan.table === table && (keys > 0 || scan.keys.length === 0));
    return [...faults, ...scansIn(plan, indexes).flatMap((scan) => (isKnown(scan) ? [] : `scans ${scan.table} by ${scan.name}`))];
  }

  return async (statement) => {
    let problems: Problem[] | null = null;
    for (const text of variedTexts(statement.texts)) {
      const database = [registry, platform].find((schema) => accepts(schema, text));
      if (database === undefined || OF_SQLITE.test(text)) continue;
      const faults = await faultsOf(database, withColumns(database, text)).catch((error: Error) => [`fails (${error.message})`]);
      problems ??= [];
      problems.push(...faults.map((fault) => ({ statement, text, fault })));
    }
    return problems;
  };
}

/** Leaves out the texts that only combine the parts of earlier ones. Some statements have hundreds. */
function variedTexts(texts: readonly string[]): string[] {
  const seen = new Set<string>();
  return texts.filter((text) => {
    const before = seen.size;
    const words = text.split(" ");
    for (const at of words.keys()) seen.add(words.slice(at, at + 5).join(" "));
    return texts.length < 25 || seen.size > before;
  });
}

function sortsPage({ "Node Type": type, Plans: below = [] }: Plan): boolean {
  return below.some((child) => (type === "Limit" && child["Node Type"] === "Sort") || sortsPage(child));
}

/** A read of more rows as the data grows. `keys` is the number of columns that narrow it. */
interface Scan extends Pick<Index, "name" | "table"> {
  readonly keys: number;
}

/** @param isLimited whether the node above stops after some rows */
function scansIn(plan: Plan, indexes: ReadonlyMap<string, Index>, isLimited = false): Scan[] {
  const type = plan["Node Type"];
  const passesLimit = type === "Limit" || (isLimited && /^(Result|Subquery Scan|Incremental Sort|Nested Loop)$/.test(type));
  const below = (plan.Plans ?? []).flatMap((child) =>
    scansIn(child, indexes, passesLimit && /Outer|Subquery/.test(child["Parent Relationship"] ?? "")),
  );
  if (type === "Seq Scan") return [{ table: plan["Relation Name"]?.replace("registry_", "") ?? "", name: "no index", keys: 0 }, ...below];
  const index = indexes.get(plan["Index Name"] ?? "");
  if (index === undefined || SMALL.has(index.name)) return below;
  const has = (column: string | undefined, operator: string) => new RegExp(`[(.]"?${column}"? ${operator}`).test(plan["Index Cond"] ?? "");
  const open = index.columns.findIndex((column) => !has(column, "="));
  const keys = open < 0 ? index.columns : index.columns.slice(0, open);
  const ends = ["<", ">"].filter((operator) => has(index.columns[open], operator)).length;
  const isFiltered = plan.Filter?.includes(" AND ") ?? false;
  const isExists = plan["Parent Relationship"] === "InitPlan" && !plan.Output?.length;
  const isBounded = open < 0 || ends === 2 || keys.some((key) => SINGLE_KEYS.has(key)) || ((isLimited || isExists) && !isFiltered);
  return isBounded ? below : [{ ...index, keys: keys.length + ends }, ...below];
}
