import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Invitation } from "#sdk";
import { nameInSentence } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { clockTime } from "../page/format.ts";
import { type Rejection, RowProblem } from "../settings/row.tsx";
import { Button } from "../ui/button.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { rejectionText } from "../ui/requested.ts";
import { roleName } from "../ui/role-name.ts";
import type { Listed } from "../ui/use-lists.ts";

interface InvitationsProps {
  readonly list: Listed<Invitation>;
}

/** Invitations that nobody has accepted yet. */
export function Invitations({ list }: InvitationsProps): JSX.Element | null {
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
