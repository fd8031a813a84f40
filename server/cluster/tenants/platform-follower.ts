import type { TenantState } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { ChangeNotification } from "../../core/storage/change-notifications.ts";
import { type FlagsRow, SELECT_FLAGS, type StoredFlags, toStoredFlags } from "../../features/tenants/flag-store.ts";
import type { FlagsOperations } from "../../features/tenants/flags-operations.ts";
import type { Purges } from "../../features/tenants/purges.ts";
import type { TenantLifecycle } from "../../features/tenants/tenant-lifecycle.ts";
import { READ_STATES } from "../../features/tenants/tenant-store.ts";
import type { OpenAccess } from "../../identity/people/access/open-access.ts";
import { PLATFORM_SCOPE } from "../database/tables/scopes.ts";
import type { Registries } from "../registries/registries.ts";

export interface PlatformFollowerOptions extends Pick<ModuleContext, "gate" | "log"> {
  readonly read: Registries["read"];
  readonly access: Pick<OpenAccess, "endClosedTenants">;
  readonly flags: Pick<FlagsOperations, "follow">;
  readonly lifecycle: Pick<TenantLifecycle, "follow">;
  readonly purges: Pick<Purges, "begin">;
}

/** State of a tenant after each type of entry in the operators' journal. */
const TENANT_STATES: Readonly<Record<string, TenantState>> = {
  "tenant.resumed": "active",
  "tenant.suspended": "suspended",
  "tenant.archived": "archived",
  "tenant.purge_started": "purging",
  "tenant.purged": "purged",
};

/** Applies changes of flags and of the states of tenants that other gateways have made, also if they are killed right after their commit. */
export class PlatformFollower {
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
    const { flags, log } = this.#options;
    const before = this.#flags;
    this.#flags = await readFlags(this.#options);
    // The row may already have the next change, which another gateway has made.
    if (isOwn && this.#flags.version <= before.version + 1) return;
    flags.follow(before, this.#flags).catch((error: unknown) => log.warn({ error }, "announcing flags failed"));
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
