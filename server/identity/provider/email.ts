import { createTransport } from "nodemailer";

export interface Email {
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  /** The same as HTML. */
  readonly html?: string;
  /** ID by which email programs recognize a repeated delivery. */
  readonly messageId?: string;
}

export type SendEmail = (email: Email) => Promise<void>;

/** Time limits of a delivery, in ms. */
const TIMEOUTS = { connectionTimeout: 10_000, greetingTimeout: 10_000, socketTimeout: 20_000 };

/** Returns a function that sends email by an SMTP server. */
export function emailSender(smtpUrl: string, from: string): SendEmail {
  const transport = createTransport({ url: smtpUrl, ...TIMEOUTS });
  return async ({ to, ...email }) => {
    // As an object, because a string can hold several addresses.
    await transport.sendMail({ from, to: { name: "", address: to }, ...email });
  };
}
