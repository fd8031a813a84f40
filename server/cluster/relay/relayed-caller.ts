import type { Permission } from "../../../generated/gateway/types.ts";
import { CredentialAccess, Member, type Membership, OperatorAccess, type SignIn } from "../../core/request/membership.ts";
import { NO_ROLE } from "../../core/request/role-grant.ts";
import { type Visit, VisitorAccess } from "../../core/request/visitor.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";

/** An authenticated caller as it is sent to another gateway. It contains no token and no secret. */
export interface RelayedCaller {
  readonly tenantId: string;
  readonly userId: string;
  readonly email: string;
  /** A `guest` was authenticated without a role, as for endpoints that require no permission. */
  readonly kind: "member" | "guest" | "operator";
  readonly key: { readonly id: string; readonly version: number; readonly permissions: readonly Permission[] } | null;
  readonly signIn: Partial<SignIn> | null;
  /** Present for a visitor, who is a `guest`: a gateway that does not know this field gives them no permission. */
  readonly roomToken?: { readonly issuer: RelayedCaller; readonly visit: Visit };
}

/** The members of the gateway that receives a caller. */
export type Members = Pick<MemberDirectory, "known" | "current">;

/** Describes a caller for another gateway. Pure. */
export function describeCaller(membership: Membership): RelayedCaller {
  const { tenantId, userId, email, member, key, signIn } = membership;
  const memberKind = member.grant === NO_ROLE ? "guest" : "member";
  return {
    tenantId,
    userId,
    email,
    kind: membership instanceof OperatorAccess ? "operator" : memberKind,
    key: key === null ? null : { id: key.id, version: key.version, permissions: [...key.permissions] },
    signIn,
    ...(membership instanceof VisitorAccess && { roomToken: { issuer: describeCaller(membership.issuer), visit: membership.visit } }),
  };
}

/** Returns the access of a relayed caller. The role is read here, so it stays live, and a member who was removed meanwhile has none. */
export async function restoreCaller(caller: RelayedCaller, members: Members): Promise<Membership> {
  const { tenantId, userId, email, kind, key, signIn, roomToken } = caller;
  if (roomToken !== undefined) return new VisitorAccess(await restoreCaller(roomToken.issuer, members), roomToken.visit);
  const found = kind === "member" ? ((await members.known(tenantId, userId)) ?? (await members.current(tenantId, userId))) : null;
  const member = found ?? new Member(userId, tenantId, email, NO_ROLE);
  if (kind === "operator") return new OperatorAccess(member, { signIn });
  if (key === null && signIn === null) return member;
  return new CredentialAccess(member, { key: key === null ? null : { ...key, permissions: new Set(key.permissions) }, signIn });
}
