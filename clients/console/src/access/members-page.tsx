import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Identity, Invitation, Member, RoleDefinition } from "#sdk";
import { client, identity, may } from "../gateway/client.ts";
import { nameInSentence } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { hasAccounts } from "../gateway/sign-in/authorization.ts";
import { clockTime, formatDate } from "../page/format.ts";
import { roleName } from "../page/role-name.ts";
import { SIGN_IN } from "../page/root.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { Icon } from "../ui/icon.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { rejectionText } from "../ui/rejection-text.ts";
import { type Rejection, RowProblem } from "../ui/row.tsx";
import { type Listed, memberLabel, useInvitations, useMembers, useRoles } from "../ui/use-lists.ts";
import { AddMemberDialog, InviteDialog, RemoveMemberDialog } from "./member-dialogs.tsx";
import { assignableRoles, changeableMember, invitableRoles } from "./member-rules.ts";

/** Whether people join by invitation. Otherwise everybody is the same person. */
const hasInvitations = SIGN_IN !== null;

/** The members of the tenant, and who is invited. */
export function MembersPage(): JSX.Element {
  const person = identity.value;
  return (
    <SettingsFrame>
      {person !== null && (may("member:read") ? <Members person={person} /> : <p class="soft">Owners and administrators see this page.</p>)}
    </SettingsFrame>
  );
}

function Members({ person }: { person: Identity }): JSX.Element {
  const members = useMembers();
  const roles = useRoles();
  const invitations = useInvitations();
  const [adding, setAdding] = useState<"invite" | "add" | null>(null);
  // Not in the row, which is gone before an erasure has ended.
  const [leaver, setLeaver] = useState<Member | null>(null);
  const known = roles.value ?? [];
  const assignable = assignableRoles(person, known);
  const isManager = may("member:write");
  const AddDialog = adding === "invite" ? InviteDialog : AddMemberDialog;
  return (
    <>
      {hasInvitations && isManager && <Invitations list={invitations} />}
      <ListSection
        title="Members"
        list={{ ...members, value: members.value && sorted(members.value, person) }}
        searchLabel="Find a member"
        matches={({ userId, email = "", role, customRole }, search) => containsWords(`${userId} ${email} ${customRole ?? role}`, search)}
        action={
          isManager && (
            <div class="list-actions">
              {!hasAccounts && (
                <Button disabled={roles.value === null} onClick={() => setAdding("add")}>
                  Add a member
                </Button>
              )}
              {hasInvitations && (
                <Button variant="primary" disabled={roles.value === null} onClick={() => setAdding("invite")}>
                  Invite somebody
                </Button>
              )}
            </div>
          )
        }
        footer={
          <>
            {members.value?.some((member) => member.emailUnverified) && (
              <p class="soft padded">
                An unconfirmed address may belong to somebody else. Invite the address: its owner confirms it by signing in on the link's
                page, or takes it for a new account. Then remove any member whose address ends in @released.invalid.
              </p>
            )}
            {!isManager && <p class="soft padded">Owners and administrators invite members and change their roles.</p>}
          </>
        }
      >
        {(member) => (
          <MemberRow
            key={member.userId}
            member={member}
            members={members.value ?? []}
            person={person}
            roles={known}
            assignable={assignable}
            onChange={members.reload}
            onRemove={() => setLeaver(member)}
          />
        )}
      </ListSection>
      {leaver !== null && (
        <RemoveMemberDialog
          member={leaver}
          members={members.value ?? []}
          roles={known}
          person={person}
          onRemoved={members.reload}
          onClose={() => setLeaver(null)}
        />
      )}
      {adding !== null && (
        <AddDialog
          roles={adding === "invite" ? invitableRoles(person, known) : assignable}
          onAdded={() => {
            members.reload();
            invitations.reload();
          }}
          onClose={() => setAdding(null)}
        />
      )}
    </>
  );
}

/** Returns members by name, the person who looks at them first. */
function sorted(members: readonly Member[], { userId }: Identity): readonly Member[] {
  const rank = (member: Member) => (member.userId === userId ? 0 : 1);
  return members.toSorted((one, other) => rank(one) - rank(other) || memberLabel(one).localeCompare(memberLabel(other)));
}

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

function MemberRow({ member, members, person, roles, assignable, onChange, onRemove }: MemberRowProps): JSX.Element {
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
              ? "This is the only owner. To change this, make somebody else an owner first."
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

interface InvitationsProps {
  readonly list: Listed<Invitation>;
}

/** Invitations that nobody has accepted yet. */
function Invitations({ list }: InvitationsProps): JSX.Element | null {
  const [rejection, setRejection] = useState<Rejection | null>(null);
  const withdraw = async (invitationId: string) => {
    setRejection(null);
    try {
      await rest.invitations.delete({ invitationId });
      list.reload();
    } catch (error) {
      setRejection({ row: invitationId, reason: rejectionText(error) });
    }
  };
  if (list.value?.length === 0) return null;
  return (
    <ListSection title="Open invitations" list={list}>
      {({ id, email, role, createdBy, expiresAt }) => (
        <div key={id} class="setting">
          <div class="cut">
            <span>{email ?? "Anybody with the link"}</span>
            <p class="soft hint">
              {[
                roleName(role),
                `valid until ${clockTime(Date.parse(expiresAt))}`,
                ...(createdBy === undefined ? [] : [`invited by ${nameInSentence(createdBy)}`]),
              ].join(" · ")}
            </p>
          </div>
          <Button
            size="small"
            aria-label={`Withdraw the invitation for ${email ?? "Anybody with the link"}`}
            onClick={() => void withdraw(id)}
          >
            Withdraw
          </Button>
          <RowProblem rejection={rejection} row={id} />
        </div>
      )}
    </ListSection>
  );
}
