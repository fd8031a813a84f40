import { randomUUID } from "node:crypto";
import type { ReaderDefinition } from "../../core/jobs/journal-readers.ts";
import { subscriberLookup } from "../../core/jobs/routine-entries.ts";
import type { StoredEntry } from "../../core/storage/journal-entry.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { addDelivery } from "./delivery-store.ts";
import { deliverable, deliverLater } from "./webhook-sender.ts";
import type { StoredWebhook, WebhookStore } from "./webhook-store.ts";

/** Adds a delivery for each new entry and each webhook that receives it. */
export function webhooksReader(storage: Pick<Storage, "query">, webhooks: WebhookStore, now: () => number): ReaderDefinition {
  const enabledOf = subscriberLookup((tenantId) => webhooks.enabled(tenantId));
  return {
    name: "webhooks",
    async read(tenantId, entries) {
      const enabled = await enabledOf(tenantId, entries);
      if (enabled.length === 0) return [];
      return (await deliverable(storage, tenantId, entries)).flatMap((entry) =>
        enabled
          .filter((webhook) => receives(webhook, entry))
          .flatMap((webhook) => {
            const id = randomUUID();
            return [...addDelivery(webhook.id, id, entry, now()), ...deliverLater(webhook, id, entry.subject)];
          }),
      );
    },
  };
}

function receives({ afterSequence, types }: StoredWebhook, { sequence, type }: StoredEntry): boolean {
  // A test concerns only the tested webhook, and is sent by the request itself.
  if (sequence <= afterSequence || type === "webhook.tested") return false;
  return types.some((prefix) => type.startsWith(prefix));
}
