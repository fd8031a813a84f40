import { join } from "node:path";
import { LeftClusterError, StorageError } from "../../packages/event-log/storage-error.ts";
import { encodeBatch, type SectionDraft } from "../../packages/event-log/wal-format.ts";
import type { ModuleContext } from "../core/modules/module.ts";
import type { Logger } from "../core/observability/logger.ts";
import { removeTree } from "../core/storage/data-folder/remove-tree.ts";
import type { FileStore } from "../core/storage/file-store/file-store.ts";
import type { SqlValue, Statement, WalScope } from "../core/storage/requests.ts";
import type { DatabaseName } from "../core/storage/sqlite/database-pool.ts";
import type { StorageParts } from "../core/storage/start-storage.ts";
import { Storage } from "../core/storage/storage.ts";
import type { ChangeEntry } from "./change-log.ts";
import { ChangeLog, type ChangeLogOptions } from "./change-log.ts";
import type { Database } from "./database/database.ts";
import { ALL_SCOPES, PLATFORM_SCOPE } from "./database/tables/scopes.ts";
import { LocalDisk } from "./disk/local-disk.ts";
import type { Fence } from "./fence.ts";
import type { LocalCopy } from "./logs/shared-logs.ts";
import { SharedLogs } from "./logs/shared-logs.ts";
import { Committer } from "./registries/committer.ts";
import { Registries } from "./registries/registries.ts";
import { selectTenantsWhere } from "./registries/tenants-where.ts";

export interface SharedStorageOptions extends Pick<ModuleContext, "logger"> {
  readonly id: string;
  readonly database: Database;
  readonly fence: Fence;
  readonly files: FileStore;
  readonly notifyPeers: ChangeLogOptions["notifyPeers"];
}

/** Delay before new entries in journals are announced, so that many are announced together, in ms. */
const ANNOUNCE_MS = 20;

/** Storage in PostgreSQL. Registries and the platform are its tables; the databases of sessions and rooms are local copies of its logs. */
export class SharedStorage extends Storage {
  /** See `CommitTarget`. */
  readonly isRemote = true;
  readonly changes: ChangeLog;
  readonly committer: Committer;
  readonly tables: Registries;
  readonly logs: SharedLogs;
  readonly disk: LocalDisk;
  readonly #logger: Logger;
  readonly #entryListeners: StorageParts["entryListeners"];
  /** Tenants with new entries in their journals, and whether this gateway has added any. */
  readonly #unannounced = new Map<string, boolean>();

