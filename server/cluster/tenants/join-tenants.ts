import type { TenantState } from "../../../generated/gateway/types.ts";
import { LeftClusterError, toStorageError } from "../../../packages/event-log/storage-error.ts";
import type { BudgetStore } from "../../billing/budget-store.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { isPredefined, type RoleGrant } from "../../core/request/role-grant.ts";
import type { ChangeNotification } from "../../core/storage/change-notifications.ts";
import { type FlagsRow, SELECT_FLAGS, type StoredFlags, toStoredFlags } from "../../features/tenants/flag-store.ts";
import type { FlagsOperations } from "../../features/tenants/flags-operations.ts";
import type { Purges } from "../../features/tenants/purges.ts";
import type { TenantLifecycle } from "../../features/tenants/tenant-lifecycle.ts";
import { READ_STATES } from "../../features/tenants/tenant-store.ts";
import { ACCESS_ENDS, type OpenAccess } from "../../identity/people/access/open-access.ts";
import type { ApiKeyDirectory } from "../../identity/people/api-keys/api-key-directory.ts";
import { READ_KEY } from "../../identity/people/api-keys/api-key-store.ts";
import { grantOf, type MemberDirectory } from "../../identity/people/members/member-directory.ts";
import { type MemberRow, READ_MEMBER } from "../../identity/people/members/member-store.ts";
import type { RoleChanges } from "../../identity/people/members/role-changes.ts";
import { READ_ROLE } from "../../identity/people/roles/role-store.ts";
import { endVisits, LAST_REVOCATION } from "../../identity/people/visitors/room-tokens.ts";
import type { Cluster } from "../cluster.ts";
import { PLATFORM_SCOPE } from "../database/tables/scopes.ts";
import type { Registries } from "../registries/registries.ts";

/** State of a tenant after each type of entry in the operators' journal. */
const TENANT_STATES: Readonly<Record<string, TenantState>> = {
  "tenant.resumed": "active",
  "tenant.suspended": "suspended",
  "tenant.archived": "archived",
  "tenant.purge_started": "purging",
  "tenant.purged": "purged",
};

/**
 * Keeps what this gateway has of tenants and their people up to date with the changes of other gateways. Call it before anything runs in
 * a tenant.
 */
export async function joinTenants(cluster: Cluster, parts: Omit<AccessFollowerOptions & PlatformFollowerOptions, "read">): Promise<void> {
  const { changes, storage } = cluster;
  // A follower that fails ends the gateway, so it waits for as long as PostgreSQL is unreachable.
  const read: Registries["read"] = (...query) =>
    storage.tables.read<never>(...query).catch((error: unknown) => {
      if (error instanceof LeftClusterError || toStorageError(error).failure !== "away") throw error;
      return read(...query);
    });
  const access = new AccessFollower({ ...parts, read });
  await changes.paused(async () => {
    const platform = await PlatformFollower.start({ ...parts, read });
    changes.follow(async (entry, gateway) => {
      if (entry.kind !== "notifications") return;
      const isOwn = gateway === cluster.id;
      for (const notification of entry.notifications) {
        if (notification.type !== "journal.entry_added") continue;
        if (entry.tenantId === "") await platform.follow(notification, isOwn);
        else if (!isOwn) await access.follow(entry.tenantId, notification);
      }
    });
  });
}

interface AccessFollowerOptions {
  readonly read: Registries["read"];
  readonly access: Pick<OpenAccess, "end">;
  readonly members: Pick<MemberDirectory, "applyEmail">;
  readonly roleChanges: RoleChanges;
  readonly apiKeys: Pick<ApiKeyDirectory, "forget">;
  readonly budgets: Pick<BudgetStore, "forget">;
  /** Called after the sign-in providers of a tenant have changed. */
  readonly onProviders: (tenantId: string) => void;
}

/**
 * Applies changes of members, roles, API keys, visitors, sign-in providers and budgets that other gateways have made to what this one has in memory
 * and has open. It learns of them from their entries in the journal, so that a gateway need not outlive its commit.
 */
class AccessFollower {
  readonly #options: AccessFollowerOptions;

  constructor(options: AccessFollowerOptions) {
    this.#options = options;
  }

