import type { EncryptedColumn, Module, ModuleContext } from "../../core/modules/module.ts";
import { permittedHost, restrictedRequest } from "../../core/security/restricted-fetch.ts";
import { JournalReader } from "../audit/journal-reader.ts";
import { DeliveryStore } from "./delivery-store.ts";
import { EndpointClient } from "./endpoint-client.ts";
import { cancelAll, WebhookSender } from "./webhook-sender.ts";
import { transferWebhook, WebhookStore } from "./webhook-store.ts";
import { WebhooksOperations } from "./webhooks-operations.ts";
import { webhooksReader } from "./webhooks-reader.ts";

export const WEBHOOK_SECRETS: EncryptedColumn = { table: "webhooks", column: "secrets", path: "webhooks", names: "id" };

export function webhooksModule(context: ModuleContext) {
  const { storage, config, secrets, now } = context;
  const networks = config.webhookNetworks;
  const webhooks = new WebhookStore(storage, secrets);
  const deliveries = new DeliveryStore(storage);
  const client = new EndpointClient({ open: restrictedRequest(networks), now });
  const sender = new WebhookSender({ ...context, webhooks, deliveries, journal: new JournalReader(storage), client });
  return {
    operations: { webhooks: new WebhooksOperations({ storage, webhooks, deliveries, sender, isPermitted: permittedHost(networks), now }) },
    jobs: [sender.job],
    readers: [webhooksReader(storage, webhooks, now)],
    encryptedColumns: [WEBHOOK_SECRETS],
    auditNames: [{ prefix: "webhooks/", table: "webhooks", id: "id", name: "description" }],
    // The path of a URL may contain a secret.
    holdingsOf: async (tenantId, userId) =>
      (await webhooks.ofUser(tenantId, userId)).map(({ id, url }) => ({
        kind: "webhook",
        id,
        name: new URL(url).origin,
        outcome: "transferred",
      })),
    onMemberRemoval: async (tenantId, userId, actor, successor) =>
      (await webhooks.ofUser(tenantId, userId)).flatMap((webhook) => [
        ...transferWebhook(webhook, successor, actor),
        ...cancelAll(webhook.id),
      ]),
  } satisfies Module;
}
