import type { Config } from "../../../core/config/environment.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { MemberDirectory } from "../../../identity/people/members/member-directory.ts";
import type { SendMail } from "../../../identity/provider/email.ts";
import { mailOf } from "./email.ts";
import type { Channel, Message, Recipient, Warn } from "./message.ts";

export interface MailChannelOptions {
  readonly config: Pick<Config, "mail" | "publicUrl">;
  readonly members: Pick<MemberDirectory, "read">;
  readonly warn: Warn;
}

/** Notifies people by mail. */
export class MailChannel implements Channel {
  readonly #options: MailChannelOptions;
  #sendMail: SendMail | null = null;

  constructor(options: MailChannelOptions) {
    this.#options = options;
  }

  /** Returns the address of a member; null if the gateway cannot mail them. */
  async addressOf({ tenantId, userId }: Recipient): Promise<string | null> {
    const { config, members } = this.#options;
    // The links in a mail need the address of the gateway.
    if (config.mail === null || config.publicUrl === null) return null;
    return (await members.read(tenantId, userId))?.email || null;
  }

  async send(to: Recipient, message: Message): Promise<number> {
    const { config, warn } = this.#options;
    const { mail, publicUrl } = config;
    const address = await this.addressOf(to);
    if (mail === null || publicUrl === null || address === null) return 0;
    if (this.#sendMail === null) {
      const { mailBy } = await import("../../../identity/provider/email.ts");
      this.#sendMail = mailBy(mail.smtpUrl, mail.from);
    }
    try {
      await this.#sendMail(mailOf(address, message, publicUrl));
    } catch (error) {
      warn(to.tenantId, "", "a mail with a notification failed", error);
      throw new GatewayError("INTEGRATION_UNAVAILABLE", "The mail server does not accept the mail. The log of the gateway has its answer.");
    }
    return 1;
  }
}
