import { serializeMemberUpdated } from "../../../../generated/gateway/serializers.ts";
import { textFrame } from "../../../../packages/event-log/text-frame.ts";
import type { OperatorAuthority } from "../../../core/platform/operator-authority.ts";
import type { Membership } from "../../../core/request/membership.ts";
import { type RoleGrant, roleFields } from "../../../core/request/role-grant.ts";
import type { Actor } from "../../../core/storage/journal-entry.ts";
import type { Broadcaster } from "../../../sessions/log/broadcaster.ts";
import { ACCESS_ENDS, type OpenAccess } from "../access/open-access.ts";
import type { MemberDirectory } from "./member-directory.ts";

export interface RoleChangesOptions {
  readonly members: Pick<MemberDirectory, "assign" | "regrant">;
  readonly broadcaster: Pick<Broadcaster, "announce" | "announceToEach">;
  readonly access: OpenAccess;
  readonly operators: Pick<OperatorAuthority, "onMemberRemoved">;
}

/** Applies stored roles of members to what they have open, and announces them to the tenant. */
export class RoleChanges {
  readonly #options: RoleChangesOptions;

  constructor(options: RoleChangesOptions) {
    this.#options = options;
  }

  /**
   * @param grant null if the member was removed
   * @param afterReply runs a function that may close the connection of the request
   */
  apply(tenantId: string, userId: string, grant: RoleGrant | null, afterReply: (close: () => void) => void = (close) => close()): void {
    const { members, broadcaster, access } = this.#options;
    const member = members.assign(tenantId, userId, grant);
    const role = grant === null ? { role: null } : roleFields(grant);
    broadcaster.announce(textFrame(serializeMemberUpdated({ userId, ...role })), { tenantId }, null);
    if (member === undefined) return;
    const isOfMember = (held: Membership) => held.member === member;
    afterReply(() => (grant === null ? access.end(isOfMember, ACCESS_ENDS.removed) : access.changed(isOfMember)));
  }

  /**
   * Applies a removal that this gateway has stored, which may also end the authority of an operator.
   *
   * @param afterReply runs a function that may close the connection of the request
   */
  async applyRemoval(tenantId: string, userId: string, actor: Actor, afterReply: (close: () => void) => void): Promise<void> {
    this.apply(tenantId, userId, null, afterReply);
    await this.#options.operators.onMemberRemoved(userId, actor);
  }

  /**
   * Applies new permissions of a role to its members. Notifies only themselves, each once per connection, because a role may have many.
   *
   * @param afterReply runs a function that may close the connection of the request
   */
  redefine(tenantId: string, role: RoleGrant, afterReply: (close: () => void) => void): void {
    const { members, broadcaster, access } = this.#options;
    members.regrant(tenantId, role);
    const hasRole = (held: Membership) => held.tenantId === tenantId && held.member.grant.name === role.name;
    broadcaster.announceToEach(tenantId, (held) =>
      hasRole(held) ? textFrame(serializeMemberUpdated({ userId: held.userId, ...roleFields(role) })) : null,
    );
    afterReply(() => access.changed(hasRole));
  }
}
