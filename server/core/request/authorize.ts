import { OWN_SESSION_NEEDS } from "../../../generated/gateway/access-tables.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { PERMISSIONS_OF } from "../../../generated/gateway/permissions.ts";
import type { Permission } from "../../../generated/gateway/types.ts";
import type { SessionRef } from "./call.ts";
import { GatewayError } from "./gateway-error.ts";
import { APPLICATION_KEY, type Membership, type Person } from "./membership.ts";
import { NO_ROLE, neededToGrant } from "./role-grant.ts";
import { notForVisitors, VisitorAccess } from "./visitor.ts";

/** Access rule of a message or endpoint, as defined in the spec. */
export interface AccessRule {
  readonly permission: Permission | null;
  /** Permissions that the caller needs in addition. */
  readonly furtherPermissions?: readonly Permission[];
  readonly permissionWhen?: { readonly property: string; readonly byValue: Readonly<Record<string, Permission>> } | null;
  /** Whether the spec states that it requires no permission. */
  readonly isPublic: boolean;
  /** Whether only operators can do it, which their authentication ensures. */
  readonly forOperators?: boolean;
  /** Whether it also accepts a room token. */
  readonly forVisitors?: boolean;
  readonly sessionScoped: boolean;
  /** Whether only people can do it, and only after a recent sign-in. */
  readonly stepUp?: boolean;
}

/** Finds sessions for callers. */
export interface SessionFinder<Session = SessionRef> {
  /** @throws GatewayError SESSION_NOT_FOUND, also for a session of another tenant, and for a private one that the caller cannot see */
  findFor(caller: Person, sessionId: string): Promise<Session>;
}

/** Returns the permission that a request requires; null if none. */
export function requiredPermission(rule: AccessRule, request: Readonly<Record<string, unknown>>): Permission | null {
  const conditional = rule.permissionWhen;
  return conditional?.byValue[String(request[conditional.property])] ?? rule.permission;
}

/**
 * Checks that the caller has the permissions that a request requires. Rejects everybody if the rule has none and is not public, so that
 * a mistake in the spec opens nothing.
 *
 * @throws GatewayError FORBIDDEN
 */
export function checkPermission(rule: AccessRule, request: Readonly<Record<string, unknown>>, membership: Membership): void {
  if (membership instanceof VisitorAccess && rule.forVisitors !== true) throw notForVisitors();
  const permission = requiredPermission(rule, request);
  if (permission !== null) requirePermissionOrOwn(membership, permission);
  else if (!rule.isPublic && rule.forOperators !== true) throw new GatewayError("FORBIDDEN", "No permission allows this request.");
  for (const further of rule.furtherPermissions ?? []) requirePermission(membership, further);
  if (rule.stepUp === true) requireRecentSignIn(membership, Date.now());
}

/**
 * Checks that a person calls whose sign-in is recent, and with a second factor if they have one. Accepts tokens without the time of the
 * sign-in, because not every issuer reports it.
 *
 * @param now Unix milliseconds
 * @throws GatewayError FORBIDDEN for an API key, STEP_UP_REQUIRED
 */
export function requireRecentSignIn({ key, signIn }: Membership, now: number): void {
  if (key !== null) throw new GatewayError("FORBIDDEN", "API keys cannot be used for this. Sign in.");
  const { authenticatedAt, lacksSecondFactor = false } = signIn ?? {};
  if (lacksSecondFactor) throw new GatewayError("STEP_UP_REQUIRED", "Sign in again, with your second factor.");
  if (authenticatedAt === undefined || now - authenticatedAt <= LIMITS.stepUpTime) return;
  throw new GatewayError(
    "STEP_UP_REQUIRED",
    `Sign in again. The last sign-in must not be older than ${LIMITS.stepUpTime / 60_000} minutes.`,
  );
}

/**
 * Checks that a caller has a permission.
 *
 * @param reason sentence before the message that explains why the permission is required
 * @throws GatewayError FORBIDDEN
 */
export function requirePermission(membership: Membership, permission: Permission, reason = ""): void {
  if (membership.may(permission)) return;
  if (membership instanceof VisitorAccess) throw notForVisitors();
  const { key, member } = membership;
  if (member.grant === NO_ROLE) throw new GatewayError("FORBIDDEN", "You are not a member of this tenant.");
  if (key?.id === APPLICATION_KEY && member.may(permission)) {
    throw new GatewayError("FORBIDDEN", `${reason}The scope of your token does not include ${permission}. Sign in again, and allow it.`);
  }
  const lacking = key !== null && member.may(permission) ? "Your API key" : `Your role "${member.grant.name}"`;
  throw new GatewayError("FORBIDDEN", `${reason}${lacking} does not include ${permission}.`);
}

/**
 * Checks that a caller has a permission, or one that takes its place in their own sessions. The handler has to require the permission
 * itself for the sessions of others.
 *
 * @throws GatewayError FORBIDDEN
 */
export function requirePermissionOrOwn(membership: Membership, permission: Permission): void {
  const substitutes: Partial<Record<Permission, readonly Permission[]>> = OWN_SESSION_NEEDS;
  if (!substitutes[permission]?.every((own) => membership.may(own))) requirePermission(membership, permission);
}

/** Whether a caller can make others owners, and change or remove owners: an owner, or an API key with all permissions of one. */
export function mayManageOwners(membership: Membership): boolean {
  return (
    membership.role === "owner" && neededToGrant(PERMISSIONS_OF.owner, membership.member).every((permission) => membership.may(permission))
  );
}

/** Returns a UUID in lower case. Only for input that has not passed a validator of the spec, which does the same. */
export function canonicalId(id: unknown): string {
  return String(id).toLowerCase();
}

/**
 * Checks that the caller may send a request, and finds its session among those that the caller can see.
 *
 * @throws GatewayError FORBIDDEN, SESSION_NOT_FOUND
 */
export async function authorize<Session>(
  rule: AccessRule,
  request: { readonly sessionId?: unknown; readonly [field: string]: unknown },
  membership: Membership,
  sessions: SessionFinder<Session>,
): Promise<Session | null> {
  checkPermission(rule, request, membership);
  return rule.sessionScoped ? sessions.findFor(membership, String(request.sessionId)) : null;
}