  constructor(parts: StorageParts, { id, database, fence, files, notifyPeers, logger }: SharedStorageOptions) {
    super(parts, files);
    const local: LocalCopy = {
      write: (call, request) => this.write(call, request),
      position: () => this.position,
      commit: (batch) => this.commitEncoded(batch),
      applyWal: (scope) => super.applyWal(scope),
      release: (name) => this.release(name),
    };
    this.#logger = logger;
    this.#entryListeners = parts.entryListeners;
    this.disk = new LocalDisk(join(this.layout.root, "probe"), logger);
    this.changes = new ChangeLog({ id, database, fence, notifyPeers, logger });
    this.committer = new Committer({ id, database, fence, changes: this.changes, disk: this.disk });
    const { disk, changes, committer } = this;
    this.tables = new Registries(database, committer);
    this.logs = new SharedLogs({ id, database, fence, changes, committer, storage: this, local, disk, logger });
    changes.follow((entry, gateway) => this.#follow(entry, gateway === id));
  }

  /** Waits for as long as PostgreSQL is unreachable, and for ever once the gateway is gone. @throws StorageError `full` */
  override async commit(drafts: readonly SectionDraft[]): Promise<Buffer[]> {
    const batch = encodeBatch(drafts);
    await this.logs.commit(drafts, batch);
    return batch.payloads;
  }

  /** See `CommitTarget`. */
  checkRoom(): Promise<void> {
    return this.logs.checkRoom();
  }

  override async applyWal(scope: WalScope): Promise<void> {
    // A registry is committed together with the events.
    if ("tenantId" in scope) return;
    await this.logs.refresh(scope.sessionId);
    await super.applyWal(scope);
  }

  override async transact(database: DatabaseName, statements: readonly Statement[]): Promise<number[]> {
    const scope = this.#scopeOf(database);
    if (scope === null) return super.transact(database, statements);
    return (await this.tables.transact(scope, statements)).map((result) => (typeof result === "number" ? result : result.length));
  }

  override async transactAndRead<Rows extends readonly unknown[][]>(
    database: DatabaseName,
    statements: readonly Statement[],
  ): Promise<Rows> {
    const scope = this.#scopeOf(database);
    if (scope === null) return super.transactAndRead(database, statements);
    return (await this.tables.transact(scope, statements)).map((result) => (typeof result === "number" ? [] : result)) as unknown as Rows;
  }

  override async query<Row>(database: DatabaseName, sql: string, params: readonly SqlValue[]): Promise<Row[]> {
    const scope = this.#scopeOf(database);
    if (scope !== null) return this.tables.read(scope, sql, params);
    await this.write("verify", { databases: [database] });
    return super.query(database, sql, params);
  }

  override hasRegistry(tenantId: string): boolean {
    return this.tables.has(tenantId);
  }

  override registryCreatedAt(tenantId: string): Promise<number> {
    return this.tables.createdAt(tenantId);
  }

  override async registries(): Promise<string[]> {
    return this.tables.tenantIds;
  }

  override async listsRegistry(name: string): Promise<boolean> {
    return this.tables.has(name);
  }

  /** Returns all tenants if the query fails, so that neither an outage nor the rows of one tenant cost the others their work. */
  override async tenantsWhere(sql: string, params: readonly SqlValue[] = []): Promise<string[]> {
    try {
      return (await this.tables.read<{ id: string }>(ALL_SCOPES, selectTenantsWhere(sql), params)).map(({ id }) => id);
    } catch (error) {
      if (!(error instanceof LeftClusterError)) this.#logger.warn({ error }, "finding the tenants with work failed");
      return this.registries();
    }
  }

  /** PostgreSQL vacuums its tables by itself. */
  override async vacuum(database: DatabaseName): Promise<void> {
    if (this.#scopeOf(database) === null) await super.vacuum(database);
  }

  override async check(stalled: boolean): Promise<void> {
    await Promise.all([super.check(stalled), this.disk.check()]);
  }

  override async close(): Promise<void> {
    await this.disk.close();
    await super.close();
  }

  /** Returns null for a local database, and for the registry of a sealed tenant, which `Storage` rejects. */
  #scopeOf(database: DatabaseName): string | null {
    if (database.kind === "platform") return PLATFORM_SCOPE;
    if (database.kind !== "registry" || this.isSealed(database)) return null;
    if (["", PLATFORM_SCOPE, ALL_SCOPES].includes(database.tenantId)) throw new StorageError("failed", "The ID of the tenant is invalid.");
    return database.tenantId;
  }

  #follow(entry: ChangeEntry, isOwn: boolean): Promise<void> | void {
    this.tables.follow(entry);
    if (entry.kind === "dropped") return this.#removeCopies(entry.tenantId);
    if (entry.kind !== "notifications") return;
    const { tenantId, notifications } = entry;
    if (tenantId !== "" && notifications.some(({ type }) => type === "journal.entry_added")) this.#announceSoon(tenantId, isOwn);
    for (const notification of notifications) this.deliver(notification, { tenantId, isOwn });
  }

  #announceSoon(tenantId: string, isOwn: boolean): void {
    const announce = () => {
      const tenants = [...this.#unannounced];
      this.#unannounced.clear();
      for (const listener of this.#entryListeners) for (const tenant of tenants) listener(...tenant);
    };
    if (this.#unannounced.size === 0) setTimeout(announce, ANNOUNCE_MS).unref();
    this.#unannounced.set(tenantId, this.#unannounced.get(tenantId) || isOwn);
  }

  async #removeCopies(tenantId: string): Promise<void> {
    this.seal(tenantId);
    await this.logs.removeCopiesOf(tenantId);
    const databases = [{ kind: "rooms", tenantId } as const];
    await this.releaseAll(databases);
    await this.write("remove", { databases });
    await removeTree(this.layout.tenant(tenantId));
  }
}
