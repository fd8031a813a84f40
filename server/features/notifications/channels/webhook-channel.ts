import type { WebhookNotification } from "../../../../generated/gateway/types.ts";
import { withoutMentions } from "../../../core/markdown/without-mentions.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { HostNotPermittedError } from "../../../core/security/restricted-fetch.ts";
import { shortened } from "../../../core/util/text.ts";
import type { NotificationSettingsStore } from "../settings-store.ts";
import { type Channel, consolePath, type Message, notificationReason, type Recipient } from "./message.ts";

/** Maximum length of `text` in a `WebhookNotification`. */
const TEXT_LENGTH = 20_000;
/** Flag of a message in Discord: its links get no previews. */
const SUPPRESS_EMBEDS = 4;
const FENCE = "```";
const SHORTENED = "\n(shortened)";

const CHATS: Readonly<Record<string, Chat>> = {
  slack: {
    address: /^hooks\.slack(-gov)?\.com\//,
    length: TEXT_LENGTH,
    escaped: (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;"),
  },
  discord: {
    // With `/slack` at its end, the address takes `text`.
    address: /\/api(\/v\d+)?\/webhooks\/\d+\/[^/]+(\/slack)?\/?$/,
    length: 2000,
    body: (notification) => ({ ...notification, content: notification.text, allowed_mentions: { parse: [] }, flags: SUPPRESS_EMBEDS }),
  },
  googleChat: {
    address: /\/v1\/spaces\/[^/]+\/messages$/,
    length: 4000,
    // It rejects fields that it does not know.
    body: ({ text }) => ({ text }),
  },
  teams: {
    address: /\/workflows\/[^/]+\/triggers\/manual\/paths\/invoke\/?$/,
    // A message has at most 28 KB.
    length: 8000,
    body: (notification) => ({ ...notification, type: "message", attachments: [teamsCard(notification.text)] }),
  },
  rocketChat: { address: /\/hooks\/\w{17,24}\/\w{48}$/, length: 5000 },
};

export interface WebhookChannelOptions extends Pick<ModuleContext, "logger"> {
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
    const { settings, fetch, publicUrl, logger } = this.#options;
    const { webhookUrl } = (await settings.read(to.tenantId, to.userId)).settings;
    if (webhookUrl === undefined) return 0;
    const response = await fetch(webhookUrl, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(webhookBodyOf(webhookUrl, message, publicUrl)),
    }).catch((error: unknown) => {
      logger.warn({ tenantId: to.tenantId, error }, "a notification by webhook failed");
      const reason = error instanceof HostNotPermittedError ? error.message : "The URL does not respond.";
      throw new GatewayError("INTEGRATION_UNAVAILABLE", reason);
    });
    if (!response.ok) throw new GatewayError("INTEGRATION_UNAVAILABLE", `The URL responds with status ${response.status}.`);
    return 1;
  }
}

/** A chat that needs more than a `WebhookNotification`. Most are known by their path, so that they are also found behind a proxy. */
interface Chat {
  /** Matches host and path of its incoming webhooks. */
  readonly address: RegExp;
  /** Maximum length of a message in UTF-16 code units. */
  readonly length: number;
  /** Escapes a text for its markup. */
  readonly escaped?: (text: string) => string;
  readonly body?: (notification: WebhookNotification) => object;
}

/**
 * Returns the body of a notification as the receiver behind a URL needs it. What a chat shows mentions nobody. Pure.
 *
 * @param publicUrl address of the gateway; null if it is unknown
 */
export function webhookBodyOf(webhookUrl: string, { entry }: Message, publicUrl: string | null): object {
  const { hostname, pathname } = new URL(webhookUrl);
  const chat = Object.values(CHATS).find(({ address }) => address.test(hostname + pathname));
  const { itemId, kind, title, text: message, subject, createdAt } = entry;
  const url = publicUrl === null ? undefined : `${publicUrl.replace(/\/+$/, "")}/${consolePath(subject)}`;
  const link = url === undefined ? "" : `\n${url}`;
  const whole = withoutMentions(`${notificationReason(kind)}: ${title}\n${message}`);
  const text = fitted(chat?.escaped?.(whole) ?? whole, (chat?.length ?? TEXT_LENGTH) - link.length) + link;
  const notification = { text, itemId, kind, title, message, subject, createdAt, ...(url === undefined ? {} : { url }) };
  return chat?.body?.(notification) ?? notification;
}

/** Shortens a text that is too long, and says so. Ends a block of code that the cut leaves open. */
function fitted(text: string, length: number): string {
  if (text.length <= length) return text;
  const start = shortened(text, Math.max(1, length - SHORTENED.length - FENCE.length - 1));
  const isInCode = start.split(FENCE).length % 2 === 0;
  return `${start}${isInCode ? `\n${FENCE}` : ""}${SHORTENED}`;
}

/** Workflows of Teams post cards only. */
function teamsCard(text: string): object {
  return {
    contentType: "application/vnd.microsoft.card.adaptive",
    content: { type: "AdaptiveCard", version: "1.2", body: [{ type: "TextBlock", text, wrap: true }] },
  };
}
