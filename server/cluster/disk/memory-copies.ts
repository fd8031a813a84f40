import { StorageError, toStorageError } from "../../../packages/event-log/storage-error.ts";
import { applyChanges, readStatement } from "../../core/storage/apply-changes.ts";
import { openCopyInMemory, openExclusively } from "../../core/storage/database-files.ts";
import type { DatabaseName, SchemaSteps } from "../../core/storage/database-pool.ts";
import type { Layout } from "../../core/storage/layout.ts";
import type { OpenDatabase } from "../../core/storage/open-database.ts";
import type { Change, ChangeOutcome, Statement, WriterCalls } from "../../core/storage/requests.ts";
import { SerialQueue } from "../../core/util/serial-queue.ts";
import { databaseOf, tenantOf } from "../changes/copies.ts";
import type { LocalCopy } from "../local-copy.ts";

export interface MemoryCopiesOptions {
  readonly layout: Layout;
  /** Calls the writer thread. */
  readonly write: LocalCopy["write"];
  /** Returns the migrations that the copies have. */
  readonly steps: () => SchemaSteps;
  /** Called when a database has moved to memory. */
  readonly onFull: () => void;
}

interface MemoryCopy {
  readonly database: OpenDatabase;
  /** The statements that its file lacks. */
  readonly unwritten: Statement[];
}

/**
 * Applies the log of changes to the files of the platform and the registries, and to a copy in memory while a file cannot be written.
 * So a gateway with a full disk still knows what other gateways change, such as a key that is revoked.
 */
export class MemoryCopies {
  readonly #options: MemoryCopiesOptions;
  /** By tenant; empty for the platform. */
  readonly #copies = new Map<string, MemoryCopy>();
  readonly #queue = new SerialQueue();

  constructor(options: MemoryCopiesOptions) {
    this.#options = options;
  }

  get isEmpty(): boolean {
    return this.#copies.size === 0;
  }

  /** Returns the copy of a database whose file is outdated; undefined if the file is current. */
  find(name: DatabaseName): OpenDatabase | undefined {
    return name.kind === "registry" || name.kind === "platform" ? this.#copies.get(tenantOf(name))?.database : undefined;
  }

  /** Calls the writer thread, or does the same with a copy in memory. */
  readonly write: LocalCopy["write"] = (call, request) => this.#write(call, request as never) as Promise<never>;

  async #write(call: keyof WriterCalls, request: never): Promise<unknown> {
    if (call === "transact") return this.#transact((request as WriterCalls["transact"]["request"]).changes);
    if (call === "transactAndRead") return this.#transactAndRead(request);
    if (call === "useSchema" || call === "serialize" || call === "vacuum") await this.writeBack();
    return this.#options.write(call, request);
  }

  #transact(changes: readonly Change[]): Promise<ChangeOutcome[]> {
    return this.#queue.run("", async () => {
      const toFiles = changes.filter(({ database }) => this.find(database) === undefined);
      const written = await this.#options.write("transact", { changes: toFiles });
      const outcomes = new Map(toFiles.map((change, index) => [change, written[index]]));
      const all: ChangeOutcome[] = [];
      for (const change of changes) {
        const outcome = outcomes.get(change);
        const isSettled = outcome !== undefined && (Array.isArray(outcome) || outcome.failure !== "full");
        all.push(isSettled ? outcome : await this.#transactInMemory(change));
      }
      return all;
    });
  }

  #transactAndRead(change: Change): Promise<unknown> {
    return this.#queue.run("", async () => {
      try {
        if (this.find(change.database) === undefined) return await this.#options.write("transactAndRead", change);
      } catch (error) {
        if (toStorageError(error).failure !== "full") throw error;
      }
      const copy = await this.#copyOf(change.database);
      const rows = copy.database.transaction(() => change.statements.map((statement) => readStatement(copy.database, statement)));
      keep(copy, change);
      return rows;
    });
  }

  /** Writes to the files what they lack, and drops the copies in memory. @throws StorageError `full` */
  writeBack(): Promise<void> {
    return this.#queue.run("", async () => {
      for (const [tenantId, { unwritten: statements }] of this.#copies) {
        const [outcome] = await this.#options.write("transact", { changes: [{ database: databaseOf(tenantId), statements }] });
        if (outcome !== undefined && !Array.isArray(outcome)) throw new StorageError(outcome.failure, outcome.message);
        this.#remove(tenantId);
      }
    });
  }

  /** Drops the copy of a tenant that is purged. */
  drop(tenantId: string): Promise<void> {
    return this.#queue.run("", async () => this.#remove(tenantId));
  }

  #remove(tenantId: string): void {
    this.#copies.get(tenantId)?.database.close();
    this.#copies.delete(tenantId);
  }

  async #transactInMemory(change: Change): Promise<ChangeOutcome> {
    const copy = await this.#copyOf(change.database);
    // New entries are announced when they are written back.
    const [outcome] = applyChanges({ get: () => copy.database, recorded: new Set(), hasCopies: true }, [change]) as [ChangeOutcome];
    if (Array.isArray(outcome)) keep(copy, change);
    return outcome;
  }

  async #copyOf(name: DatabaseName): Promise<MemoryCopy> {
    const known = this.#copies.get(tenantOf(name));
    if (known !== undefined) return known;
    const { layout, steps, onFull } = this.#options;
    const path = "tenantId" in name ? layout.registry(name.tenantId) : layout.platform;
    const content = await this.#contentOf(name, path);
    const migrations = name.kind === "platform" ? steps().platform : steps().registry;
    const copy = { database: openCopyInMemory(path, content, migrations), unwritten: [] };
    this.#copies.set(tenantOf(name), copy);
    onFull();
    return copy;
  }

  async #contentOf(database: DatabaseName, path: string): Promise<Uint8Array | null> {
    try {
      return await this.#options.write("serialize", { database });
    } catch (error) {
      if (toStorageError(error).failure !== "full") throw error;
    }
    const file = openExclusively(path);
    try {
      return file.serialize();
    } finally {
      file.close();
    }
  }
}

/** Notes the statements of a change that has taken effect, without their conditions, which were met. */
function keep({ unwritten }: MemoryCopy, { statements }: Change): void {
  for (const { expectChanges: _, ...statement } of statements) unwritten.push(statement);
}
