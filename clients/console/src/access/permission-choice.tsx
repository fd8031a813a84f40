import type { JSX } from "preact";
import type { Permission } from "#sdk";
import { PERMISSION_DESCRIPTIONS } from "../../../../generated/gateway/permissions.ts";
import { Button } from "../ui/button.tsx";
import { Checkbox } from "../ui/form.tsx";

const SUBJECT_TITLES: Record<Subject, string> = {
  session: "Sessions",
  host: "Hosts of sandboxes",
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

interface PermissionChoiceProps {
  /** Permissions that can be chosen. */
  readonly offered: readonly Permission[];
  readonly chosen: readonly Permission[];
}

/** Part of a form in which permissions are chosen. Their fields have the name `permission`. */
export function PermissionChoice({ offered, chosen }: PermissionChoiceProps): JSX.Element {
  return (
    <div class="permissions">
      {permissionGroups(offered).map((group) => (
        <Group key={group.title} group={group} chosen={new Set(chosen)} />
      ))}
    </div>
  );
}

/** Returns the permissions that were chosen in a form. */
export function chosenPermissions(data: FormData): Permission[] {
  return data.getAll("permission") as Permission[];
}

function Group({ group: { title, permissions }, chosen }: { group: PermissionGroup; chosen: ReadonlySet<string> }): JSX.Element {
  /** Chooses all permissions of the group, or none if all are chosen. */
  const toggle = ({ currentTarget }: { currentTarget: HTMLElement }) => {
    const fields = [...(currentTarget.closest("fieldset")?.querySelectorAll("input") ?? [])];
    const isChosen = !fields.every(({ checked }) => checked);
    for (const field of fields) field.checked = isChosen;
  };
  return (
    <fieldset>
      <legend>{title}</legend>
      {permissions.length > 1 && (
        <Button variant="quiet" aria-label={`${title}: all or none`} onClick={toggle}>
          All
        </Button>
      )}
      {permissions.map(({ name, description }) => (
        <Checkbox key={name} name="permission" value={name} defaultChecked={chosen.has(name)}>
          <span title={name}>{description}</span>
        </Checkbox>
      ))}
    </fieldset>
  );
}

/** Permissions in words, for reading. */
export function PermissionList({ permissions }: { permissions: readonly Permission[] }): JSX.Element {
  return (
    <dl class="permission-list">
      {permissionGroups(permissions).map((group) => (
        <div key={group.title}>
          <dt>{group.title}</dt>
          {group.permissions.map(({ name, description }) => (
            <dd key={name} title={name}>
              {description}
            </dd>
          ))}
        </div>
      ))}
    </dl>
  );
}

/** Part of a permission before the colon: the kind of thing that it is about. */
type Subject = Permission extends `${infer Kind}:${string}` ? Kind : never;

/** Permissions about one kind of thing. */
interface PermissionGroup {
  readonly title: string;
  readonly permissions: readonly { readonly name: Permission; readonly description: string }[];
}

/** Returns those of the permissions that this version knows, by what they are about. Pure. */
function permissionGroups(permissions: readonly Permission[]): readonly PermissionGroup[] {
  const wanted = new Set(permissions);
  const known = (Object.keys(PERMISSION_DESCRIPTIONS) as Permission[]).filter((name) => wanted.has(name));
  return Object.entries(SUBJECT_TITLES).flatMap(([subject, title]) => {
    const own = known.filter((name) => name.startsWith(`${subject}:`));
    return own.length === 0
      ? []
      : [{ title, permissions: own.map((name) => ({ name, description: PERMISSION_DESCRIPTIONS[name].replace(/\.$/, "") })) }];
  });
}
