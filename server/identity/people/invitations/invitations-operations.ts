import type * as rest from "../../../../generated/gateway/operations.ts";
import type { Invitation } from "../../../../generated/gateway/types.ts";
import { joinLink } from "../../../core/platform/join-link.ts";
import { mayManageOwners, requirePermission } from "../../../core/request/authorize.ts";
import type { Call } from "../../../core/request/call.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { listed, pageByKey } from "../../../core/request/paging.ts";
import { neededToGrant } from "../../../core/request/role-grant.ts";
import { HOUR_MS } from "../../../core/util/durations.ts";
import type { RoleStore } from "../roles/role-store.ts";
import type { SendInvitation } from "./invitation-email.ts";
import type { InvitationRow, Invitations } from "./invitations.ts";

export interface InvitationsOperationsOptions {
  readonly invitations: Invitations;
  readonly roles: Pick<RoleStore, "grant">;
  /** Null without an SMTP server. */
  readonly sendEmail: SendInvitation | null;
  /** Whether people have accounts at the gateway, whose tokens do not show whether the address is confirmed. */
  readonly hasAccounts: boolean;
}

/** REST endpoints of invitations. */
export class InvitationsOperations implements rest.InvitationsOperations<Call> {
  readonly #options: InvitationsOperationsOptions;

  constructor(options: InvitationsOperationsOptions) {
    this.#options = options;
  }

  async list(page: rest.InvitationsListInput, { membership }: Call) {
    const rows = await this.#options.invitations.list(membership.tenantId);
    const newestFirst = ({ created_at, id }: InvitationRow) => `${Number.MAX_SAFE_INTEGER - created_at} ${id}`;
    return listed(pageByKey(page, rows, newestFirst), toView);
  }

  async create({ body }: rest.InvitationsCreateInput, call: Call) {
    const { tenantId, userId } = call.membership;
    const { email = null, role, expiresInHours } = body;
    const grant = await this.#options.roles.grant(tenantId, role);
    if (grant === null) throw invalidField("/role", "must be a role of the tenant");
    for (const permission of neededToGrant(grant.permissions, call.membership.member)) requirePermission(call.membership, permission);
    if (role === "owner" && !mayManageOwners(call.membership)) throw new GatewayError("FORBIDDEN", "Only an owner can invite an owner.");
    const invitation = { tenantId, role, email, createdBy: userId, expiresInMs: expiresInHours * HOUR_MS };
    const { row, token } = await this.#options.invitations.create(invitation, call.actor);
    const link = joinLink(call.http.gatewayUrl, token, row.id);
    return { status: 201, body: { ...toView(row), token, link, mailed: await this.#deliver(row, link, call) } } as const;
  }

  /** Emails an invitation that is for an address. Returns whether the SMTP server has accepted it. */
  async #deliver({ email, role, expires_at: expiresAt }: InvitationRow, link: string, call: Call): Promise<boolean> {
    if (email === null || this.#options.sendEmail === null) return false;
    const { tenantId, userId, email: ownEmail, hasUnverifiedEmail } = call.membership;
    try {
      await this.#options.sendEmail({ email, inviter: (!hasUnverifiedEmail && ownEmail) || userId, tenantId, role, expiresAt, link });
      return true;
    } catch (error) {
      call.logger.warn({ error }, "sending an invitation email failed");
      return false;
    }
  }

  async delete({ invitationId }: rest.InvitationsDeleteInput, call: Call) {
    const isDeleted = await this.#options.invitations.delete(call.membership.tenantId, invitationId, call.actor);
    if (!isDeleted) throw new GatewayError("NOT_FOUND", "The invitation does not exist, or was accepted.");
    return { status: 204 } as const;
  }

  async accept({ invitationId, body }: rest.InvitationsAcceptInput, { membership, actor }: Call) {
    const { tenantId, userId, email, key } = membership;
    if (key !== null) throw new GatewayError("FORBIDDEN", "API keys cannot be used for this. Sign in.");
    const expected = { tenantId, id: invitationId };
    const person = { token: body.token, userId, email, isVerified: !this.#options.hasAccounts };
    return { status: 200, body: await this.#options.invitations.accept(person, expected, actor) } as const;
  }
}

function toView({ id, email, role, created_by, created_at, expires_at }: InvitationRow): Invitation {
  return {
    id,
    ...(email === null ? {} : { email }),
    role,
    createdBy: created_by,
    createdAt: new Date(created_at).toISOString(),
    expiresAt: new Date(expires_at).toISOString(),
  };
}
