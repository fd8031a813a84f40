import type pg from "pg";
import { toPostgres } from "../../server/cluster/registries/dialect.ts";
import { SMALL_IN_POSTGRES } from "./exceptions.ts";
import type { Problem, SourceStatement } from "./statements.ts";

/** A node of `EXPLAIN (FORMAT JSON)`. */
export interface Plan {
  readonly "Parent Relationship"?: string;
  readonly "Index Name"?: string;
  readonly "Node Type": string;
  readonly "Relation Name"?: string;
  readonly "Index Cond"?: string;
  readonly "Recheck Cond"?: string;
  readonly Output?: readonly string[];
  readonly Filter?: string;
  readonly Plans?: readonly Plan[];
}

/** The tables are empty, so the planner has to be kept from reading them whole wherever an index would do. */
const SETTINGS = [
  "plan_cache_mode = force_generic_plan",
  "enable_seqscan = off",
  "enable_hashjoin = off",
  "enable_mergejoin = off",
  "jit = off",
];

/** Returns the scans of whole growing tables in all texts of a statement, or the error if none of its texts can be prepared. */
export async function postgresProblems(statement: SourceStatement, client: pg.Client): Promise<Problem[]> {
  await client.query(SETTINGS.map((setting) => `SET ${setting}`).join(";"));
  const scans: Problem[] = [];
  const errors: Problem[] = [];
  for (const text of statement.texts) {
    try {
      // A statement with question marks runs like those of a registry.
      const plan = await (/^[^$]*\?[^$]*$/.test(text.replace(/'[^']*'/g, ""))
        ? planOf(client, toPostgres(text, true).text, "(bigint)")
        : planOf(client, text));
      for (const table of scannedTables(plan)) scans.push({ statement, text, fault: `scans ${table}` });
    } catch (error) {
      errors.push({ statement, text, fault: `cannot be planned (${(error as Error).message})` });
    }
  }
  return errors.length === statement.texts.length ? errors : scans;
}

/** Prepares a statement as `checked`, and returns its plan. @param types that of the first parameter, in parentheses */
export async function planOf(client: pg.Client, sql: string, types = ""): Promise<Plan> {
  const count = Math.max(types === "" ? 0 : 1, ...[...sql.matchAll(/\$(\d+)/g)].map(([, number]) => Number(number)));
  await client.query(`DEALLOCATE ALL; PREPARE checked ${types} AS ${sql}`);
  const nulls = count === 0 ? "" : `(${Array(count).fill("NULL").join(", ")})`;
  const { rows } = await client.query(`EXPLAIN (VERBOSE, FORMAT JSON) EXECUTE checked ${nulls}`);
  return rows[0]["QUERY PLAN"][0].Plan as Plan;
}

function scannedTables(plan: Plan, parent?: Plan): string[] {
  const table = plan["Node Type"].endsWith("Scan") ? plan["Relation Name"] : undefined;
  const isBounded =
    (plan["Index Cond"] ?? plan["Recheck Cond"]) !== undefined || (parent?.["Node Type"] === "Limit" && plan.Filter === undefined);
  const isScanned = table !== undefined && !isBounded && !SMALL_IN_POSTGRES.has(table) && !table.startsWith("pg_");
  return [...(isScanned ? [table] : []), ...(plan.Plans ?? []).flatMap((child) => scannedTables(child, plan))];
}
