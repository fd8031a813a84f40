import { join } from "node:path";
import { StorageError } from "../../packages/event-log/storage-error.ts";
import { encodeBatch, type SectionDraft } from "../../packages/event-log/wal-format.ts";
import type { Logger } from "../core/observability/logger.ts";
import { isDamage } from "../core/storage/copy-watch.ts";
import type { DatabaseName } from "../core/storage/database-pool.ts";
import { removeTree } from "../core/storage/remove-tree.ts";
import type { SqlValue, Statement, WalScope } from "../core/storage/requests.ts";
import type { StorageParts } from "../core/storage/start-storage.ts";
import { Storage } from "../core/storage/storage.ts";
import { ChangeLog } from "./changes/change-log.ts";
import { databaseOf, LocalCopies, tenantOf } from "./changes/copies.ts";
import type { Database } from "./database/database.ts";
import { LocalDisk } from "./disk/local-disk.ts";
import { MemoryCopies } from "./disk/memory-copies.ts";
import type { Fence } from "./fence.ts";
import type { LocalCopy } from "./local-copy.ts";
import { SharedLogs } from "./logs/shared-logs.ts";

export interface SharedStorageOptions {
  readonly id: string;
  readonly database: Database;
  readonly fence: Fence;
  readonly log: Logger;
}

/** Storage whose commits go to PostgreSQL first. Its databases are copies. */
export class SharedStorage extends Storage {
  readonly local: LocalCopy;
  readonly copies: LocalCopies;
  readonly changes: ChangeLog;
  readonly logs: SharedLogs;
  readonly disk: LocalDisk;
  readonly #memory: MemoryCopies;

  constructor(parts: StorageParts, { id, database, fence, log }: SharedStorageOptions) {
    super(parts);
    for (const thread of [parts.writer, parts.reader]) {
      // The next start builds all copies again.
      thread.onError = (error) => {
        if (isDamage(error)) fence.close("a local copy is missing or damaged", new StorageError(error.failure, error.message));
      };
    }
    this.#memory = new MemoryCopies({
      layout: this.layout,
      write: (call, request) => this.write(call, request),
      steps: () => this.copies.state.steps,
      onFull: () => this.disk.markFull(),
    });
    const disk = new LocalDisk(join(this.layout.root, "probe"), this.#memory, log);
    this.disk = disk;
    this.local = {
      write: (call, request) => this.#memory.write(call, request),
      inMemory: (name) => this.#memory.find(name),
      position: () => this.position,
      commit: (batch) => this.commitEncoded(batch),
      applyWal: (scope) => super.applyWal(scope),
      query: (name, sql, params) => this.#queryCopy(name, sql, params),
      release: (name) => this.release(name),
      changed: (change, isOwn) => this.changed(change, isOwn),
      dropTenant: (tenantId) => this.#dropTenant(tenantId),
    };
    this.copies = new LocalCopies(id, this.local, log);
    const onRejected = (error: Error) =>
      log.error({ error }, "a registry has rejected the status, journal entries and charges of a commit");
    this.changes = new ChangeLog({
      id,
      database,
      fence,
      checkRoom: () => disk.check(),
      apply: (entries) => this.copies.apply(entries),
      onRejected,
    });
    this.logs = new SharedLogs({ id, database, fence, changes: this.changes, copies: this.copies, local: this.local, disk, log });
  }

  /** Waits for as long as PostgreSQL is away, and for ever once the gateway is gone. @throws StorageError `full` */
  override async commit(drafts: readonly SectionDraft[]): Promise<Buffer[]> {
    const batch = encodeBatch(drafts);
    await this.logs.commit(drafts, batch);
    return batch.payloads;
  }

  override async applyWal(scope: WalScope): Promise<void> {
    if ("tenantId" in scope) return this.changes.sync();
    await this.logs.refresh(scope.sessionId);
    await super.applyWal(scope);
  }

  override transact(database: DatabaseName, statements: readonly Statement[]): Promise<number[]> {
    // Without statements, a transaction only creates or migrates the database.
    if (!this.#isShared(database) || (statements.length === 0 && this.copies.tenantIds.has(tenantOf(database))))
      return super.transact(database, statements);
    return this.changes.append({ kind: "change", change: { database, statements } });
  }

  override transactAndRead<Rows extends readonly unknown[][]>(database: DatabaseName, statements: readonly Statement[]): Promise<Rows> {
    if (!this.#isShared(database)) return super.transactAndRead(database, statements);
    return this.changes.append({ kind: "read", change: { database, statements } });
  }

  override async query<Row>(database: DatabaseName, sql: string, params: readonly SqlValue[]): Promise<Row[]> {
    await Promise.all([this.write("verify", { databases: [database] }), this.#isShared(database) && this.changes.sync()]);
    return this.#queryCopy(database, sql, params);
  }

  /** Answers from the log of changes, so that a lost file does not make its tenant appear unused. */
  override hasRegistry(tenantId: string): boolean {
    return tenantId !== "" && this.copies.tenantIds.has(tenantId);
  }

  override async registries(): Promise<string[]> {
    return [...this.copies.tenantIds].filter((tenantId) => this.hasRegistry(tenantId)).sort();
  }

  /** Checks that no other program has removed or changed the copy of the platform or of a registry. The gateway leaves if one has. */
  async verifyCopies(): Promise<void> {
    await this.write("verify", { databases: [...this.copies.tenantIds].map(databaseOf) });
  }

  override async check(stalled: boolean): Promise<void> {
    await Promise.all([super.check(stalled), this.disk.check()]);
  }

  override async close(): Promise<void> {
    await this.disk.close();
    await super.close();
  }

  async #queryCopy<Row>(database: DatabaseName, sql: string, params: readonly SqlValue[]): Promise<Row[]> {
    const copy = this.#memory.find(database);
    return copy === undefined ? super.query(database, sql, params) : (copy.statement(sql).all(...params) as Row[]);
  }

  /** Whether the transactions of a database go through the log of changes. The others, and those of a sealed tenant, stay here. */
  #isShared(database: DatabaseName): boolean {
    return (database.kind === "registry" || database.kind === "platform") && !this.isSealed(database);
  }

  async #dropTenant(tenantId: string): Promise<void> {
    this.seal(tenantId);
    await this.#memory.drop(tenantId);
    await this.logs.removeCopiesOf(tenantId);
    const databases = (["registry", "rooms"] as const).map((kind) => ({ kind, tenantId }));
    await this.releaseAll(databases);
    await this.write("remove", { databases });
    await removeTree(this.layout.tenant(tenantId));
  }
}
