import { damagedCopy } from "../../core/storage/copy-watch.ts";
import { labelOf } from "../../core/storage/database-pool.ts";
import type { SqlValue } from "../../core/storage/requests.ts";
import { readDatabase } from "../../features/search/index/index-file.ts";
import { databaseOf } from "../changes/copies.ts";
import type { SharedStorage } from "../shared-storage.ts";

export type CopySource = Pick<SharedStorage, "layout" | "local" | "copies">;

/**
 * Reads rows of this gateway's copy of a registry, or of `platform.db` if the tenant is null. Blocks for about a millisecond: a change of
 * another gateway has to take effect before the requests that wait for it continue. The copy may have later changes already, and the
 * migrations of a newer gateway.
 */
export function readCopy<Row>({ layout, local, copies }: CopySource, tenantId: string | null, sql: string, ...params: SqlValue[]): Row[] {
  const inMemory = local.inMemory(databaseOf(tenantId ?? ""));
  if (inMemory !== undefined) return inMemory.statement(sql).all(...params) as Row[];
  const path = tenantId === null ? layout.platform : layout.registry(tenantId);
  const rows = readDatabase(path, (database) => database.statement(sql).all(...params) as Row[]);
  if (rows === null && copies.tenantIds.has(tenantId ?? "")) throw damagedCopy(labelOf(databaseOf(tenantId ?? "")), "is missing");
  return rows ?? [];
}
