import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { MemberDirectory } from "../../../identity/people/members/member-directory.ts";
import { verifiedEmailOf } from "../../../identity/people/members/member-store.ts";
import type { SendEmail } from "../../../identity/provider/email.ts";
import { emailOf } from "./email.ts";
import type { Channel, Message, Recipient } from "./message.ts";

export interface EmailChannelOptions extends Pick<ModuleContext, "config" | "logger"> {
  readonly members: Pick<MemberDirectory, "read">;
}

/** Notifies people by email. */
export class EmailChannel implements Channel {
  readonly #options: EmailChannelOptions;
  #sendEmail: SendEmail | null = null;

  constructor(options: EmailChannelOptions) {
    this.#options = options;
  }

  /** Returns the address of a member; null if the gateway cannot email them. */
  async addressOf({ tenantId, userId }: Recipient): Promise<string | null> {
    const { config, members } = this.#options;
    // The links in an email need the address of the gateway.
    if (config.email === null || config.publicUrl === null) return null;
    // An email has the contents of a session, and links that answer in the member's name.
    return verifiedEmailOf(await members.read(tenantId, userId)) || null;
  }

  async send(to: Recipient, message: Message): Promise<number> {
    const { config, logger } = this.#options;
    const { email: smtp, publicUrl } = config;
    const address = await this.addressOf(to);
    if (smtp === null || publicUrl === null || address === null) return 0;
    if (this.#sendEmail === null) {
      const { emailSender } = await import("../../../identity/provider/email.ts");
      this.#sendEmail = emailSender(smtp.smtpUrl, smtp.from);
    }
    const email = await emailOf(to.tenantId, address, message, publicUrl);
    try {
      await this.#sendEmail(email);
    } catch (error) {
      logger.warn({ tenantId: to.tenantId, error }, "sending a notification email failed");
      throw new GatewayError("INTEGRATION_UNAVAILABLE", "The mail server has not accepted the email. The gateway's log has the reason.");
    }
    return 1;
  }
}
