import { appendFileSync, mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { StorageError, toStorageError } from "../../../packages/event-log/storage-error.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import type { Change } from "../../core/storage/requests.ts";
import { readStatement, runStatements } from "../../core/storage/sqlite/apply-changes.ts";
import { findDamage, openForWriting } from "../../core/storage/sqlite/database-files.ts";
import type { OpenDatabase } from "../../core/storage/sqlite/database-pool.ts";
import { changedTenantId, type SchemaSteps, type SnapshotEntry } from "./stored-snapshots.ts";

const MAX_OPEN_FILES = 64;
/** Errors of this machine, as opposed to those that a statement had on every gateway. */
const OF_MACHINE = /^(SQLITE_(IOERR|CANTOPEN|NOMEM|BUSY|LOCKED|READONLY|PERM|PROTOCOL|INTERRUPT)|E[A-Z]+:)/;

/** The files of the platform and the registries, as the older gateways had them. An empty ID of a tenant means the platform. */
export class RebuiltFiles {
  readonly purged = new Set<string>();
  readonly #layout: Layout;
  readonly #present = new Set<string>();
  readonly #open = new Map<string, OpenDatabase>();
  #steps: SchemaSteps = { platform: [], registry: [] };

  /** @param layout an empty folder */
  constructor(layout: Layout) {
    this.#layout = layout;
  }

  get tenantIds(): string[] {
    return [...this.#present].filter((tenantId) => tenantId !== "" && !this.purged.has(tenantId));
  }

  /** Adds the next part of a snapshot. */
  append(tenantId: string, content: Buffer): void {
    mkdirSync(dirname(this.#pathOf(tenantId)), { recursive: true });
    appendFileSync(this.#pathOf(tenantId), content);
    this.#present.add(tenantId);
  }

  /** @throws StorageError `corrupt` if a snapshot is damaged */
  check(tenantId: string): void {
    const damage = findDamage(this.#pathOf(tenantId));
    if (damage === null) return;
    const label = tenantId === "" ? "the platform" : `the tenant ${tenantId}`;
    throw new StorageError("corrupt", `The snapshot of ${label} in PostgreSQL is damaged: ${damage}. Restore a backup.`);
  }

  /** Applies the next entry. Returns the error of a transaction that has failed for another reason than a condition or a constraint. */
  apply(entry: SnapshotEntry): StorageError | null {
    if ("change" in entry) return this.#transact(entry.change, entry.kind === "read");
    if (entry.kind === "drop") this.purged.add(entry.tenantId);
    if (entry.kind === "schema") this.#useSteps(entry.steps);
    if (entry.kind === "snapshot") {
      this.#useSteps(entry.state.steps);
      for (const tenantId of entry.state.dropped) this.purged.add(tenantId);
    }
    return null;
  }

  close(): void {
    for (const file of this.#open.values()) file.close();
    this.#open.clear();
  }

  /** A transaction has to meet the tables of its time. Files get the migrations when they are opened again. */
  #useSteps(steps: SchemaSteps): void {
    if (steps.platform.length <= this.#steps.platform.length && steps.registry.length <= this.#steps.registry.length) return;
    this.#steps = steps;
    this.close();
  }

  #transact(change: Change, isRead: boolean): StorageError | null {
    if (this.purged.has(changedTenantId(change))) return null;
    const file = this.#get(changedTenantId(change));
    const { statements } = change;
    try {
      file.transaction(() => (isRead ? statements.map((statement) => readStatement(file, statement)) : runStatements(file, statements)));
      return null;
    } catch (cause) {
      // The log also has the transactions that were rejected.
      const error = toStorageError(cause);
      if (error.failure === "condition" || error.message.startsWith("SQLITE_CONSTRAINT")) return null;
      if (error.failure !== "failed" || OF_MACHINE.test(error.message)) throw error;
      return error;
    }
  }

  #get(tenantId: string): OpenDatabase {
    const known = this.#open.get(tenantId);
    if (known !== undefined) return known;
    if (this.#open.size >= MAX_OPEN_FILES) this.close();
    const kind = tenantId === "" ? "platform" : "registry";
    const file = openForWriting(this.#pathOf(tenantId), kind, this.#steps[kind]);
    file.execute("PRAGMA synchronous = OFF; PRAGMA wal_autocheckpoint = 1000");
    this.#open.set(tenantId, file);
    this.#present.add(tenantId);
    return file;
  }

  #pathOf(tenantId: string): string {
    return tenantId === "" ? this.#layout.platform : this.#layout.registry(tenantId);
  }
}
