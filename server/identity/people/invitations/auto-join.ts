import type { ModuleContext } from "../../../core/modules/module.ts";
import type { MembershipIndex } from "../../../core/platform/membership-index.ts";
import { byUser, journalEntry } from "../../../core/storage/journal-entry.ts";
import type { Queue } from "../../../core/util/queues.ts";
import { grantOf, type MemberDirectory, MISSING_ROLE } from "../members/member-directory.ts";
import { hasOwner, insertMember } from "../members/member-store.ts";
import type { RoleChanges } from "../members/role-changes.ts";
import type { RoleStore } from "../roles/role-store.ts";
import type { Invitations, Newcomer } from "./invitations.ts";

export interface AutoJoinOptions extends Pick<ModuleContext, "storage" | "gateways" | "logger" | "now"> {
  readonly invitations: Pick<Invitations, "admit">;
  readonly members: Pick<MemberDirectory, "read">;
  readonly index: Pick<MembershipIndex, "add">;
  readonly roles: Pick<RoleStore, "grant">;
  /** Runs changes of the members and roles of a tenant one after the other. */
  readonly changes: Queue;
  readonly roleChanges: Pick<RoleChanges, "apply">;
}

/** Topic of the notification that somebody has joined. The entry in the journal does not show whether the tenant is notified of it. */
const JOINED = "member.joined";

/** Makes people members who may join a tenant without an invitation. */
export class AutoJoin {
  readonly #options: AutoJoinOptions;

  constructor(options: AutoJoinOptions) {
    this.#options = options;
    options.gateways.subscribe(JOINED, ([tenantId, userId, role, permissions]: [string, string, string, string]) =>
      options.roleChanges.apply(tenantId, userId, grantOf({ role, role_permissions: permissions })),
    );
  }

  /**
   * Makes a person a member of a tenant that is open, unless they are or were one. A tenant without owner admits nobody.
   *
   * @param role role of people who are not invited; null if they need an invitation
   */
  async join(tenantId: string, role: string | null, person: Newcomer): Promise<void> {
    const { members, invitations, changes } = this.#options;
    if ((await members.read(tenantId, person.userId)) !== undefined) return;
    if ((await invitations.admit(tenantId, person)) || role === null) return;
    await changes.run(tenantId, () => this.#add(tenantId, role, person));
  }

  async #add(tenantId: string, role: string, { userId, email, isVerified }: Newcomer): Promise<void> {
    const { storage, gateways, index, roles, now, roleChanges, logger } = this.#options;
    const grant = await roles.grant(tenantId, role);
    if (grant === null) logger.warn({ tenantId, role }, MISSING_ROLE);
    if (grant === null || !(await hasOwner(storage, tenantId))) return;
    const join = insertMember({ userId, email, hasUnverifiedEmail: !isVerified, role }, now());
    const change = { data: { role }, before: null, after: { role } };
    const entry = journalEntry(byUser(userId), { type: "member.joined", subject: `members/${userId}`, ...change });
    await index.add(tenantId, userId);
    const [joined] = await storage.transact({ kind: "registry", tenantId }, [join, entry]);
    if (joined !== 1) return;
    roleChanges.apply(tenantId, userId, grant);
    // Within the queue, so that it comes before later changes of the member.
    await gateways.publish(JOINED, [tenantId, userId, role, JSON.stringify([...grant.permissions])]);
  }
}
