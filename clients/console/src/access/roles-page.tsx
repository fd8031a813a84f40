import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Identity, Member, RoleDefinition } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { updateSettings } from "../gateway/tenant-settings.ts";
import { counted } from "../page/format.ts";
import { attempt } from "../page/problems.ts";
import { roleName } from "../page/role-name.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { Section } from "../ui/row.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { memberLabel, useMembers, useRoles } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { PermissionList } from "./permission-choice.tsx";
import { DeleteRoleDialog, RoleDialog } from "./role-dialogs.tsx";

/** Maximum number of members that are listed with their role. The page of members has all. */
const MAX_LISTED_MEMBERS = 20;

const APPROVER_NAMES: Readonly<Record<string, string>> = {
  session_creator: "The creator of the session",
  turn_starter: "Whoever started the turn",
};

const APPROVERS_SETTING = "sessions.approvers";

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

interface RoleRowProps {
  readonly role: RoleDefinition;
  /** Members who have the role. */
  readonly members: readonly Member[];
  /** The person who looks at the page. */
  readonly person: Identity;
  readonly onEdit: () => void;
  readonly onDelete: () => void;
}

/** A role; opened, it shows its permissions and who has it. */
function RoleRow({ role, members, person, onEdit, onDelete }: RoleRowProps): JSX.Element {
  const { name, description, permissions, predefined } = role;
  const isWithin = permissions.every((permission) => person.permissions.includes(permission));
  const isChangeable = !predefined && may("member:write");
  return (
    <div class="setting">
      <details class="access-details">
        <summary>
          <span>{roleName(name)}</span>
          <span class="soft">{members.length === 0 ? "nobody" : counted(members.length, "member")}</span>
          {description !== "" && (
            <span class="soft facts" dir="auto">
              {description}
            </span>
          )}
        </summary>
        <PermissionList permissions={permissions} />
        {members.length > 0 && (
          <>
            <h3>Who has it</h3>
            <ul class="names">
              {members.slice(0, MAX_LISTED_MEMBERS).map((member) => (
                <li key={member.userId}>{memberLabel(member)}</li>
              ))}
              {members.length > MAX_LISTED_MEMBERS && <li class="soft">and {counted(members.length - MAX_LISTED_MEMBERS, "other")}</li>}
            </ul>
          </>
        )}
        {isChangeable && isWithin && (
          <p class="actions">
            <Button size="small" onClick={onEdit}>
              Edit
            </Button>
            {members.length === 0 && (
              <Button variant="danger" size="small" onClick={onDelete}>
                Delete
              </Button>
            )}
          </p>
        )}
        {isChangeable && isWithin && members.length > 0 && (
          <p class="soft">It can be deleted when nobody has it. Give its members another role first.</p>
        )}
        {isChangeable && !isWithin && <p class="soft">It has permissions that you lack, so you cannot change it.</p>}
      </details>
    </div>
  );
}

/** The tenant's choice of who approves the requests of agents. @param roles names of the roles that can run turns */
function ApproversSection({ roles }: { roles: readonly string[] }): JSX.Element {
  const loaded = useLoaded(async () => approversIn((await rest.tenantSettings.read()).body.settings), []);
  const [changed, setChanged] = useState<readonly string[] | null>(null);
  const chosen = changed ?? loaded.value;
  const toggle = async (before: readonly string[], entry: string) => {
    const toggled = (list: readonly string[]) => [...list.filter((other) => other !== entry), ...(before.includes(entry) ? [] : [entry])];
    setChanged(toggled(before));
    try {
      await updateSettings((current) => {
        const list = toggled(approversIn(current));
        return { [APPROVERS_SETTING]: list.length === 0 ? null : list };
      });
    } catch (error) {
      setChanged(before);
      throw error;
    }
  };
  // The list may name a role that was deleted.
  const entries = new Set(["session_creator", "turn_starter", ...roles.map((name) => `role:${name}`), ...(chosen ?? [])]);
  return (
    <Section
      title="Who approves requests"
      description="Only the members that you choose can approve an agent's requests or change its mode. If you choose nobody, everybody who can run turns can."
    >
      {loaded.problem !== null && <p class="bad padded">{loaded.problem.message}</p>}
      {chosen === null && loaded.problem === null && <Skeleton lines={2} />}
      {chosen !== null &&
        [...entries].map((entry) => (
          <label key={entry} class="setting">
            <span>{approverName(entry)}</span>
            <input
              type="checkbox"
              checked={chosen.includes(entry)}
              disabled={!may("config:manage")}
              onChange={() => attempt(toggle(chosen, entry))}
            />
          </label>
        ))}
    </Section>
  );
}

function approversIn(settings: Readonly<Record<string, unknown>>): readonly string[] {
  const value = settings[APPROVERS_SETTING];
  return Array.isArray(value) ? value.map(String) : [];
}

function approverName(entry: string): string {
  return APPROVER_NAMES[entry] ?? `Everybody with the role ${roleName(entry.slice("role:".length))}`;
}
