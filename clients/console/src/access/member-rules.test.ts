import { expect, test } from "vitest";
import type { Member, Permission, Role, RoleDefinition } from "#sdk";
import { assignableRoles, changeableMember, invitableRoles } from "./member-rules.ts";

const member = (role: Role, customRole?: string) => ({ userId: role, role, ...(customRole === undefined ? {} : { customRole }) }) as Member;
const role = (name: string, predefined: boolean, permissions: Permission[]): RoleDefinition => ({
  name,
  description: "",
  predefined,
  permissions,
});
const ROLES = [
  role("owner", true, ["file:read", "billing:write"]),
  role("billing_admin", true, ["billing:write"]),
  role("reader", false, ["file:read"]),
  role("payer", false, ["billing:write"]),
];
const OWNER = { role: "owner", permissions: ["file:read", "billing:write"] } as const satisfies object;
const ADMIN = { role: "admin", permissions: ["file:read"] } as const satisfies object;
const CUSTOM = { ...ADMIN, customRole: "lead" };
type Person = Parameters<typeof assignableRoles>[0];
const names = (roles: readonly RoleDefinition[]) => roles.map(({ name }) => name);

test("only owners change owners, and nobody the last one", () => {
  const [owner, admin] = [member("owner"), member("admin")];
  const state = (one: Member, members: Member[], person: object) => changeableMember(one, members, person as Person, ROLES);
  expect(state(owner, [owner, admin], OWNER)).toBe("last owner");
  expect(state(owner, [owner, admin, member("owner")], OWNER)).toBe("yes");
  expect(state(owner, [owner, admin, member("owner")], ADMIN)).toBe("never");
  expect(state(admin, [owner, admin], ADMIN)).toBe("yes");
});

test("with a custom role on either side, people change only members who may do no more than they", () => {
  const state = (one: Member, person: object) => changeableMember(one, [one], person as Person, ROLES);
  expect(state(member("billing_admin"), ADMIN)).toBe("yes");
  expect(state(member("billing_admin"), CUSTOM)).toBe("never");
  expect(state(member("viewer", "payer"), ADMIN)).toBe("never");
  expect(state(member("viewer", "reader"), ADMIN)).toBe("yes");
});

test("people invite with roles of which they have every permission, and may give members each predefined one but that of owners", () => {
  expect(names(invitableRoles(ADMIN as unknown as Person, ROLES))).toEqual(["reader"]);
  expect(names(assignableRoles(ADMIN as unknown as Person, ROLES))).toEqual(["billing_admin", "reader"]);
  expect(names(assignableRoles(CUSTOM as unknown as Person, ROLES))).toEqual(["reader"]);
  expect(names(invitableRoles(OWNER as unknown as Person, ROLES))).toEqual(names(ROLES));
});
