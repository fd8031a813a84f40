import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import Database from "better-sqlite3";
import type { TestClient } from "./test-client.ts";

/** Files that SQLite writes beside a database at any time, and the search index, which only repeats other data. */
const BESIDE_DATABASES = /(search\.db|\.db-wal|\.db-shm|gateway\.lock(-journal)?)$/;
/** Files in which Concordance notes its progress and its time, some time after a write. They hold no configuration. */
const NOTES_OF_NODE = /concordance[\\/](members\.json|clock\.json|raft\.mark)[^\\/]*$/;

/**
 * Everything that a gateway has written down: the rows of every database, and the hash of every other file. Two states
 * are equal when nothing was changed between them; call `settle` first, or events that were committed before are still on
 * their way from the journal to a database.
 */
export function diskState(dataDir: string): Record<string, unknown> {
  const state: [string, unknown][] = [];
  for (const entry of readdirSync(dataDir, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    if (BESIDE_DATABASES.test(path) || NOTES_OF_NODE.test(path)) continue;
    const content = entry.isFile() ? (path.endsWith(".db") ? rowsOf(path) : hashOf(path)) : "no file";
    state.push([relative(dataDir, path), content]);
  }
  return Object.fromEntries(state.sort(([left], [right]) => (left < right ? -1 : 1)));
}

/** Waits until the committed events of a client's tenant are in the databases of its sessions. */
export async function settle(client: TestClient): Promise<void> {
  const { sessions } = await client.request({ type: "list_sessions", includeArchived: true }, "session_list");
  for (const { id } of sessions) await client.request({ type: "get_events", sessionId: id, limit: 1 }, "events");
}

/** Rows of a table of a database that a gateway has open. */
export function readRows<Row = Record<string, unknown>>(path: string, sql: string): Row[] {
  const database = new Database(path, { readonly: true });
  try {
    return database.prepare(sql).all() as Row[];
  } finally {
    database.close();
  }
}

/** Changes a database behind the gateway's back. */
export function changeRows(path: string, sql: string, ...params: unknown[]): void {
  const database = new Database(path);
  try {
    if (params.length > 0) database.prepare(sql).run(...params);
    else database.exec(sql);
  } finally {
    database.close();
  }
}

/** The path of a tenant's registry. */
export function registryPath(dataDir: string, tenantId: string): string {
  return join(dataDir, "tenants", tenantId, "registry.db");
}

/** The path of a session's database. */
export function sessionPath(dataDir: string, sessionId: string): string {
  return join(dataDir, "sessions", sessionId, "session.db");
}

function rowsOf(path: string): Record<string, unknown[]> {
  // Positions up to which the gateway has read something are no data, nor is what it notes about itself when it starts.
  const sql =
    "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT IN ('journal_sources', 'journal_readers', 'facts') ORDER BY name";
  const tables = readRows<{ name: string }>(path, sql);
  // The journal records refusals, which change nothing else.
  const conditionOf = (name: string) => (name === "journal" ? "WHERE type <> 'access.denied'" : "");
  return Object.fromEntries(tables.map(({ name }) => [name, readRows(path, `SELECT * FROM "${name}" ${conditionOf(name)}`)]));
}

function hashOf(path: string): string {
  return createHash("sha256").update(readFileSync(path)).digest("hex");
}
