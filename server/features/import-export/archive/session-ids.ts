import { existsSync, readdirSync } from "node:fs";
import Database from "better-sqlite3";
import type { Layout } from "../../../core/storage/layout.ts";
import { derivedId } from "../derived-id.ts";

/**
 * IDs among the given ones that a tenant has or had. The ID of a deleted session is not free: the write-ahead log may still contain its
 * deletion, which would be applied again after a crash.
 */
// @reads sessions: checks all IDs of an archive in one query.
const USED = `
  SELECT value AS id, EXISTS (SELECT 1 FROM sessions WHERE id = value) AS "isPresent" FROM json_each(?)
  WHERE EXISTS (SELECT 1 FROM sessions WHERE id = value) OR EXISTS (SELECT 1 FROM journal WHERE subject = 'sessions/' || value)`;

/** A session with the ID of a deleted private one would give access to its files, which outlast its entries in the journal. */
// @reads deleted_private_sessions: the thread has its own connection to the registry.
const WAS_PRIVATE = "SELECT 1 FROM deleted_private_sessions WHERE id = ?";

/** UUIDs of the versions that the logs of rooms have. Anybody can compute those of another tenant, and all logs share one space of IDs. */
const OF_ROOMS = /^.{14}[58]/;

export interface SessionIdsOptions {
  readonly layout: Layout;
  readonly tenantId: string;
  /** ID of the import if sessions that the tenant has are copied; null if they are skipped. */
  readonly copyKey: string | null;
  /** Sessions that earlier attempts of the import have added. */
  readonly added: readonly string[];
}

/**
 * Chooses the IDs of imported sessions, which are unique across tenants. A session keeps its ID if that is free. Other IDs are derived, so
 * that a repeated import finds its sessions. Only one import may run at a time.
 */
export class SessionIds {
  readonly #options: SessionIdsOptions;
  readonly #registry: Database.Database;
  readonly #used: Database.Statement<[string], { id: string; isPresent: number }>;
  readonly #wasPrivate: Database.Statement<[string]>;
  readonly #added: Set<string>;
  #foreign: ReadonlySet<string> = new Set();

  constructor(options: SessionIdsOptions) {
    this.#options = options;
    this.#added = new Set(options.added);
    this.#registry = openRegistry(options.layout, options.tenantId);
    this.#used = this.#registry.prepare(USED);
    this.#wasPrivate = this.#registry.prepare(WAS_PRIVATE);
  }

  /** Looks up in all other tenants the IDs that sessions could keep. A session has no folder before its first event. */
  lookUp(ids: readonly string[]): void {
    const { layout, tenantId } = this.#options;
    const others = readdirSync(layout.tenants).filter((other) => other !== tenantId && existsSync(layout.registry(other)));
    this.#foreign = new Set(ids.length === 0 ? [] : others.flatMap((other) => usedBy(layout, other, ids)));
  }

  /**
   * Returns the ID of a session, and whether the tenant has it already.
   *
   * @param key identifies the session in all files that contain it
   * @param original its ID in the archive, which was passed to `lookUp`; null if it has none
   */
  choose(key: string, original: string | null): { id: string; exists: boolean } {
    const { tenantId, copyKey } = this.#options;
    const found = this.#firstOf(original, [tenantId, key]);
    return found.exists && copyKey !== null && !this.#added.has(found.id) ? this.#firstOf(null, [copyKey, key]) : found;
  }

  /** Records that the import adds a session. The registry lists it only later. */
  take(id: string): void {
    this.#added.add(id);
  }

  close(): void {
    this.#registry.close();
  }

  #firstOf(original: string | null, names: readonly string[]): { id: string; exists: boolean } {
    for (let attempt = original === null ? 1 : 0; ; attempt++) {
      const id = attempt === 0 && original !== null ? original : derivedId(...names, attempt);
      const used = this.#used.get(JSON.stringify([id]));
      if (used?.isPresent === 1 || this.#added.has(id)) return { id, exists: true };
      if ((attempt === 0 && OF_ROOMS.test(id)) || this.#wasPrivate.get(id) !== undefined) continue;
      if (used === undefined && !this.#foreign.has(id) && !existsSync(this.#options.layout.session(id))) return { id, exists: false };
    }
  }
}

function openRegistry(layout: Layout, tenantId: string): Database.Database {
  return new Database(layout.registry(tenantId), { readonly: true, fileMustExist: true });
}

/** Returns those of some IDs that a tenant has used; all of them if its registry cannot be read. */
function usedBy(layout: Layout, tenantId: string, ids: readonly string[]): readonly string[] {
  let registry: Database.Database | undefined;
  try {
    registry = openRegistry(layout, tenantId);
    return registry.prepare<[string], string>(USED).pluck().all(JSON.stringify(ids));
  } catch (error) {
    if (!(error instanceof Database.SqliteError)) throw error;
    return ids;
  } finally {
    registry?.close();
  }
}
