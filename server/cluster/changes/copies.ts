import { StorageError, toStorageError } from "../../../packages/event-log/storage-error.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { damagedCopy } from "../../core/storage/copy-watch.ts";
import type { DatabaseCall } from "../../core/storage/database-calls.ts";
import { type DatabaseName, labelOf, type SchemaSteps } from "../../core/storage/database-pool.ts";
import type { TransferredError } from "../../core/storage/fault.ts";
import type { Change, WriterCalls } from "../../core/storage/requests.ts";
import type { LocalCopy } from "../local-copy.ts";
import type { Entry, PlacedEntry } from "./entries.ts";

/** State that follows from the log of changes, beside the databases. */
export interface CopiesState {
  readonly steps: SchemaSteps;
  /** Tenants that were purged. */
  readonly dropped: readonly string[];
}

/** A snapshot whose files were written. */
export interface LoadedSnapshot {
  /** Number of the last change that it includes. */
  readonly number: number;
  /** Null if none was stored yet. */
  readonly state: CopiesState | null;
  /** Tenants of its files; an empty text for the platform. */
  readonly tenantIds: readonly string[];
}

/** The databases that entries are applied to. */
export interface CopiesTarget extends Pick<LocalCopy, "changed" | "dropTenant"> {
  write<Name extends DatabaseCall>(call: Name, request: WriterCalls[Name]["request"]): Promise<WriterCalls[Name]["result"]>;
}

export type NewsListener = (data: never, from: string) => void;

/** Errors of a machine, as opposed to those that a statement has on every gateway. */
const OF_MACHINE = /^(SQLITE_(IOERR|CANTOPEN|NOMEM|BUSY|LOCKED|READONLY|PERM|PROTOCOL|INTERRUPT)|E[A-Z]+:|A storage thread)/;

/** Errors that follow from the rows alone. Others, such as an unknown function, may depend on the version of SQLite. */
const OF_ROWS = /^SQLITE_CONSTRAINT/;

/** Returns the tenant of a database that is shared through the log of changes; empty for the platform. */
export function tenantOf(database: DatabaseName): string {
  return "tenantId" in database ? database.tenantId : "";
}

export function databaseOf(tenantId: string): DatabaseName {
  return tenantId === "" ? { kind: "platform" } : { kind: "registry", tenantId };
}

/** Applies entries to this gateway's copies of the platform and of all registries, and passes news on. */
export class LocalCopies {
  /** Number of the last entry that may have changed a database since the snapshot that was loaded, by tenant. */
  readonly changedAt = new Map<string, number>();
  /** Numbers of the rows with a transaction that has failed here, and may have succeeded on another gateway. */
  readonly failedRows = new Set<number>();
  readonly #id: string;
  readonly #local: CopiesTarget;
  readonly #log: Logger;
  readonly #listeners = new Map<string, NewsListener[]>();
  #state: CopiesState = { steps: { platform: [], registry: [] }, dropped: [] };
  #dropped = new Set<string>();
  readonly #tenantIds = new Set<string>();
  #loadedAt = 0;
  #isVacuumDue = false;

  constructor(id: string, local: CopiesTarget, log: Logger) {
    this.#id = id;
    this.#local = local;
    this.#log = log;
  }

  get state(): CopiesState {
    return this.#state;
  }

  /** Tenants that have a copy according to the snapshot and the log, whatever the disk has; an empty text for the platform. */
  get tenantIds(): ReadonlySet<string> {
    return this.#tenantIds;
  }

  /** Number of the last change that the loaded snapshot includes. */
  get loadedAt(): number {
    return this.#loadedAt;
  }

  /** Continues from a snapshot. @throws StorageError `corrupt` if one of its files is damaged */
  async restore({ number, state, tenantIds }: LoadedSnapshot): Promise<void> {
    for (const tenantId of tenantIds) {
      const database = databaseOf(tenantId);
      const damage = await this.#local.write("adopt", { database });
      if (damage !== null) {
        throw new StorageError("corrupt", `The snapshot of ${labelOf(database)} in PostgreSQL is damaged: ${damage}. Restore a backup.`);
      }
      this.#tenantIds.add(tenantId);
    }
    this.#loadedAt = number;
    this.#dropped = new Set(state?.dropped);
    await this.#useState(state ?? this.#state);
  }

