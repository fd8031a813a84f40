import type { Permission } from "#sdk";
import { PERMISSION_DESCRIPTIONS } from "../../../../generated/gateway/permissions.ts";

/** Part of a permission before the colon: the kind of thing that it is about. */
type Subject = Permission extends `${infer Kind}:${string}` ? Kind : never;

const SUBJECT_TITLES: Record<Subject, string> = {
  session: "Sessions",
  member: "Members",
  billing: "Billing",
  tenant: "Tenant",
  project: "Projects",
  automation: "Automations",
  skill: "Skills",
  file: "Files",
  room: "Rooms",
  credential: "Credentials",
  integration: "Integrations",
  config: "Configuration",
  audit: "Audit",
};

/** Permissions about one kind of thing. */
export interface PermissionGroup {
  readonly title: string;
  readonly permissions: readonly { readonly name: Permission; readonly description: string }[];
}

/** Returns those of the permissions that this version knows, by what they are about. Pure. */
export function permissionGroups(permissions: readonly Permission[]): readonly PermissionGroup[] {
  const wanted = new Set(permissions);
  const known = (Object.keys(PERMISSION_DESCRIPTIONS) as Permission[]).filter((name) => wanted.has(name));
  return Object.entries(SUBJECT_TITLES).flatMap(([subject, title]) => {
    const own = known.filter((name) => name.startsWith(`${subject}:`));
    return own.length === 0
      ? []
      : [{ title, permissions: own.map((name) => ({ name, description: PERMISSION_DESCRIPTIONS[name].replace(/\.$/, "") })) }];
  });
}
