import type { UsageGroup, UsageItem } from "../../generated/gateway/types.ts";
import { USAGE_MODEL } from "../core/storage/credit-entries.ts";
import type { SqlValue } from "../core/storage/requests.ts";
import { IS_VISIBLE } from "../core/storage/session-visibility.ts";
import type { Storage } from "../core/storage/storage.ts";
import { fromMicros } from "./credits.ts";

export interface UsageQuery {
  readonly by: UsageGroup;
  /** First and last day in UTC. */
  readonly from?: string;
  readonly to?: string;
  /** User who has started the turns. Default: all. */
  readonly userId?: string;
  /** User who asks. Sessions that are hidden from them have no names. */
  readonly reader: string;
  /** Keys of the groups to omit. */
  readonly except?: readonly string[];
  /** Unix milliseconds. Later sessions get no separate group, so that a listing ends while they are created. */
  readonly createdUntil?: number;
  readonly offset: number;
  readonly limit: number;
}

interface Row {
  key: string;
  name: string | null;
  turns: number;
  input_tokens: number;
  cached_tokens: number;
  cache_write_tokens: number;
  output_tokens: number;
  credits: number;
  uncharged_credits: number;
}

/** Column of each dimension, and the expression for the current name of its values. */
const GROUPS: Readonly<Record<UsageGroup, readonly [column: string, name: string]>> = {
  day: ["day", "NULL"],
  // @reads sessions, members: adds the current names in the query that groups and pages.
  session: ["session_id", `(SELECT name FROM sessions WHERE id = key AND ${IS_VISIBLE})`],
  user: ["user_id", "(SELECT email FROM members WHERE user_id = key)"],
  project: ["project_id", "NULL"],
  agent: ["agent_type", "NULL"],
  model: [USAGE_MODEL, "NULL"],
};

/** Sums up the usage of a tenant's turns. */
export async function readUsage(
  storage: Pick<Storage, "query" | "applyWal">,
  tenantId: string,
  { by, from, to, userId, reader, except, createdUntil, offset, limit }: UsageQuery,
): Promise<UsageItem[]> {
  await storage.applyWal({ tenantId });
  const [column, name] = GROUPS[by];
  const conditions: [string, SqlValue | undefined][] = [
    ["day >= ?", from],
    ["day <= ?", to],
    ["user_id = ?", userId],
    [`${column} NOT IN (SELECT value FROM json_each(?))`, except && JSON.stringify(except)],
    ["coalesce((SELECT created_at FROM sessions WHERE id = session_id), 0) <= ?", by === "session" ? createdUntil : undefined],
  ];
  const used = conditions.flatMap(([sql, value]) => (value === undefined ? [] : [{ sql, value }]));
  const where = ["TRUE", ...used.map(({ sql }) => sql)].join(" AND ");
  // Names are looked up for the rows of the page only.
  const sql = `SELECT *, ${name} AS name FROM (
    SELECT ${column} AS key, sum(${by === "model" ? "model_turns" : "turns"}) AS turns, sum(input_tokens) AS input_tokens,
      sum(cached_tokens) AS cached_tokens, sum(cache_write_tokens) AS cache_write_tokens, sum(output_tokens) AS output_tokens,
      sum(credits) AS credits, sum(uncharged_credits) AS uncharged_credits
    FROM usage WHERE ${where} GROUP BY ${column}
    ORDER BY ${by === "day" ? "key" : "sum(credits + uncharged_credits) DESC, sum(input_tokens + output_tokens) DESC, key"} LIMIT ? OFFSET ?
  ) AS page`;
  const params = [...(by === "session" ? [reader, reader] : []), ...used.map(({ value }) => value), limit, offset];
  const rows = await storage.query<Row>({ kind: "registry", tenantId }, sql, params);
  return rows.map((row) => ({
    key: row.key,
    ...(row.name === null || row.name === "" ? {} : { name: row.name }),
    turns: row.turns,
    inputTokens: row.input_tokens,
    cachedInputTokens: row.cached_tokens,
    ...(row.cache_write_tokens === 0 ? {} : { cacheWriteTokens: row.cache_write_tokens }),
    outputTokens: row.output_tokens,
    credits: fromMicros(row.credits),
    ...(row.uncharged_credits === 0 ? {} : { unchargedCredits: fromMicros(row.uncharged_credits) }),
  }));
}
