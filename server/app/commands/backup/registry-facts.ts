import { existsSync } from "node:fs";
import type { Database } from "better-sqlite3";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { ListedObject } from "./bucket-objects.ts";
import { withDatabase } from "./database-copies.ts";

/* Reads what a backup has to know from databases of any version: a gateway migrates them only when it uses them. */

export interface RegistryFacts {
  readonly sessions: readonly { readonly id: string; readonly lastSeq: number; readonly isCopying: boolean }[];
  readonly objects: readonly ListedObject[];
  /** Whether the tenant has ever changed its configuration. */
  readonly usesConfiguration: boolean;
}

// @reads sessions, objects, journal_sources, tenants: a backup checks that it has everything that they list.
const SESSIONS = "SELECT * FROM sessions";
const SESSION = "SELECT 1 FROM sessions WHERE id = ?";
const OBJECTS = "SELECT hash, size FROM objects";
const OBJECT = "SELECT 1 FROM objects WHERE hash = ?";
const STORES = "SELECT 1 FROM journal_sources WHERE position > 0";
const PURGED = "SELECT id FROM tenants WHERE state IN ('purging', 'purged')";

export function readRegistry(registry: Database): RegistryFacts {
  const rows = registry.prepare(SESSIONS).iterate() as Iterable<{ id: string; last_seq: number; is_copying?: number }>;
  return {
    sessions: Array.from(rows, (row) => ({ id: row.id, lastSeq: row.last_seq, isCopying: row.is_copying === 1 })),
    objects: hasTable(registry, "objects") ? (registry.prepare(OBJECTS).all() as ListedObject[]) : [],
    usesConfiguration: hasTable(registry, "journal_sources") && registry.prepare(STORES).get() !== undefined,
  };
}

/** Whether the gateway still has a session. */
export function hasSession(layout: Layout, tenantId: string, sessionId: string): boolean {
  return finds(layout.registry(tenantId), (registry) => registry.prepare(SESSION).get(sessionId));
}

/** Whether a file of the gateway still has a content. */
export function hasObject(layout: Layout, tenantId: string, hash: string): boolean {
  return finds(layout.registry(tenantId), (registry) => registry.prepare(OBJECT).get(hash));
}

/** Lists the tenants whose purge has begun. */
export function purgedTenants(layout: Layout): string[] {
  if (!existsSync(layout.platform)) return [];
  return withDatabase(layout.platform, (platform) =>
    hasTable(platform, "tenants") ? (platform.prepare(PURGED).pluck().all() as string[]) : [],
  );
}

function finds(path: string, read: (database: Database) => unknown): boolean {
  return existsSync(path) && withDatabase(path, read) !== undefined;
}

function hasTable(database: Database, name: string): boolean {
  return (database.pragma(`table_info(${name})`) as unknown[]).length > 0;
}
