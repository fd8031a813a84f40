import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { InvitationWithToken } from "#sdk";
import { OneTimeText } from "../content/one-time-text.tsx";
import { rest } from "../gateway/rest.ts";
import { clockTime } from "../page/format.ts";
import { accessText as text } from "../texts/access.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { SelectField } from "../ui/select-field.tsx";
import type { AddMemberProps } from "./add-member-dialog.tsx";
import { RoleField } from "./role-select.tsx";

/** Validity that is chosen at first, in hours. */
const WEEK = 168;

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
    return (
      <Dialog title={text.invitationLink} onClose={onClose} isForm>
        <p>{(mailed ? text.linkEmailed : text.sendLink)(email, clockTime(Date.parse(expiresAt)))}</p>
        <OneTimeText label={text.invitationLink} content={link} copy={text.copyLink} />
        <div class="dialog-actions">
          <button type="button" class="button" onClick={() => setInvitation(null)}>
            {text.inviteAnother}
          </button>
          <button type="button" class="button" onClick={onClose}>
            {text.done}
          </button>
        </div>
      </Dialog>
    );
  }
  return (
    <Dialog title={text.invite} onClose={onClose} isForm>
      <Form action={text.createLink} onSubmit={invite}>
        <Field
          label={`${text.inviteEmail} (${text.optional})`}
          hint={text.inviteEmailHint}
          name="email"
          type="email"
          required={false}
          autoComplete="off"
        />
        <RoleField roles={roles} />
        <SelectField
          label={text.validFor}
          name="hours"
          value={String(WEEK)}
          choices={text.validTimes.map(([hours, name]) => [String(hours), name])}
        />
      </Form>
    </Dialog>
  );
}
