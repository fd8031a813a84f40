import { readDatabase } from "../../search/index/index-file.ts";
import type { Layout } from "../../storage/layout.ts";
import type { SqlValue } from "../../storage/requests.ts";

/**
 * Reads rows of this gateway's copy of a registry, or of `platform.db` if the tenant is null. Blocks for about a millisecond: a change of
 * another gateway has to take effect before the requests that wait for it continue. The copy may have later changes already, and the
 * migrations of a newer gateway.
 */
export function readCopy<Row>(layout: Layout, tenantId: string | null, sql: string, ...params: SqlValue[]): Row[] {
  const path = tenantId === null ? layout.platform : layout.registry(tenantId);
  return readDatabase(path, (database) => database.statement(sql).all(...params) as Row[]) ?? [];
}