  async follow(tenantId: string, { entryType: type, subject, data }: ChangeNotification<"journal.entry_added">): Promise<void> {
    const { access, apiKeys, budgets, roleChanges, onProviders } = this.#options;
    const id = subject.slice(subject.indexOf("/") + 1);
    switch (type) {
      case "member.added":
      case "member.role_changed":
      case "invitation.accepted": {
        const { userId = id, role } = JSON.parse(data) as { userId?: string; role: string };
        roleChanges.apply(tenantId, userId, await this.#grant(tenantId, role));
        break;
      }
      case "member.removed":
        roleChanges.apply(tenantId, id, null);
        break;
      case "member.email_changed":
        await this.#followEmail(tenantId, id);
        break;
      case "role.changed":
        roleChanges.redefine(tenantId, await this.#grant(tenantId, id), (close) => close());
        break;
      case "api_key.changed":
      case "api_key.rotated":
        await this.#followKey(tenantId, id);
        break;
      case "api_key.deleted":
        apiKeys.forget(id);
        access.end(({ key }) => key?.id === id, ACCESS_ENDS.keyRevoked);
        break;
      case "visitor.revoked": {
        const [last] = await this.#options.read<{ sequence: number }>(tenantId, LAST_REVOCATION, [subject]);
        endVisits(access, tenantId, id, last?.sequence ?? 0);
        break;
      }
      case "sign_in_provider.created":
      case "sign_in_provider.changed":
      case "sign_in_provider.deleted":
        onProviders(tenantId);
        break;
      case "budget.changed":
        budgets.forget(tenantId);
        break;
    }
  }

  async #followEmail(tenantId: string, userId: string): Promise<void> {
    const { members, read } = this.#options;
    const [row] = await read<MemberRow>(tenantId, READ_MEMBER, [userId]);
    members.applyEmail(tenantId, userId, { email: row?.email ?? "", hasUnverifiedEmail: row?.email_unverified === 1 });
  }

  async #followKey(tenantId: string, id: string): Promise<void> {
    const { access, apiKeys, read } = this.#options;
    apiKeys.forget(id);
    const [current] = await read<{ version: number }>(tenantId, READ_KEY, [id]);
    // Without a key, the entry of its deletion follows.
    if (current !== undefined) access.end(({ key }) => key?.id === id && key.version < current.version, ACCESS_ENDS.changed);
  }

  /** Returns a role with its permissions. One that was deleted meanwhile has none. */
  async #grant(tenantId: string, role: string): Promise<RoleGrant> {
    const [row] = isPredefined(role) ? [] : await this.#options.read<{ permissions: string }>(tenantId, READ_ROLE, [role]);
    return grantOf({ role, role_permissions: row?.permissions ?? null });
  }
}

interface PlatformFollowerOptions extends Pick<ModuleContext, "gate" | "logger"> {
  readonly read: Registries["read"];
  readonly access: Pick<OpenAccess, "endClosedTenants">;
  readonly flags: Pick<FlagsOperations, "follow">;
  readonly lifecycle: Pick<TenantLifecycle, "follow">;
  readonly purges: Pick<Purges, "begin">;
}

/** Applies changes of flags and of the states of tenants that other gateways have made, also if they are killed right after their commit. */
class PlatformFollower {
  readonly #options: PlatformFollowerOptions;
  #flags: StoredFlags;

  private constructor(options: PlatformFollowerOptions, flags: StoredFlags) {
    this.#options = options;
    this.#flags = flags;
  }

  /** Call it before anything runs in a tenant, and while no entry is applied. */
  static async start(options: PlatformFollowerOptions): Promise<PlatformFollower> {
    const { read, gate } = options;
    // They may have changed since the gate was filled.
    for (const { id, state } of await read<{ id: string; state: TenantState }>(PLATFORM_SCOPE, READ_STATES, [])) gate.set(id, state);
    return new PlatformFollower(options, await readFlags(options));
  }

  /** Applies an entry. The gate follows at once, the parts of the gateway in the background. */
  async follow({ entryType: type, subject }: ChangeNotification<"journal.entry_added">, isOwn: boolean): Promise<void> {
    const state = TENANT_STATES[type];
    if (type === "flags.changed") await this.#followFlags(isOwn);
    else if (state !== undefined && !isOwn) this.#followState(subject.slice(subject.indexOf("/") + 1), state);
  }

  async #followFlags(isOwn: boolean): Promise<void> {
    const { flags, logger } = this.#options;
    const before = this.#flags;
    this.#flags = await readFlags(this.#options);
    // The row may already have the next change, which another gateway has made.
    if (isOwn && this.#flags.version <= before.version + 1) return;
    flags.follow(before, this.#flags).catch((error: unknown) => logger.warn({ error }, "announcing flags failed"));
  }

  #followState(tenantId: string, state: TenantState): void {
    const { gate, access, lifecycle, purges } = this.#options;
    gate.set(tenantId, state);
    access.endClosedTenants();
    // Only one gateway gets the claim, and that one stops all.
    if (state === "purging") purges.begin(tenantId);
    // The lifecycle has logged which part has failed.
    else if (state !== "purged") lifecycle.follow({ tenantId, action: state === "active" ? "resume" : "stop" }).catch(() => undefined);
  }
}

async function readFlags({ read }: PlatformFollowerOptions): Promise<StoredFlags> {
  return toStoredFlags((await read<FlagsRow>(PLATFORM_SCOPE, SELECT_FLAGS, []))[0]);
}
