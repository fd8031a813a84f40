import { readDatabase } from "../../search/index/index-file.ts";
import type { SqlValue } from "../../storage/requests.ts";
import { databaseOf } from "../changes/copies.ts";
import type { SharedStorage } from "../shared-storage.ts";

export type CopySource = Pick<SharedStorage, "layout" | "local">;

/**
 * Reads rows of this gateway's copy of a registry, or of `platform.db` if the tenant is null. Blocks for about a millisecond: a change of
 * another gateway has to take effect before the requests that wait for it continue. The copy may have later changes already, and the
 * migrations of a newer gateway.
 */
export function readCopy<Row>({ layout, local }: CopySource, tenantId: string | null, sql: string, ...params: SqlValue[]): Row[] {
  const inMemory = local.inMemory(databaseOf(tenantId ?? ""));
  if (inMemory !== undefined) return inMemory.statement(sql).all(...params) as Row[];
  const path = tenantId === null ? layout.platform : layout.registry(tenantId);
  return readDatabase(path, (database) => database.statement(sql).all(...params) as Row[]) ?? [];
}
