import type { JSX } from "preact";
import type { Identity, RoleDefinition } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { useMembers, useRoles } from "../ui/use-lists.ts";
import { ApproversSection } from "./approvers-section.tsx";
import { DeleteRoleDialog, RoleDialog } from "./role-dialogs.tsx";
import { RoleRow } from "./role-row.tsx";

/** What the person does with a role. Without a role, they create one. */
type Task = { readonly name: "edit"; readonly role?: RoleDefinition } | { readonly name: "delete"; readonly role: RoleDefinition };

/** The roles of the tenant, what they allow, and who has them. */
export function RolesPage(): JSX.Element {
  const person = identity.value;
  return (
    <SettingsFrame>
      {person !== null && (may("member:read") ? <Roles person={person} /> : <p class="soft">Owners and administrators see this page.</p>)}
    </SettingsFrame>
  );
}

function Roles({ person }: { person: Identity }): JSX.Element {
  const roles = useRoles();
  const members = useMembers();
  const { task, show, close, done } = useDialog<Task>(roles.reload);
  return (
    <>
      <ListSection
        title="Roles"
        description="A role decides what its members may do. Changes apply at once, also to people who are connected."
        list={roles}
        action={
          may("member:write") && (
            <Button variant="primary" onClick={() => show({ name: "edit" })}>
              Create a role
            </Button>
          )
        }
      >
        {(role) => (
          <RoleRow
            key={role.name}
            role={role}
            members={(members.value ?? []).filter((member) => (member.customRole ?? member.role) === role.name)}
            person={person}
            onEdit={() => show({ name: "edit", role })}
            onDelete={() => show({ name: "delete", role })}
          />
        )}
      </ListSection>
      {may("config:read") && roles.value !== null && (
        <ApproversSection roles={roles.value.filter(({ permissions }) => permissions.includes("session:write")).map(({ name }) => name)} />
      )}
      {task?.name === "edit" && <RoleDialog role={task.role} offered={person.permissions} onDone={done} onClose={close} />}
      {task?.name === "delete" && <DeleteRoleDialog role={task.role} onDone={done} onClose={close} />}
    </>
  );
}
