import type { Identity, Permission, RoomGrant } from "../../../generated/gateway/types.ts";
import { GatewayError } from "./gateway-error.ts";
import { CredentialAccess, Member, type Membership } from "./membership.ts";
import { NO_ROLE } from "./role-grant.ts";

/** Prefix of the user IDs of visitors. No member has such an ID. */
export const VISITOR = "visitor:";

const PERMISSIONS: readonly Permission[] = ["room:read", "room:write"];

/** Content of a room token, without its issuer. */
export interface Visit {
  readonly visitorId: string;
  /** A grant with a `logPrefix` applies only to the room whose log has an ID with this prefix. */
  readonly rooms: readonly (RoomGrant & { readonly logPrefix?: string })[];
  /** Journal sequence number of the visitor's last revocation when the token was issued; 0 if there was none. */
  readonly generation: number;
}

/** Access by a room token. Its `member` has no role and is not stored. Its permissions never exceed the current ones of its issuer. */
export class VisitorAccess extends CredentialAccess {
  readonly issuer: Membership;
  readonly visit: Visit;

  constructor(issuer: Membership, visit: Visit) {
    super(new Member(VISITOR + visit.visitorId, issuer.tenantId, "", NO_ROLE), {});
    this.issuer = issuer;
    this.visit = visit;
  }

  override get actor(): string {
    return this.userId;
  }

  override get identity(): Identity {
    return { ...this.member.identity, permissions: PERMISSIONS.filter((permission) => this.may(permission)) };
  }

  override may(permission: Permission): boolean {
    return PERMISSIONS.includes(permission) && this.issuer.may("room:manage") && this.issuer.may(permission);
  }
}

/** Whether a user ID is that of a visitor. */
export function isVisitor(userId: string): boolean {
  return userId.startsWith(VISITOR);
}

/** Returns the error for a request that is not open to a visitor. */
export function notForVisitors(): GatewayError {
  return new GatewayError("FORBIDDEN", "The room token does not allow this request.");
}
