import type { Identity, Member, RoleDefinition } from "#sdk";

/** The permissions of a person, and their role if it is a custom role. */
type Person = Pick<Identity, "role" | "customRole" | "permissions">;

/** Returns the roles with which a person may invite others: those of which they have every permission. Only owners make owners. Pure. */
export function invitableRoles(person: Person, roles: readonly RoleDefinition[]): readonly RoleDefinition[] {
  return roles.filter((role) => hasAll(person, role) && (role.name !== "owner" || isOwner(person)));
}

/** Returns the roles that a person may give to members. Among predefined roles, only that of owners is kept to owners. Pure. */
export function assignableRoles(person: Person, roles: readonly RoleDefinition[]): readonly RoleDefinition[] {
  return roles.filter((role) => {
    if (role.name === "owner") return isOwner(person);
    return (role.predefined && person.customRole === undefined) || hasAll(person, role);
  });
}

/** Returns whether a person who manages members may change this one, as the gateway decides it. Pure. */
export function changeableMember(
  member: Member,
  members: readonly Member[],
  person: Person,
  roles: readonly RoleDefinition[],
): "yes" | "never" | "last owner" {
  if (isOwner(member)) {
    if (!isOwner(person)) return "never";
    return members.filter(isOwner).length > 1 ? "yes" : "last owner";
  }
  if (member.customRole === undefined && person.customRole === undefined) return "yes";
  const role = roles.find(({ name }) => name === (member.customRole ?? member.role));
  return role !== undefined && hasAll(person, role) ? "yes" : "never";
}

function hasAll(person: Person, { permissions }: RoleDefinition): boolean {
  const own = new Set(person.permissions);
  return permissions.every((permission) => own.has(permission) || permission.endsWith("_own"));
}

/** Returns whether somebody has the predefined role of owners. */
export function isOwner({ role, customRole }: Pick<Member, "role" | "customRole">): boolean {
  return role === "owner" && customRole === undefined;
}

/** Returns the members who can take over the automations of another. @param leaver null if not yet known */
export function successorsOf(leaver: Member | null, members: readonly Member[], roles: readonly RoleDefinition[]): Member[] {
  const needed = ["automation:write", "session:create", "session:write"] as const;
  const able = roles.filter(({ permissions }) => needed.every((one) => permissions.includes(one))).map(({ name }) => name);
  return members.filter(({ userId, role, customRole = role }) => userId !== leaver?.userId && able.includes(customRole));
}
