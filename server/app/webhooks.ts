import type { JobRunner } from "../jobs/job-runner.ts";
import type { JournalReaders } from "../jobs/journal-readers.ts";
import { JournalReader } from "../journal/journal-reader.ts";
import { permittedHost, restrictedRequest } from "../security/restricted-fetch.ts";
import type { SealedSecrets } from "../security/sealed-secrets.ts";
import { Deliveries } from "../webhooks/deliveries.ts";
import { DeliveryStore } from "../webhooks/delivery-store.ts";
import { EndpointClient } from "../webhooks/endpoint-client.ts";
import { WebhookStore } from "../webhooks/webhook-store.ts";
import { WebhooksOperations } from "../webhooks/webhooks-operations.ts";
import { webhooksReader } from "../webhooks/webhooks-reader.ts";
import type { Core } from "./core.ts";

/** Creates the endpoints of webhooks, and what sends their deliveries. */
export function createWebhooks(
  { storage, gateways, config, now }: Core,
  jobs: JobRunner,
  readers: JournalReaders,
  secrets: SealedSecrets,
): WebhooksOperations {
  const networks = config.webhookNetworks;
  const webhooks = new WebhookStore(storage, secrets);
  const deliveries = new DeliveryStore(storage);
  const client = new EndpointClient({ open: restrictedRequest(networks), now });
  const sender = new Deliveries({ storage, gateways, webhooks, deliveries, journal: new JournalReader(storage), client, now });
  jobs.defineJob(sender.job);
  readers.defineReader(webhooksReader(webhooks, now));
  return new WebhooksOperations({ storage, webhooks, deliveries, sender, isPermitted: permittedHost(networks), now });
}
