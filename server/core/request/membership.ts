import type { Identity, Permission, Role } from "../../../generated/gateway/types.ts";
import { predefinedGrant, type RoleGrant, roleFields } from "./role-grant.ts";

/** Verified claims of a token. */
export interface Claims extends Partial<SignIn> {
  userId: string;
  /** Empty if the token has no email claim. */
  email: string;
  /** Whether the issuer reports that it has not verified the address, which may belong to somebody else. */
  hasUnverifiedEmail?: true;
  tenantId: string;
  /** Unix milliseconds; null if the token does not expire. */
  expiresAt: number | null;
  /** Present in the token of an application, which is valid only at the MCP endpoint, and only with these permissions. */
  scopes?: readonly Permission[];
}

/** The sign-in that a token was issued for, as far as its issuer reports it. */
export interface SignIn {
  /** ID of the session at the issuer. */
  readonly sessionId: string;
  /** Time at which the user proved their identity, in Unix milliseconds. */
  readonly authenticatedAt: number;
  /** Whether the user has a second factor, but has not used it. */
  readonly lacksSecondFactor: boolean;
  /** Whether the user has signed in at the single sign-on provider of a tenant, which vouches for them only in that tenant. */
  readonly isAtCompany: boolean;
}

/** An API key that a caller uses. All of its connections share one object, so that a change applies at once. */
export interface KeyAccess {
  readonly id: string;
  /** Counts the changes of the key. */
  readonly version: number;
  /** Permissions that the key was given. Its owner may have lost some of them. */
  readonly permissions: ReadonlySet<Permission>;
}

/** ID in the `KeyAccess` of every application. No API key has it. */
export const APPLICATION_KEY = "application";

/** Access of a caller to a tenant. Its permissions are live: a change applies to the next call, also on open connections. */
export interface Membership {
  readonly userId: string;
  readonly tenantId: string;
  readonly email: string;
  /** Whether nobody has confirmed the address, which may belong to somebody else. */
  readonly hasUnverifiedEmail: boolean;
  /** Predefined role; for a custom role, the closest one. */
  readonly role: Role;
  /** The member who calls, or who owns the API key. Compare members, not memberships, to decide whether two callers are the same user. */
  readonly member: Member;
  /** Null if the member calls with their own token. An application is limited like a key, so it has this and `signIn`. */
  readonly key: KeyAccess | null;
  /** Null for an API key, and for a token without information about it. */
  readonly signIn: Partial<SignIn> | null;
  /** Caller as it is recorded with a change: `user:` or `key:` and the ID. */
  readonly actor: string;
  /** The representation sent to clients. */
  readonly identity: Identity;
  /** Set if the caller uses a paired device. */
  readonly pairedDeviceId?: string;
  may(permission: Permission): boolean;
}

/** A user in a tenant. */
export type Person = Pick<Membership, "tenantId" | "userId">;

/** A member of a tenant. All connections of the user share one object, so that a new role applies at once. */
export class Member implements Membership {
  readonly userId: string;
  readonly tenantId: string;
  readonly key = null;
  readonly signIn = null;
  email: string;
  hasUnverifiedEmail = false;
  /** Role with its permissions. */
  grant: RoleGrant;

  constructor(userId: string, tenantId: string, email: string, role: Role | RoleGrant) {
    this.userId = userId;
    this.tenantId = tenantId;
    this.email = email;
    this.grant = typeof role === "string" ? predefinedGrant(role) : role;
  }

  get member(): Member {
    return this;
  }

  get role(): Role {
    return this.grant.predefined;
  }

  set role(role: Role) {
    this.grant = predefinedGrant(role);
  }

  get actor(): string {
    return `user:${this.userId}`;
  }

  get identity(): Identity {
    const { userId, email, tenantId, grant } = this;
    return { userId, email, tenantId, ...roleFields(grant), permissions: [...grant.permissions] };
  }

  may(permission: Permission): boolean {
    return this.grant.permissions.has(permission);
  }
}

/** Access of a member by a certain credential: an API key, or a token of a known sign-in. */
export class CredentialAccess implements Membership {
  readonly member: Member;
  readonly key: KeyAccess | null;
  readonly signIn: Partial<SignIn> | null;

  constructor(member: Member, { key = null, signIn = null }: { key?: KeyAccess | null; signIn?: Partial<SignIn> | null }) {
    this.member = member;
    this.key = key;
    this.signIn = signIn;
  }

  get userId(): string {
    return this.member.userId;
  }

  get tenantId(): string {
    return this.member.tenantId;
  }

  get email(): string {
    return this.member.email;
  }

  get hasUnverifiedEmail(): boolean {
    return this.member.hasUnverifiedEmail;
  }

  get role(): Role {
    return this.member.role;
  }

  get actor(): string {
    return this.key === null || this.key.id === APPLICATION_KEY ? this.member.actor : `key:${this.key.id}`;
  }

  get identity(): Identity {
    const { identity } = this.member;
    return { ...identity, permissions: identity.permissions.filter((permission) => this.may(permission)) };
  }

  may(permission: Permission): boolean {
    return this.member.may(permission) && (this.key === null || this.key.permissions.has(permission));
  }
}

/** Access of an operator to the endpoints for operators. It does not depend on the tenant in the token. */
export class OperatorAccess extends CredentialAccess {
  override get actor(): string {
    return `operator:${this.userId}`;
  }
}

/** Returns the same live access, as that of a paired device. Without a device, returns the membership itself. */
export function onDevice(membership: Membership, pairedDeviceId: string | undefined): Membership {
  if (pairedDeviceId === undefined) return membership;
  return Object.create(membership, { member: { value: membership.member }, pairedDeviceId: { value: pairedDeviceId } });
}

/** Whether two callers are the same member with the same API key, or both without one. */
export function isSameCaller(one: Membership | null, other: Membership | null): boolean {
  return one?.member === other?.member && one?.key?.id === other?.key?.id;
}
