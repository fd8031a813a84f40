import { existsSync } from "node:fs";
import type { Layout } from "../../storage/layout.ts";
import type { SqlValue } from "../../storage/requests.ts";
import { openSharedPlatform, openSharedRegistry } from "../../storage/shared-database.ts";

/**
 * Reads rows of this gateway's copy of a registry, or of `platform.db` if the tenant is null. Blocks for about a millisecond: a change of
 * another gateway has to take effect before the requests that wait for it continue. The copy may have later changes already.
 */
export function readCopy<Row>(layout: Layout, tenantId: string | null, sql: string, ...params: SqlValue[]): Row[] {
  if (!existsSync(tenantId === null ? layout.platform : layout.registry(tenantId))) return [];
  const database = tenantId === null ? openSharedPlatform(layout) : openSharedRegistry(layout, tenantId);
  try {
    return database.statement(sql).all(...params) as Row[];
  } finally {
    database.close();
  }
}
