import { existsSync, readdirSync } from "node:fs";
import { MIGRATIONS, openForReading, openForWriting } from "./database-files.ts";
import type { Layout } from "./layout.ts";
import type { OpenDatabase } from "./open-database.ts";

export type { OpenDatabase };

/** Identifies a database. */
export type DatabaseName =
  | { kind: "platform" }
  | { kind: "registry"; tenantId: string }
  | { kind: "rooms"; tenantId: string }
  | { kind: "session"; sessionId: string };

/** Migrations of the databases that all gateways of a cluster have a copy of. */
export type SchemaSteps = Readonly<Record<"platform" | "registry", readonly string[]>>;

export const OWN_SCHEMA: SchemaSteps = { platform: MIGRATIONS.platform, registry: MIGRATIONS.registry };

/** Options of a `DatabasePool`. */
export interface PoolOptions {
  layout: Layout;
  /** Maximum number of open databases. */
  capacity: number;
  readonly: boolean;
}

/** Open databases. When there are too many, the least recently used one is closed. */
export class DatabasePool {
  readonly #options: PoolOptions;
  readonly #open = new Map<string, OpenDatabase>();
  /** Tenants whose journals have new entries that were not announced yet. */
  readonly recorded = new Set<string>();
  #migrations = MIGRATIONS;

  constructor(options: PoolOptions) {
    this.#options = options;
  }

  /** Maximum number of open databases. */
  get capacity(): number {
    return this.#options.capacity;
  }

  /** Whether the registries are copies, which only the cluster's log of changes may change. */
  get hasCopies(): boolean {
    return this.#options.layout.hasCopies;
  }

  /** Uses other migrations than those of this version, and applies them to the platform and all registries. */
  useSchema(steps: SchemaSteps): void {
    this.#migrations = { ...MIGRATIONS, ...steps };
    for (const name of this.#platformAndRegistries()) {
      this.release(name);
      this.find(name);
    }
  }

  /** See `WriterCalls.trySchema`. */
  trySchema(steps: SchemaSteps): string | null {
    for (const name of this.#platformAndRegistries()) {
      const database = this.find(name);
      const missing = steps[name.kind].slice(this.#migrations[name.kind].length);
      try {
        database?.runAndRollBack(() => database.execute(missing.join("\n;")));
      } catch (error) {
        return `${name.kind === "platform" ? "platform.db" : `the registry of the tenant ${name.tenantId}`}: ${(error as Error).message}`;
      }
    }
    return null;
  }

  /**
   * Opens a database. A writable pool creates it if it is missing, and migrates its schema.
   *
   * @throws StorageError `corrupt` if the file is empty or was written by a newer version of this program
   */
  get(name: DatabaseName): OpenDatabase {
    const path = pathOf(this.#options.layout, name);
    const known = this.#open.get(path);
    if (known !== undefined) {
      this.#open.delete(path);
      this.#open.set(path, known);
      return known;
    }
    const opened = this.#options.readonly ? openForReading(path, name.kind) : openForWriting(path, name.kind, this.#migrations[name.kind]);
    this.#open.set(path, opened);
    if (this.#open.size > this.#options.capacity) this.#closeOldest();
    return opened;
  }

  /** Opens a database like `get`, but never creates it. Returns undefined if it is missing. */
  find(name: DatabaseName): OpenDatabase | undefined {
    const path = pathOf(this.#options.layout, name);
    return this.#open.has(path) || existsSync(path) ? this.get(name) : undefined;
  }

  /** Closes a database if it is open. */
  release(name: DatabaseName): void {
    const path = pathOf(this.#options.layout, name);
    this.#open.get(path)?.close();
    this.#open.delete(path);
  }

  /** Every open database. */
  values(): Iterable<OpenDatabase> {
    return this.#open.values();
  }

  close(): void {
    for (const database of this.#open.values()) database.close();
    this.#open.clear();
  }

  #platformAndRegistries(): Extract<DatabaseName, { kind: keyof SchemaSteps }>[] {
    const { tenants } = this.#options.layout;
    const registries = (existsSync(tenants) ? readdirSync(tenants) : []).map((tenantId) => ({ kind: "registry", tenantId }) as const);
    return [{ kind: "platform" }, ...registries];
  }

  #closeOldest(): void {
    for (const [path, database] of this.#open) {
      this.#open.delete(path);
      database.close();
      return;
    }
  }
}

function pathOf(layout: Layout, name: DatabaseName): string {
  if (name.kind === "platform") return layout.platform;
  if (name.kind === "rooms") return layout.rooms(name.tenantId);
  return name.kind === "registry" ? layout.registry(name.tenantId) : layout.sessionDatabase(name.sessionId);
}
