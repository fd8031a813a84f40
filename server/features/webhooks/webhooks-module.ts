import type { Core } from "../../app/core.ts";
import type { JobRunner } from "../../core/jobs/job-runner.ts";
import type { JournalReaders } from "../../core/jobs/journal-readers.ts";
import { permittedHost, restrictedRequest } from "../../core/security/restricted-fetch.ts";
import type { SealedSecrets } from "../../core/security/sealed-secrets.ts";
import { JournalReader } from "../audit/journal-reader.ts";
import { Deliveries } from "./deliveries.ts";
import { DeliveryStore } from "./delivery-store.ts";
import { EndpointClient } from "./endpoint-client.ts";
import { WebhookStore } from "./webhook-store.ts";
import { WebhooksOperations } from "./webhooks-operations.ts";
import { webhooksReader } from "./webhooks-reader.ts";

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
