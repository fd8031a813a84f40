import type { SqlValue, Statement } from "../../core/storage/requests.ts";
import type { ChangeEntry } from "../change-log.ts";
import { type Database, DELETE_MS, type Query } from "../database/database.ts";
import { PLATFORM_SCOPE, SCOPE_SETTING } from "../database/tables/scopes.ts";
import type { CommitPart, Committer } from "./committer.ts";
import { RegistryReader } from "./registry-reader.ts";
import type { StatementResult } from "./statement-calls.ts";

const TABLES = `
  SELECT relname AS name FROM pg_class
  WHERE relkind = 'r' AND starts_with(relname, 'registry_') AND relnamespace = (SELECT relnamespace FROM pg_class WHERE oid = 'registries'::regclass)`;

/** The registries of all tenants and the platform, in the tables of PostgreSQL. A scope is the ID of a tenant, or `PLATFORM_SCOPE`. */
export class Registries {
  readonly #database: Database;
  readonly #committer: Committer;
  readonly #reader: RegistryReader;
  /** Whether each scope that this gateway knows of still has its registry. */
  readonly #exists = new Map<string, boolean>();

  constructor(database: Database, committer: Committer) {
    this.#database = database;
    this.#committer = committer;
    this.#reader = new RegistryReader(database);
  }

  /** The tenants that have a registry, sorted. */
  get tenantIds(): string[] {
    return [...this.#exists.keys()].filter((scope) => this.has(scope)).sort();
  }

  has(tenantId: string): boolean {
    return tenantId !== PLATFORM_SCOPE && this.#exists.get(tenantId) === true;
  }

  /** Reads which registries exist. Call it once `follow` gets all further entries. */
  async load(): Promise<void> {
    const rows = await this.#database.query<{ tenant_id: string; is_purged: boolean }>("SELECT tenant_id, is_purged FROM registries");
    for (const { tenant_id: tenantId, is_purged: isPurged } of rows) this.follow({ kind: isPurged ? "dropped" : "created", tenantId });
  }

  follow(entry: ChangeEntry): void {
    if (entry.kind === "dropped") this.#exists.set(entry.tenantId, false);
    else if (entry.kind === "created" && !this.#exists.has(entry.tenantId)) this.#exists.set(entry.tenantId, true);
  }

  /** Runs statements in a transaction. Creates the registry if it is missing. */
  async transact(scope: string, statements: readonly Statement[]): Promise<StatementResult[]> {
    const creation = { scope, statements: [], entry: { kind: "created", tenantId: scope } } as const;
    const created = this.#exists.get(scope) ? null : this.#committer.commit(creation);
    const [, results] = await Promise.all([
      created,
      statements.length === 0 ? [] : this.#committer.commit(toCommitPart(scope, statements)),
    ]);
    return results;
  }

  /** Reads rows; none if the registry is missing. Never waits for the log of changes, so its followers may call it. */
  read<Row>(scope: string, sql: string, params: readonly SqlValue[]): Promise<Row[]> {
    return this.#reader.read(scope, { sql, params });
  }

  /** Returns the time at which a registry was created, in Unix milliseconds. */
  async createdAt(tenantId: string): Promise<number> {
    const [row] = await this.#database.query<{ created_at: Date }>("SELECT created_at FROM registries WHERE tenant_id = $1", [tenantId]);
    return row?.created_at.getTime() ?? 0;
  }

  /** Removes the registry of a tenant permanently. It can be repeated. */
  async drop(tenantId: string): Promise<void> {
    const database = this.#database;
    const mark = "INSERT INTO registries (tenant_id, is_purged) VALUES ($1, true) ON CONFLICT (tenant_id) DO UPDATE SET is_purged = true";
    await database.query(mark, [tenantId]);
    await this.#committer.commit({ entry: { kind: "dropped", tenantId } });
    // Outside of the commits, which would all wait for a large tenant.
    await database.persist(() => database.transaction((query) => deleteRows(query, tenantId), { answerMs: DELETE_MS }));
  }
}

/** Returns a transaction with the entry that carries its notifications. */
export function toCommitPart(scope: string, statements: readonly Statement[]): CommitPart {
  const notifications = statements.flatMap(({ notification }) => notification ?? []);
  if (notifications.length === 0) return { scope, statements };
  return { scope, statements, entry: { kind: "notifications", tenantId: scope === PLATFORM_SCOPE ? "" : scope, notifications } };
}

/** Deletes the rows of a tenant from all tables, within a transaction. */
export async function deleteRows(query: Query, tenantId: string): Promise<void> {
  await query("SELECT set_config($1, $2, true)", [SCOPE_SETTING, tenantId]);
  // Deleted sessions add rows by a trigger, and objects cannot be deleted before their files.
  const names = [
    "registry_file_totals",
    "registry_sessions",
    "registry_files",
    ...(await query<{ name: string }>(TABLES)).map(({ name }) => name),
  ];
  for (const name of new Set(names)) await query(`DELETE FROM ${name} WHERE tenant_id = $1`, [tenantId]);
}
