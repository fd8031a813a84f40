import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { InvitationWithToken } from "#sdk";
import { OneTimeText } from "../content/one-time-text.tsx";
import { rest } from "../gateway/rest.ts";
import { clockTime } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { SelectField } from "../ui/select-field.tsx";
import type { AddMemberProps } from "./add-member-dialog.tsx";
import { RoleField } from "./role-select.tsx";

const INVITATION_LIFETIMES: [hours: number, name: string][] = [
  [24, "1 day"],
  [168, "1 week"],
  [720, "30 days"],
];

/** Validity that is chosen at first, in hours. */
const DEFAULT_INVITATION_HOURS = 168;

/** Invites somebody by a link, which the gateway emails, or the person hands on. */
export function InviteDialog({ roles, onAdded, onClose }: AddMemberProps): JSX.Element {
  const [invitation, setInvitation] = useState<InvitationWithToken | null>(null);
  const invite = async ({ email = "", role = "", hours = "" }: Readonly<Record<string, string>>) => {
    const address = email.trim();
    const { body } = await requested(() =>
      rest.invitations.create({
        body: { role, expiresInHours: Number(hours), ...(address === "" ? {} : { email: address }) },
      }),
    );
    setInvitation(body);
    onAdded();
  };
  if (invitation !== null) {
    const { link, email, expiresAt, mailed } = invitation;
    const request = email === undefined ? "Send this link to the person." : `No email was sent. Send this link to ${email}.`;
    return (
      <Dialog title="Invitation link" onClose={onClose} isForm>
        <p>
          {mailed ? `The link was emailed to ${email}.` : request} It works once, until {clockTime(Date.parse(expiresAt))}.
        </p>
        <OneTimeText label="Invitation link" content={link} copy="Copy link" />
        <div class="dialog-actions">
          <Button onClick={() => setInvitation(null)}>Invite somebody else</Button>
          <Button onClick={onClose}>Done</Button>
        </div>
      </Dialog>
    );
  }
  return (
    <Dialog title="Invite somebody" onClose={onClose} isForm>
      <Form action="Create the link" onSubmit={invite}>
        <Field
          label="Email address (optional)"
          hint="Only the person with this address can then use the invitation. Without one, the address that they enter is unconfirmed."
          name="email"
          type="email"
          required={false}
          autoComplete="off"
        />
        <RoleField roles={roles} />
        <SelectField
          label="Valid for"
          name="hours"
          value={String(DEFAULT_INVITATION_HOURS)}
          choices={INVITATION_LIFETIMES.map(([hours, name]) => [String(hours), name])}
        />
      </Form>
    </Dialog>
  );
}
