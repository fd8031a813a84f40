import type { MembershipIndex } from "../../core/platform/membership-index.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import type { MemberDirectory } from "../people/members/member-directory.ts";
import type { TenantOfPerson } from "../provider/protocol.ts";

export interface MembershipsOptions {
  readonly members: Pick<MemberDirectory, "read">;
  readonly index: Pick<MembershipIndex, "tenantsOf">;
  readonly sessions: Pick<SessionDirectory, "openTenant" | "isStored" | "isActive">;
}

/** Finds the tenants of people who have signed in, but not chosen a tenant yet. */
export class Memberships {
  readonly #options: MembershipsOptions;

  constructor(options: MembershipsOptions) {
    this.#options = options;
  }

  /**
   * Returns the role of a person in a tenant; null if they are not a member, or there is no such tenant. Members of a suspended or archived
   * tenant keep their role, so that they get a token, and with it the reason why they cannot use the tenant.
   */
  async roleIn(tenantId: string, userId: string): Promise<string | null> {
    // Opening a tenant creates it.
    return (await this.#options.sessions.isStored(tenantId)) ? this.#read(tenantId, userId) : null;
  }

  /** Returns all tenants of a person by name. */
  async of(userId: string): Promise<TenantOfPerson[]> {
    const tenants = await this.#options.index.tenantsOf(userId);
    const found = await Promise.all(tenants.map(async (tenantId) => ({ tenantId, role: await this.roleIn(tenantId, userId) })));
    return found.flatMap(({ tenantId, role }) => (role === null ? [] : [{ tenantId, role }]));
  }

  async #read(tenantId: string, userId: string): Promise<string | null> {
    const { members, sessions } = this.#options;
    if (sessions.isActive(tenantId)) await sessions.openTenant(tenantId);
    const row = await members.read(tenantId, userId);
    return row === undefined || row.removed === 1 ? null : row.role;
  }
}
