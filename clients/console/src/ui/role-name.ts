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
