import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { HostNotPermittedError } from "../../../core/security/restricted-fetch.ts";
import type { NotificationSettingsStore } from "../settings/settings-store.ts";
import type { Channel, Message, Recipient } from "./message.ts";
import { webhookBodyOf } from "./webhook-body.ts";

export interface WebhookChannelOptions extends Pick<ModuleContext, "log"> {
  readonly settings: Pick<NotificationSettingsStore, "read">;
  /** Contacts no private networks, unless the operator permits them. */
  readonly fetch: typeof fetch;
  /** Address of the gateway; null if it is unknown. */
  readonly publicUrl: string | null;
}

/** Notifies people by a request to their own URL, such as an incoming webhook of a chat. */
export class WebhookChannel implements Channel {
  readonly #options: WebhookChannelOptions;

  constructor(options: WebhookChannelOptions) {
    this.#options = options;
  }

  async send(to: Recipient, message: Message): Promise<number> {
    const { settings, fetch, publicUrl, log } = this.#options;
    const { webhookUrl } = (await settings.read(to.tenantId, to.userId)).settings;
    if (webhookUrl === undefined) return 0;
    const response = await fetch(webhookUrl, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(webhookBodyOf(webhookUrl, message, publicUrl)),
    }).catch((error: unknown) => {
      log.warn({ tenantId: to.tenantId, error }, "a notification by webhook failed");
      const reason = error instanceof HostNotPermittedError ? error.message : "The URL does not respond.";
      throw new GatewayError("INTEGRATION_UNAVAILABLE", reason);
    });
    if (!response.ok) throw new GatewayError("INTEGRATION_UNAVAILABLE", `The URL responds with status ${response.status}.`);
    return 1;
  }
}
