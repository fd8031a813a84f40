import type { Change } from "#concordance-client";
import { LIMITS } from "../../../generated/concordance/limits.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import type { Changes } from "../../features/settings/store-connection.ts";
import type { StoreLink } from "./store-link.ts";

/** The next changes of some tenants, and the state of the store at the same moment. */
export interface HistoryPage extends Changes {
  readonly clusterId: string;
  /** Latest revision of the store. It is above `revision` if the page is full. */
  readonly latest: number;
  readonly compactedTo: number;
  /** Time until the next entry expires, in ms; null if none does. */
  readonly expiryInMs: number | null;
}

interface Row extends Omit<HistoryPage, "changes"> {
  readonly changes: readonly (Omit<Change, "value"> & { readonly value: string | null; readonly origin: string | null })[];
}

/**
 * A page ends with the revision in which it reaches `$3` changes or `$4` bytes. Without `LIMIT 1` the planner expects hundreds of rows of
 * the state, and a cost for which it compiles the statement each time.
 */
const PAGE = `
  WITH first AS (
    SELECT revision, row_number() OVER page AS place, sum(octet_length(value)) OVER page AS bytes FROM (
      SELECT revision, position, value FROM config_changes WHERE root = ANY ($1) AND revision > $2 ORDER BY revision, position LIMIT $3
    ) AS next WINDOW page AS (ORDER BY revision, position)
  ), reached AS MATERIALIZED (
    SELECT coalesce((SELECT min(revision) FROM first WHERE place >= $3 OR bytes >= $4), revision) AS until, *
    FROM (SELECT * FROM config_state LIMIT 1) AS state
  )
  SELECT json_build_object(
    'clusterId', id, 'latest', revision, 'compactedTo', compacted_to, 'revision', until,
    'expiryInMs', (SELECT min(expires_at) FROM config_entries WHERE expires_at IS NOT NULL) - config_now(),
    'changes', (
      SELECT coalesce(json_agg(json_build_object('namespace', namespace, 'key', key, 'op', op, 'value', value, 'version', version,
        'revision', revision, 'updatedBy', updated_by, 'updatedAt', updated_at, 'origin', origin) ORDER BY revision, position), '[]')
      FROM config_changes WHERE root = ANY ($1) AND revision > $2 AND revision <= until
    )
  ) AS result FROM reached`;

/**
 * Reads the changes after a revision. Some are missing unless `hasAll` holds.
 *
 * @param roots namespaces of tenants
 * @throws ConnectionError
 */
export async function readHistory(link: StoreLink, roots: readonly string[], since: number): Promise<HistoryPage> {
  const row = await link.read<Row>(PAGE, [roots, since, LIMITS.changesLimit, LIMITS.pageBytes]);
  const changes = row.changes.map(({ value, origin, ...change }) => ({
    ...change,
    value: parseExact(value ?? "null"),
    origin: JSON.parse(origin ?? "null"),
  }));
  return { ...row, changes };
}

/** Whether the store still has all changes after a revision. One that it has not reached belongs to another store. */
export function hasAll({ compactedTo, latest }: HistoryPage, since: number): boolean {
  return since >= compactedTo && since <= latest;
}

/** Returns the namespace of the tenant that a namespace belongs to. */
export function tenantNamespace(namespace: string): string {
  return namespace.split("/", 1)[0] ?? "";
}

/** Whether a change is in a namespace or below it. */
export function isWithin({ namespace }: Change, outer: string): boolean {
  return namespace === outer || namespace.startsWith(`${outer}/`);
}
