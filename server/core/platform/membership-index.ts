import type { Logger } from "../observability/logger.ts";
import type { Statement } from "../storage/requests.ts";
import type { Storage } from "../storage/storage.ts";
import { readFact, writeFact } from "./gateway-facts.ts";
import type { PlatformDatabase } from "./platform-database.ts";

export interface MembershipIndexOptions {
  readonly database: PlatformDatabase;
  readonly storage: Pick<Storage, "query">;
  /** Lists the tenants that have data. */
  readonly tenants: () => Promise<string[]>;
  /** Logs a failure that is not reported to any client. */
  readonly logger: Logger;
}

/**
 * Tenants in which a person may be a member, so that a sign-in does not open the registries of all tenants. The index and the registries
 * are separate files. So that no member is ever missing, a person is added before the registry has them, and stays in the index when they
 * are removed. Check each tenant in its registry.
 */
export class MembershipIndex {
  readonly #options: MembershipIndexOptions;
  #filling: Promise<void> | null = null;
  /** Whether somebody could not be added since the start. */
  #isBehind = false;

  constructor(options: MembershipIndexOptions) {
    this.#options = options;
  }

  /** Adds a person. Call it before the person becomes a member. A damaged index prevents nobody from joining. */
  async add(tenantId: string, userId: string): Promise<void> {
    await this.#insert(tenantId, [userId]).catch((error: unknown) => {
      this.#isBehind = true;
      this.#options.logger.warn({ tenantId, error }, "adding a member to the index failed");
    });
  }

  /** Returns the tenants in which a person may be a member, in alphabetical order: all tenants if the index cannot be used. */
  async tenantsOf(userId: string): Promise<string[]> {
    const { tenants, logger } = this.#options;
    if (!this.#isBehind) {
      try {
        return await this.#tenantsOf(userId);
      } catch (error) {
        logger.warn({ error }, "searching the index of members failed");
      }
    }
    return (await tenants()).sort();
  }

  /** Returns those of `tenantsOf` that still have data. */
  async storedTenantsOf(userId: string): Promise<string[]> {
    const stored = await this.#options.tenants();
    return (await this.tenantsOf(userId)).filter((tenantId) => stored.includes(tenantId));
  }

  async #tenantsOf(userId: string): Promise<string[]> {
    await this.complete();
    return indexedTenants(this.#options.database, userId);
  }

  /** Whether no tenant has members. False if a registry cannot be read. */
  async isEmpty(): Promise<boolean> {
    const isComplete = await this.complete();
    return isComplete && (await this.#options.database.query("SELECT 1 FROM memberships LIMIT 1", [])).length === 0;
  }

  /**
   * Adds the members of all registries, once in a process: registries may be older than the index, or restored from a backup. Logs
   * failures.
   */
  fill(): Promise<void> {
    this.#filling ??= this.#fill().catch((error: unknown) => this.#options.logger.warn({ error }, "indexing members failed"));
    return this.#filling;
  }

  async #fill(): Promise<void> {
    const { database, storage, tenants, logger } = this.#options;
    await database.transact([]);
    let isComplete = true;
    for (const tenantId of await tenants()) {
      try {
        // @reads members: the index is in a lower layer than their store, and is filled only once.
        const sql = "SELECT user_id FROM members WHERE removed = 0";
        const members = await storage.query<{ user_id: string }>({ kind: "registry", tenantId }, sql, []);
        await this.#insert(
          tenantId,
          members.map(({ user_id: userId }) => userId),
        );
      } catch (error) {
        // One damaged registry must not affect the members of others.
        isComplete = false;
        logger.warn({ tenantId, error }, "indexing the members of a tenant failed");
      }
    }
    if (isComplete) await writeFact(database, "memberships", "complete");
  }

  /** Adds the members of all registries if that has never been completed. Returns whether it is now. */
  async complete(): Promise<boolean> {
    const isComplete = async () => (await readFact(this.#options.database, "memberships")) !== null;
    if (await isComplete()) return true;
    await this.fill();
    return isComplete();
  }

  async #insert(tenantId: string, userIds: readonly string[]): Promise<void> {
    const sql = "INSERT OR IGNORE INTO memberships (user_id, tenant_id) SELECT value, ? FROM json_each(?)";
    await this.#options.database.transact([{ sql, params: [tenantId, JSON.stringify(userIds)] }]);
  }
}

/** Returns the statement that removes a purged tenant from the index. */
export function deleteMemberships(tenantId: string): Statement {
  return { sql: "DELETE FROM memberships WHERE tenant_id = ?", params: [tenantId] };
}

/** Lists the tenants in which the index has a present or former member, in alphabetical order. */
export async function indexedTenants(database: PlatformDatabase, userId: string): Promise<string[]> {
  const sql = "SELECT tenant_id FROM memberships WHERE user_id = ? ORDER BY tenant_id";
  return (await database.query<{ tenant_id: string }>(sql, [userId])).map(({ tenant_id: tenantId }) => tenantId);
}

/** Lists the present and former members of a tenant that the index has. */
export async function indexedUsers(database: PlatformDatabase, tenantId: string): Promise<string[]> {
  const rows = await database.query<{ user_id: string }>("SELECT user_id FROM memberships WHERE tenant_id = ?", [tenantId]);
  return rows.map(({ user_id: userId }) => userId);
}