  /** Returns the content of a copy for a snapshot; null only if its tenant was purged. @throws StorageError if it is missing or damaged */
  async serialize(tenantId: string): Promise<Uint8Array | null> {
    if (this.#dropped.has(tenantId)) return null;
    // The content includes free pages.
    if (tenantId === "") await this.vacuumIfDue();
    const database = databaseOf(tenantId);
    const content = await this.#local.write("serialize", { database });
    if (content === null) throw damagedCopy(labelOf(database), "is missing");
    return content;
  }

  /** Repeats a vacuum of the platform that has failed. Call it while no entry is applied. */
  async vacuumIfDue(): Promise<void> {
    if (!this.#isVacuumDue) return;
    await this.#local.write("vacuum", { database: { kind: "platform" } });
    this.#isVacuumDue = false;
  }

  /** Whether the copies lack one of some migrations. */
  lacks({ platform, registry }: SchemaSteps): boolean {
    const { steps } = this.#state;
    return platform.length > steps.platform.length || registry.length > steps.registry.length;
  }

  subscribe(topic: string, listener: NewsListener): void {
    this.#listeners.set(topic, [...(this.#listeners.get(topic) ?? []), listener]);
  }

  /** See `ChangeLogOptions.apply`. */
  async apply(entries: readonly PlacedEntry[]): Promise<unknown[]> {
    const outcomes: unknown[] = [];
    while (outcomes.length < entries.length) {
      const first = outcomes.length;
      let end = first;
      while (this.#isChange(entries[end]?.entry)) end++;
      if (end === first) outcomes.push(await this.#applyOne(entries[first] as PlacedEntry));
      else for (const outcome of await this.#applyChanges(entries.slice(first, end))) outcomes.push(outcome);
    }
    return outcomes;
  }

  async #useState(state: CopiesState): Promise<void> {
    this.#state = state;
    await this.#local.write("useSchema", { steps: state.steps });
  }

  #markChanged({ database }: Change, number: number): void {
    this.#tenantIds.add(tenantOf(database));
    this.changedAt.set(tenantOf(database), number);
  }

  #isChange(entry: Entry | undefined): boolean {
    return entry?.kind === "change" && !this.#dropped.has(tenantOf(entry.change.database));
  }

  /** Applies consecutive transactions with one commit for each database. */
  async #applyChanges(entries: readonly PlacedEntry[]): Promise<unknown[]> {
    const changes = entries.map(({ entry }) => (entry as { change: Change }).change);
    const outcomes = await this.#local.write("transact", { changes });
    return outcomes.map((outcome, index) => {
      const { number, gateway } = entries[index] as PlacedEntry;
      const change = changes[index] as Change;
      this.#markChanged(change, number);
      if (!Array.isArray(outcome)) return this.#rejection(outcome, number, gateway);
      this.#notify(() => this.#local.changed(change, gateway === this.#id));
      return outcome;
    });
  }

  async #applyOne({ number, gateway, entry }: PlacedEntry): Promise<unknown> {
    switch (entry.kind) {
      case "change":
      case "read":
        if (this.#dropped.has(tenantOf(entry.change.database))) return new StorageError("failed", "The tenant was purged.");
        return this.#local
          .write("transactAndRead", entry.change)
          .catch((error: unknown) => this.#rejection(toStorageError(error), number, gateway))
          .finally(() => this.#markChanged(entry.change, number));
      case "news":
        if (gateway === this.#id) return null;
        for (const listener of this.#listeners.get(entry.topic) ?? []) this.#notify(() => listener(entry.data as never, gateway));
        return null;
      case "schema":
        return this.lacks(entry.steps) ? this.#useState({ ...this.#state, steps: entry.steps }) : null;
      case "drop":
        this.#dropped.add(entry.tenantId);
        this.#state = { ...this.#state, dropped: [...this.#dropped] };
        this.#tenantIds.delete(entry.tenantId);
        this.changedAt.set(entry.tenantId, number);
        return this.#local.dropTenant(entry.tenantId);
      case "vacuum":
        this.#isVacuumDue = true;
        // A full disk must not stop the log.
        return this.vacuumIfDue().catch((error: unknown) => this.#log.warn({ error }, "vacuuming the copy of the platform failed"));
      default:
        return null;
    }
  }

  /** Returns the error of a transaction that has failed. Throws it if this machine is the cause. */
  #rejection({ failure, message }: TransferredError, number: number, gateway: string): StorageError {
    const error = new StorageError(failure, message);
    if (failure === "condition") return error;
    if (failure !== "failed" || OF_MACHINE.test(message)) throw error;
    if (!OF_ROWS.test(message)) {
      this.failedRows.add(number);
      this.#log.warn({ change: number, error }, "a transaction failed");
    } else if (gateway === this.#id) this.#log.debug({ error }, "a transaction failed");
    return error;
  }

  /** Calls a listener, which must not stop the log. */
  #notify(call: () => void): void {
    try {
      call();
    } catch (error) {
      this.#log.error({ error }, "handling a change of the cluster failed");
    }
  }
}
