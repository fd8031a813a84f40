import type { JSX } from "preact";
import type { Identity, Member, RoleDefinition } from "#sdk";
import { may } from "../gateway/client.ts";
import { accessText as text } from "../texts/access.ts";
import { roleName } from "../texts/en.ts";
import { memberLabel } from "../ui/use-lists.ts";
import { PermissionList } from "./permission-choice.tsx";

/** Maximum number of members that are listed with their role. The page of members has all. */
const NAMED = 20;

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
export function RoleRow({ role, members, person, onEdit, onDelete }: RoleRowProps): JSX.Element {
  const { name, description, permissions, predefined } = role;
  const isWithin = permissions.every((permission) => person.permissions.includes(permission));
  const isChangeable = !predefined && may("member:write");
  return (
    <div class="setting">
      <details class="access-details">
        <summary>
          <span>{roleName(name)}</span>
          <span class="soft">{text.members(members.length)}</span>
          {description !== "" && (
            <span class="soft facts" dir="auto">
              {description}
            </span>
          )}
        </summary>
        <PermissionList permissions={permissions} />
        {members.length > 0 && (
          <>
            <h3>{text.whoHasIt}</h3>
            <ul class="names">
              {members.slice(0, NAMED).map((member) => (
                <li key={member.userId}>{memberLabel(member)}</li>
              ))}
              {members.length > NAMED && <li class="soft">{text.andMore(members.length - NAMED)}</li>}
            </ul>
          </>
        )}
        {isChangeable && isWithin && (
          <p class="actions">
            <button type="button" class="button small" onClick={onEdit}>
              {text.edit}
            </button>
            {members.length === 0 && (
              <button type="button" class="button small danger" onClick={onDelete}>
                {text.delete}
              </button>
            )}
          </p>
        )}
        {isChangeable && isWithin && members.length > 0 && <p class="soft">{text.roleIsUsed}</p>}
        {isChangeable && !isWithin && <p class="soft">{text.roleIsBeyond}</p>}
      </details>
    </div>
  );
}
