import { LATER_PERMISSION_NEEDS } from "../../../generated/gateway/access-tables.ts";
import { PERMISSIONS_OF, ROLES } from "../../../generated/gateway/permissions.ts";
import type { Permission, Role } from "../../../generated/gateway/types.ts";

const LATER: Partial<Record<Permission, readonly Permission[]>> = LATER_PERMISSION_NEEDS;

/** A role with its permissions. */
export interface RoleGrant {
  /** Name of a predefined role, or of a custom role. */
  readonly name: string;
  /** The role itself if it is predefined. Otherwise the most privileged predefined one that grants nothing beyond it, else `viewer`. */
  readonly predefined: Role;
  readonly permissions: ReadonlySet<Permission>;
}

/** Whether a role is predefined. */
export function isPredefined(name: string): name is Role {
  return Object.hasOwn(PERMISSIONS_OF, name);
}

/** Returns a predefined role with its permissions. */
export function predefinedGrant(role: Role): RoleGrant {
  return { name: role, predefined: role, permissions: new Set(PERMISSIONS_OF[role]) };
}

/**
 * Returns the permissions that somebody needs to assign a role. `LaterPermission` in the spec has the exceptions.
 *
 * @param member who assigns the role, or owns the key that does
 */
export function neededToGrant(permissions: Iterable<Permission>, member?: { may(permission: Permission): boolean }): Permission[] {
  return [...permissions].filter((permission) => !LATER[permission]?.every((needed) => member?.may(needed)));
}

/** Returns a custom role with its permissions. */
export function customGrant(name: string, permissions: readonly Permission[]): RoleGrant {
  const granted = new Set(permissions);
  const isCovered = (permission: Permission) => granted.has(permission) || permission in LATER;
  // Only members with the role `owner` count as owners.
  const covered = ROLES.find((role) => role !== "owner" && PERMISSIONS_OF[role].every(isCovered));
  return { name, predefined: covered ?? "viewer", permissions: granted };
}

/** Grant of a person who is not a member, or not any more. */
export const NO_ROLE: RoleGrant = customGrant("none", []);

/** Returns the fields by which clients learn a role. Clients that know predefined roles only can ignore `customRole`. */
export function roleFields({ name, predefined }: RoleGrant): { role: Role; customRole?: string } {
  return name === predefined ? { role: predefined } : { role: predefined, customRole: name };
}
