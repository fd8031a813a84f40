import type { Change } from "../../core/storage/requests.ts";
import type { Query } from "../database/database.ts";

/*
 * Versions 1 and 2 of the database have the platform and the registries as files of SQLite in `snapshots`, followed by transactions. The
 * migration keeps these in `snapshot_changes`. Both tables stay until the operator drops them.
 */

/** The migrations of the files. */
export type SchemaSteps = Readonly<Record<"platform" | "registry", readonly string[]>>;

/** An entry of `snapshot_changes`. */
export type SnapshotEntry =
  /** The state as of the snapshots. `dropped` lists purged tenants. */
  | { kind: "snapshot"; state: { steps: SchemaSteps; dropped: string[] } }
  | { kind: "change" | "read"; change: Change }
  | { kind: "schema"; steps: SchemaSteps }
  | { kind: "drop"; tenantId: string }
  | { kind: "news" | "vacuum" };

/** A page has up to 500 rows, and ends with the one at which it reaches 4 MB. */
const PAGE = `
  SELECT number, body FROM (
    SELECT *, sum(octet_length(body)) OVER (ORDER BY number) - octet_length(body) AS before
    FROM (SELECT number, body FROM snapshot_changes WHERE number > $1 ORDER BY number LIMIT 500) AS next
  ) AS page WHERE before < 4000000 ORDER BY number`;
const REWRITE = `
  UPDATE snapshot_changes SET body = page.body FROM unnest($1::bigint[], $2::text[]) AS page (number, body)
  WHERE snapshot_changes.number = page.number AND snapshot_changes.body <> page.body`;

export async function hasTable(query: Query, name: "snapshots" | "snapshot_changes"): Promise<boolean> {
  const sql =
    "SELECT FROM pg_class WHERE relname = $1 AND relnamespace = (SELECT relnamespace FROM pg_class WHERE oid = 'cluster'::regclass)";
  return (await query(sql, [name])).length > 0;
}

/** Yields the rows of `snapshot_changes` in their order, in pages. */
export async function* readChanges(query: Query): AsyncGenerator<{ number: number; entries: SnapshotEntry[] }[]> {
  for (let after: number | undefined = -1; after !== undefined;) {
    const rows: { number: number; body: string }[] = await query(PAGE, [after]);
    if (rows.length > 0) yield rows.map(({ number, body }) => ({ number, entries: JSON.parse(body) }));
    after = rows.at(-1)?.number;
  }
}

/** Returns the tenant that a transaction changes; empty for the platform, as in `snapshots`. */
export function changedTenantId({ database }: Change): string {
  return "tenantId" in database ? database.tenantId : "";
}

/** Removes a tenant from both tables, within a transaction. Also removes the platform and all notifications, which name its members. */
export async function removeFromSnapshots(query: Query, tenantId: string): Promise<void> {
  const removed = [tenantId, ""];
  if (await hasTable(query, "snapshots")) await query("DELETE FROM snapshots WHERE tenant_id = ANY ($1)", [removed]);
  if (!(await hasTable(query, "snapshot_changes"))) return;
  // The purge of another tenant would write back what it has read.
  await query("LOCK snapshot_changes IN EXCLUSIVE MODE");
  const stays = (entry: SnapshotEntry) => ("change" in entry ? !removed.includes(changedTenantId(entry.change)) : entry.kind !== "news");
  for await (const page of readChanges(query)) {
    await query(REWRITE, [page.map(({ number }) => number), page.map(({ entries }) => JSON.stringify(entries.filter(stays)))]);
  }
}
