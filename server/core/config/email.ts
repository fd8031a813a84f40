import type { Variables } from "./variables.ts";

/** The mail server by which the gateway sends email. */
export interface EmailConfig {
  readonly smtpUrl: string;
  /** Sender. */
  readonly from: string;
}

/** Reads `SMTP_URL` and `MAIL_FROM`. Returns null if the gateway sends no email. */
export function readEmailConfig(env: Variables, problems: string[]): EmailConfig | null {
  const { SMTP_URL: smtpUrl, PUBLIC_URL: publicUrl = "", MAIL_FROM: from } = env;
  if (!smtpUrl) return null;
  if (!URL.canParse(smtpUrl) || !/^smtps?:$/.test(new URL(smtpUrl).protocol)) {
    problems.push("SMTP_URL: must be the URL of a mail server, like smtps://user:password@mail.example.com.");
  }
  const host = URL.canParse(publicUrl) ? new URL(publicUrl).hostname : "localhost";
  return { smtpUrl, from: from || `Diminuendo <no-reply@${host}>` };
}
