import { existsSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import Database from "better-sqlite3";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import type { PlatformDatabase } from "../../../core/platform/platform-database.ts";
import { GATEWAY_FILE, identityFolder, Layout } from "../../../core/storage/data-folder/layout.ts";
import type { SqlValue, Statement } from "../../../core/storage/requests.ts";
import { runStatements } from "../../../core/storage/sqlite/apply-changes.ts";
import type { OpenDatabase } from "../../../core/storage/sqlite/database-pool.ts";
import { openSharedPlatform, openSharedRegistry } from "../../../core/storage/sqlite/shared-database.ts";
import { SYNC_EACH_COMMIT } from "../../../core/util/durable-files.ts";
import { MIGRATIONS } from "../../../features/migrations.ts";
import { FIRST_TENANT } from "../../../identity/builtin/operators.ts";
import type { Accounts } from "../../../identity/provider/store/account-store.ts";
import { DATABASE_FILE, SqliteAccounts } from "../../../identity/provider/store/sqlite-accounts.ts";
import { CommandFailure, expectWritable } from "../command-failure.ts";

/** The data folder of a gateway on this host. */
export interface Host {
  readonly platform: PlatformDatabase;
  /**
   * Opens the database of people's accounts.
   *
   * @throws CommandFailure if there is none
   */
  accounts(): Promise<Accounts>;
  /**
   * Returns a tenant, by default that of a new gateway.
   *
   * @throws CommandFailure if it does not exist
   */
  tenant(tenantId: string | null): string;
  /**
   * Changes the registry of a tenant in one transaction.
   *
   * @throws CommandFailure if nobody has used the tenant with this version of the gateway
   */
  changeRegistry(tenantId: string, statements: readonly Statement[]): Promise<void>;
  close(): void;
}

/** @throws CommandFailure if the folder cannot be used */
export function openHost(dataDir: string): Host {
  expectWritable(dataDir);
  const layout = new Layout(resolve(dataDir));
  const database = openPlatform(layout);
  return {
    platform: new HostDatabase(database),
    accounts: async () => openAccounts(layout),
    tenant: (tenantId) => checkedTenant(existsSync(layout.tenants) ? readdirSync(layout.tenants).sort() : [], tenantId),
    changeRegistry: async (tenantId, statements) => changeRegistry(layout, tenantId, statements),
    close: () => database.close(),
  };
}

function openPlatform(layout: Layout): OpenDatabase {
  if (!existsSync(layout.platform)) {
    if (existsSync(join(layout.root, GATEWAY_FILE))) {
      throw new CommandFailure(`${layout.root} belongs to a gateway of a cluster. Set DATABASE_URL and PEER_KEY as it has them.`);
    }
    throw new CommandFailure(
      `There is no data of a gateway in ${layout.root}. Name the gateway's folder with --data-dir or DATA_DIR, and start the gateway at least once.`,
    );
  }
  try {
    return openSharedPlatform(layout, MIGRATIONS);
  } catch (error) {
    if (!(error instanceof StorageError)) throw error;
    const remedy = "Start it with this version once.";
    throw new CommandFailure(`The gateway that used ${layout.root} last has a different version than this command. ${remedy}`);
  }
}

function changeRegistry(layout: Layout, tenantId: string, statements: readonly Statement[]): void {
  const unused = `Nobody has used the tenant ${tenantId} with this version of the gateway. Sign in there once.`;
  if (!existsSync(layout.registry(tenantId))) throw new CommandFailure(unused);
  let registry: OpenDatabase;
  try {
    registry = openSharedRegistry(layout, tenantId, MIGRATIONS);
  } catch (error) {
    throw error instanceof StorageError ? new CommandFailure(unused) : error;
  }
  try {
    registry.transaction(() => runStatements(registry, statements));
  } finally {
    registry.close();
  }
}

function openAccounts({ root }: Layout): Accounts {
  const path = join(identityFolder(root), DATABASE_FILE);
  if (!existsSync(path)) throw new CommandFailure("This gateway has no accounts of its own: people sign in at another provider.");
  return new SqliteAccounts(new Database(path, { fileMustExist: true }).exec(SYNC_EACH_COMMIT));
}

/** See `Host.tenant`. */
export function checkedTenant(known: readonly string[], named: string | null): string {
  const tenantId = named ?? FIRST_TENANT;
  // A new gateway has no tenant yet.
  if (known.includes(tenantId) || (known.length === 0 && tenantId === FIRST_TENANT)) return tenantId;
  throw new CommandFailure(
    `There is no tenant ${JSON.stringify(tenantId)}. Choose one with --tenant: ${known.join(", ") || FIRST_TENANT}.`,
  );
}

/** Access of a command on the gateway's machine to `platform.db`, whether the gateway is running or not. */
class HostDatabase implements PlatformDatabase {
  readonly #database: OpenDatabase;

  constructor(database: OpenDatabase) {
    this.#database = database;
  }

  async transact(statements: readonly Statement[]): Promise<number[]> {
    return this.#database.transaction(() => runStatements(this.#database, statements));
  }

  async query<Row>(sql: string, params: readonly SqlValue[]): Promise<Row[]> {
    return this.#database.statement(sql).all(...params) as Row[];
  }
}
