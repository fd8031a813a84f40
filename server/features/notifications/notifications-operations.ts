import { randomUUID } from "node:crypto";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { NotificationChannel, NotificationSettings } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { checkPreconditions, retryOnConflict, versioned } from "../../core/request/resource.ts";
import { NOT_PERMITTED } from "../../core/security/restricted-fetch.ts";
import { lastingAccessError } from "../pairing/device-limits.ts";
import { storeActor } from "../settings/config-caller.ts";
import type { EmailChannel } from "./channels/email-channel.ts";
import type { Channel } from "./channels/message.ts";
import type { PushChannel } from "./channels/push-channel.ts";
import type { PushKeys } from "./channels/push-keys.ts";
import { insertItem } from "./inbox/inbox-store.ts";
import { isTimeZone } from "./routing.ts";
import { complete, type NotificationSettingsStore } from "./settings-store.ts";

export interface NotificationsOperationsOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly settings: NotificationSettingsStore;
  readonly channels: { readonly email: EmailChannel; readonly push: PushChannel; readonly webhook: Channel };
  readonly pushKeys: Pick<PushKeys, "get">;
  /** Whether the host of a URL may be contacted, as far as that is known without a look-up. */
  readonly isPermitted: (url: URL) => boolean;
}

/** Reason why a person cannot be reached by a channel. */
const UNREACHABLE: Readonly<Record<Exclude<NotificationChannel, "inbox">, string>> = {
  email: "The gateway cannot email you: it has no mail server or no public address, or your account has no confirmed email address.",
  push: "None of your devices has registered for push messages. Switch them on in the browser first.",
  webhook: "You have set no webhookUrl.",
};

/** `/api/v1/me/notifications` */
export class NotificationsOperations implements rest.NotificationsOperations<Call> {
  readonly #options: NotificationsOperationsOptions;

  constructor(options: NotificationsOperationsOptions) {
    this.#options = options;
  }

  async read(_input: rest.NotificationsReadInput, { membership: { tenantId, userId } }: Call) {
    const { settings, version } = await this.#options.settings.read(tenantId, userId);
    return versioned(version, settings);
  }

  async replace({ body, ...preconditions }: rest.NotificationsReplaceInput, { membership }: Call) {
    const { settings, isPermitted } = this.#options;
    const { tenantId, userId, pairedDeviceId } = membership;
    checkSettings(body, isPermitted);
    return retryOnConflict(async () => {
      const { version, settings: before } = await settings.read(tenantId, userId);
      if (pairedDeviceId !== undefined && body.webhookUrl !== undefined && body.webhookUrl !== before.webhookUrl)
        throw lastingAccessError();
      checkPreconditions(preconditions, version, "notification settings");
      return versioned(await settings.write(tenantId, userId, body, storeActor(membership), version), complete(body));
    });
  }

  async channels(_input: rest.NotificationsChannelsInput, { membership }: Call) {
    const { channels, pushKeys } = this.#options;
    const [email, pushDevices, { publicKey: pushKey }] = await Promise.all([
      channels.email.addressOf(membership),
      channels.push.devicesOf(membership),
      pushKeys.get(),
    ]);
    return { status: 200, body: { email, pushDevices, pushKey } } as const;
  }

  async test({ body: { channel } }: rest.NotificationsTestInput, { membership }: Call) {
    const { channels, storage, now } = this.#options;
    const { tenantId, userId } = membership;
    const key = `test ${randomUUID()}`;
    const item = {
      userId,
      kind: "test",
      title: "Diminuendo",
      text: "This is a test. Notifications reach you here.",
      subject: `members/${userId}`,
      key,
    };
    const { itemId, statements } = insertItem(item, true, now());
    let recipients = 1;
    if (channel === "inbox") {
      await storage.transact({ kind: "registry", tenantId }, statements);
    } else {
      const entry = { ...item, itemId, createdAt: new Date(now()).toISOString() };
      recipients = await channels[channel].send({ tenantId, userId }, { key, entry, answer: null });
      if (recipients === 0) throw new GatewayError("INVALID_STATE", UNREACHABLE[channel]);
    }
    return { status: 200, body: { recipients } } as const;
  }
}

/** Checks what the schema does not express. @throws GatewayError INVALID_MESSAGE */
function checkSettings({ timeZone, webhookUrl }: NotificationSettings, isPermitted: (url: URL) => boolean): void {
  if (timeZone !== undefined && !isTimeZone(timeZone)) throw invalidField("/timeZone", "must be the name of an IANA time zone");
  if (webhookUrl === undefined) return;
  if (!URL.canParse(webhookUrl)) throw invalidField("/webhookUrl", "must be a URL");
  if (!isPermitted(new URL(webhookUrl))) throw invalidField("/webhookUrl", NOT_PERMITTED);
}
