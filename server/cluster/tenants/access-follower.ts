import type { BudgetStore } from "../../billing/budget-store.ts";
import { isPredefined, type RoleGrant } from "../../core/request/role-grant.ts";
import type { ChangeNotification } from "../../core/storage/change-notifications.ts";
import { ACCESS_ENDS, type OpenAccess } from "../../identity/people/access/open-access.ts";
import type { ApiKeyDirectory } from "../../identity/people/api-keys/api-key-directory.ts";
import { READ_KEY } from "../../identity/people/api-keys/api-key-store.ts";
import { grantOf, type MemberDirectory } from "../../identity/people/members/member-directory.ts";
import { type MemberRow, READ_MEMBER } from "../../identity/people/members/member-store.ts";
import type { RoleChanges } from "../../identity/people/members/role-changes.ts";
import { READ_ROLE } from "../../identity/people/roles/role-store.ts";
import type { Registries } from "../registries/registries.ts";

export interface AccessFollowerOptions {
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
 * Applies changes of members, roles, API keys, sign-in providers and budgets that other gateways have made to what this one has in memory
 * and has open. It learns of them from their entries in the journal, so that a gateway need not outlive its commit.
 */
export class AccessFollower {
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
