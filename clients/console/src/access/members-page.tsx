import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Identity, Member } from "#sdk";
import { hasAccounts } from "../gateway/authorization.ts";
import { identity, may } from "../gateway/client.ts";
import { SIGN_IN } from "../page/root.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { ListSection } from "../ui/list-section.tsx";
import { memberLabel, useInvitations, useMembers, useRoles } from "../ui/use-lists.ts";
import { AddMemberDialog } from "./add-member-dialog.tsx";
import { Invitations } from "./invitations.tsx";
import { InviteDialog } from "./invite-dialog.tsx";
import { MemberRow } from "./member-row.tsx";
import { assignableRoles, invitableRoles } from "./member-rules.ts";
import { RemoveMemberDialog } from "./remove-member-dialog.tsx";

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
