import { toStorageError } from "../../../packages/event-log/storage-error.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import type { Query } from "../database/database.ts";
import { excludeOlderGateways } from "../database/older-gateways.ts";
import type { Conversion } from "../database/schema.ts";
import { RebuiltFiles } from "../snapshots/rebuilt-files.ts";
import { hasTable, readChanges } from "../snapshots/stored-snapshots.ts";
import { loadTables } from "./copy-tables.ts";

type Progress = (fields: { step: string; done: number; total: number; rows?: number }) => void;

/** Minimum time between two reports of progress, in ms. */
const PROGRESS_MS = 5000;

/** Returns the migration from snapshots to tables. @param scratch a folder that it replaces, and removes at the end */
export function convertSnapshots(scratch: string, logger: Logger): Conversion {
  return async (query, applyMigrations) => {
    await excludeOlderGateways(query, logger);
    await applyMigrations();
    if (!(await hasTable(query, "snapshots"))) return;
    let ofDatabase: unknown;
    const watched: Query = (sql, params) =>
      query<never>(sql, params).catch((error: unknown) => {
        ofDatabase = error;
        throw error;
      });
    await convert(watched, new Layout(scratch), logger).catch((error: unknown) => {
      // `Database.persist` would take an error of the disk for one of the network.
      throw error === ofDatabase ? error : toStorageError(error);
    });
  };
}

async function convert(query: Query, layout: Layout, logger: Logger): Promise<void> {
  logger.info("migrating the registries to tables");
  let reportedAt = performance.now();
  const progress: Progress = (fields) => {
    if (performance.now() - reportedAt < PROGRESS_MS) return;
    reportedAt = performance.now();
    logger.info(fields, "migrating the registries to tables");
  };
  await removeTree(layout.root);
  const files = new RebuiltFiles(layout);
  try {
    await writeSnapshots(query, files, progress);
    await replayChanges(query, files, progress, logger);
    files.close();
    const { tenantIds } = files;
    const rows = await loadTables(query, {
      layout,
      tenantIds,
      purged: [...files.purged],
      onProgress: ({ tenants, rows }) => progress({ step: "tenants", done: tenants, total: tenantIds.length, rows }),
    });
    logger.info({ tenants: tenantIds.length, rows }, "verified the rows and balances of all registries");
  } finally {
    files.close();
    await removeTree(layout.root);
  }
}

async function writeSnapshots(query: Query, files: RebuiltFiles, progress: Progress): Promise<void> {
  const parts = await query<{ id: string; part: number }>("SELECT tenant_id AS id, part FROM snapshots ORDER BY tenant_id, part");
  for (const [done, { id, part }] of parts.entries()) {
    const rows = await query<{ content: Buffer }>("SELECT content FROM snapshots WHERE tenant_id = $1 AND part = $2", [id, part]);
    for (const { content } of rows) files.append(id, content);
    if (parts[done + 1]?.id !== id) files.check(id);
    progress({ step: "snapshots", done, total: parts.length });
  }
}

async function replayChanges(query: Query, files: RebuiltFiles, progress: Progress, logger: Logger): Promise<void> {
  const [{ total } = { total: 0 }] = await query<{ total: number }>("SELECT count(*) AS total FROM snapshot_changes");
  let done = 0;
  for await (const page of readChanges(query)) {
    for (const { number, entries } of page) {
      const errors = entries.flatMap((entry) => files.apply(entry) ?? []);
      for (const error of errors) logger.warn({ change: number, error }, "a transaction failed");
    }
    done += page.length;
    progress({ step: "changes", done, total });
  }
}
