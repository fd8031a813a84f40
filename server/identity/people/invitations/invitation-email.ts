import { withTimeout } from "../../../../packages/async/timeout.ts";
import type { Config } from "../../../core/config/environment.ts";
import { inOneLine } from "../../../core/util/text.ts";
import type { Email } from "../../provider/email.ts";

export interface EmailedInvitation {
  /** Address of the invited person. */
  readonly email: string;
  /** Address of the member who invites, else their user ID. */
  readonly inviter: string;
  readonly tenantId: string;
  readonly role: string;
  /** Unix milliseconds. */
  readonly expiresAt: number;
  readonly link: string;
}

/** Emails an invitation. Rejects if the SMTP server does not accept it. */
export type SendInvitation = (invitation: EmailedInvitation) => Promise<void>;

/** Time for which the member who invites waits for the SMTP server, in ms. */
const TIMEOUT_MS = 15_000;
const TIME = { dateStyle: "long", timeStyle: "short", timeZone: "UTC" } as const;

/** Returns the function that emails invitations; null without an SMTP server. */
export function invitationMailer({ email, publicUrl }: Pick<Config, "email" | "publicUrl">): SendInvitation | null {
  if (email === null) return null;
  return async (invitation) => {
    // Otherwise the address in the link comes from the request, and could be that of another site.
    if (publicUrl === null) throw new Error("Emails contain links to the gateway. Set PUBLIC_URL to its address.");
    const { emailSender } = await import("../../provider/email.ts");
    const late = () => new Error(`The mail server did not respond within ${TIMEOUT_MS / 1000} s.`);
    await withTimeout(emailSender(email.smtpUrl, email.from)(invitationEmail(invitation)), TIMEOUT_MS, late);
  };
}

/** Returns the email for an invited person. Pure. */
export function invitationEmail({ email, inviter, tenantId, role, expiresAt, link }: EmailedInvitation): Email {
  const name = inOneLine(inviter);
  return {
    to: email,
    subject: `${name} invites you to Diminuendo`,
    text: `${name} invites you to work with AI agents in Diminuendo, as a member of "${tenantId}" with the role "${role}".

To accept, open this link. It works once, until ${new Date(expiresAt).toLocaleString("en-GB", TIME)} UTC:

${link}

The link is for you alone, so do not pass it on. If you do not expect this invitation, ignore this message: you join only if you open the link and sign in.
`,
  };
}
