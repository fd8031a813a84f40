import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { permittedHost, restrictedFetch } from "../../core/security/restricted-fetch.ts";
import type { People } from "../../identity/people/people-module.ts";
import { LandingStore } from "../../repositories/landings/landing-store.ts";
import { ReviewStore } from "../../repositories/reviews/review-store.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import type { PairedDevices } from "../pairing/paired-devices.ts";
import type { Settings } from "../settings/settings-module.ts";
import { EmailChannel } from "./channels/email-channel.ts";
import { PushChannel } from "./channels/push-channel.ts";
import { PushKeys } from "./channels/push-keys.ts";
import { WebhookChannel } from "./channels/webhook-channel.ts";
import { DeliveryService } from "./delivery.ts";
import { InboxFeed } from "./inbox/inbox-feed.ts";
import { InboxOperations } from "./inbox/inbox-operations.ts";
import { deleteItemsOf, InboxStore, removeHiddenItems } from "./inbox/inbox-store.ts";
import { JournalWatch } from "./journal-watch.ts";
import { NotificationsOperations } from "./notifications-operations.ts";
import { AnswerLinks } from "./requests/answer-links.ts";
import { RequestAnswers } from "./requests/answers.ts";
import { Reminders } from "./requests/reminders.ts";
import { NotificationSettingsStore } from "./settings-store.ts";

/** Time for which notifications are kept, in ms. */
const KEPT_MS = 90 * 24 * 60 * 60 * 1000;

interface Needs {
  readonly sessions: Sessions;
  readonly people: People;
  readonly settings: Settings;
  readonly pairing: { readonly devices: PairedDevices };
}

export function notificationsModule({ storage, platform, config, gateways, encryptionKeys, logger, now }: ModuleContext, needs: Needs) {
  const { broadcaster, directory, background: sessions, accessChanges } = needs.sessions;
  const { members } = needs.people;
  const { configStore } = needs.settings;
  const { publicUrl, webhookNetworks, reminderMs } = config;
  const inbox = new InboxStore(storage);
  accessChanges.beforeRestriction(async ({ sessionId, readers }) => [removeHiddenItems(sessionId, readers)]);
  const settings = new NotificationSettingsStore(configStore);
  const pushKeys = new PushKeys(platform);
  const links = new AnswerLinks(encryptionKeys, now);
  const fetch = restrictedFetch(webhookNetworks);
  const channels = {
    email: new EmailChannel({ config, members, logger }),
    push: new PushChannel({ store: configStore, paired: needs.pairing.devices, keys: pushKeys, fetch, publicUrl, logger }),
    webhook: new WebhookChannel({ settings, fetch, publicUrl, logger }),
  };
  const delivery = new DeliveryService({ inbox, settings, channels, members, links, sessions, now });
  const reminders = new Reminders({ sessions, members, delivery, delayMs: reminderMs });
  const feed = new InboxFeed(inbox, broadcaster);
  const watch = new JournalWatch({
    landings: new LandingStore({ storage, now }),
    reviews: new ReviewStore({ storage, now }),
    storage,
    members,
    broadcaster,
    gateways,
    sessions,
    settings,
    inbox,
    feed,
    delivery,
    reminders,
    reminderMs,
  });
  // The first start of the gateway creates them.
  pushKeys.get().catch((error: unknown) => logger.warn({ error }, "creating the keys for push messages failed"));
  return {
    answers: new RequestAnswers({ links, inbox, directory, members, sessions }),
    operations: {
      notifications: new NotificationsOperations({
        settings,
        channels,
        storage,
        pushKeys,
        isPermitted: permittedHost(webhookNetworks),
        now,
      }),
      inbox: new InboxOperations(inbox, now),
    },
    jobs: [...delivery.jobs, reminders.job],
    readers: [
      {
        name: "notifications",
        read: (tenantId, entries) => watch.read(tenantId, entries),
        announcer: { prefix: "notification.", announce: (tenantId, entries) => watch.announce(tenantId, entries) },
      },
    ],
    onMemberErasure: async (_tenantId, userId) => [deleteItemsOf(userId)],
    async sweep(tenantIds) {
      for (const tenantId of tenantIds) {
        const removing = inbox.removeBefore(tenantId, now() - KEPT_MS);
        await removing.catch((error: unknown) => logger.warn({ tenantId, error }, "removing old notifications failed"));
      }
    },
  } satisfies Module & { answers: RequestAnswers };
}
