import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Identity, Member, RoleDefinition } from "#sdk";
import { client, may } from "../gateway/client.ts";
import { formatDate } from "../page/format.ts";
import { type Rejection, RowProblem } from "../settings/row.tsx";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Icon } from "../ui/icon.tsx";
import { rejectionText } from "../ui/requested.ts";
import { roleName } from "../ui/role-name.ts";
import { memberLabel } from "../ui/use-lists.ts";
import { changeableMember } from "./member-rules.ts";

interface MemberRowProps {
  readonly member: Member;
  readonly members: readonly Member[];
  /** The person who looks at the page. */
  readonly person: Identity;
  /** All roles of the tenant. */
  readonly roles: readonly RoleDefinition[];
  /** Roles that the person may give. */
  readonly assignable: readonly RoleDefinition[];
  readonly onChange: () => void;
  readonly onRemove: () => void;
}

export function MemberRow({ member, members, person, roles, assignable, onChange, onRemove }: MemberRowProps): JSX.Element {
  const { userId, createdAt } = member;
  const name = memberLabel(member);
  const role = member.customRole ?? member.role;
  const isSelf = userId === person.userId;
  const state = may("member:write") ? changeableMember(member, members, person, roles) : "never";
  const [rejection, setRejection] = useState<Rejection | null>(null);
  /** The role that waits for a confirmation. */
  const [wanted, setWanted] = useState<string | null>(null);
  const setRole = async (next: string) => {
    const isPredefined = assignable.some((definition) => definition.name === next && definition.predefined);
    const assigned = isPredefined ? { role: next as Member["role"] } : { customRole: next };
    await client.manageMembers({ action: "set_role", userId, ...assigned });
    onChange();
  };
  const choose = ({ currentTarget }: { currentTarget: HTMLSelectElement }) => {
    const { value } = currentTarget;
    setRejection(null);
    // The list shows the new role when the gateway has accepted it.
    currentTarget.value = role;
    // Without their role, people cannot undo this themselves.
    if (isSelf) setWanted(value);
    else setRole(value).catch((error: Error) => setRejection({ row: userId, reason: rejectionText(error) }));
  };
  return (
    <>
      <div class="setting">
        <div class="cut">
          <span dir="auto" title={userId}>
            {name}
          </span>{" "}
          {isSelf && <span class="soft">(you)</span>}
          <p class="soft hint">
            {state === "last owner"
              ? "The only owner. To change this, make somebody else an owner first."
              : `since ${formatDate(createdAt)}`}
          </p>
        </div>
        {state === "yes" ? (
          <select class="input" aria-label={`Role of ${name}`} value={role} onChange={choose}>
            {!assignable.some((definition) => definition.name === role) && <option value={role}>{roleName(role)}</option>}
            {assignable.map((definition) => (
              <option key={definition.name} value={definition.name}>
                {roleName(definition.name)}
              </option>
            ))}
          </select>
        ) : (
          <span class="soft">{roleName(role)}</span>
        )}
        {state === "yes" && may("member:delete") && (
          <Button variant="icon" aria-label={`Remove ${name}`} title="Remove" onClick={onRemove}>
            <Icon name="close" />
          </Button>
        )}
        <RowProblem rejection={rejection} row={userId} />
      </div>
      {wanted !== null && (
        <ConfirmDialog title="Change your own role?" action="Change" onConfirm={() => setRole(wanted)} onClose={() => setWanted(null)}>
          <p>You become {roleName(wanted)}. Only somebody else can undo this.</p>
        </ConfirmDialog>
      )}
    </>
  );
}
