import type { JSX } from "preact";
import type { Identity, Member, RoleDefinition } from "#sdk";
import { may } from "../gateway/client.ts";
import { counted } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { roleName } from "../ui/role-name.ts";
import { memberLabel } from "../ui/use-lists.ts";
import { PermissionList } from "./permission-choice.tsx";

/** Maximum number of members that are listed with their role. The page of members has all. */
const MAX_LISTED_MEMBERS = 20;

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
