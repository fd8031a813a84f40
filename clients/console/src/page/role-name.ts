import type { AcceptedInvitation } from "#sdk";

const NAMES = new Map([
  ["owner", "Owner"],
  ["admin", "Administrator"],
  ["billing_admin", "Billing administrator"],
  ["member", "Member"],
  ["viewer", "Viewer"],
]);

/** Returns the name of a role as people read it. Custom roles have the name that they were given. */
export function roleName(role: string): string {
  return NAMES.get(role) ?? role;
}

/** Explains why a member has not got the role of an invitation. */
export function keptRoleText({ role, invitedRole = role }: AcceptedInvitation): string {
  return `An invitation does not change your role, which stays ${roleName(role)}. For the role ${roleName(invitedRole)}, ask the person who invited you to change it under Members.`;
}
