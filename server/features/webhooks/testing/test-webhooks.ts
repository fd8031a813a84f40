import { randomUUID } from "node:crypto";
import { onTestFinished } from "vitest";
import { JournalReaders } from "../../../core/jobs/journal-readers.ts";
import { ACME, openTestJobs } from "../../../core/jobs/testing/test-jobs.ts";
import { testLog } from "../../../core/observability/testing/test-log.ts";
import { EncryptionKeys } from "../../../core/security/encryption-keys.ts";
import { restrictedRequest } from "../../../core/security/restricted-fetch.ts";
import { SealedSecrets } from "../../../core/security/sealed-secrets.ts";
import { BY_GATEWAY, eventEntry } from "../../../core/storage/journal-entry.ts";
import { JournalReader } from "../../audit/journal-reader.ts";
import { DeliveryStore } from "../delivery-store.ts";
import { EndpointClient } from "../endpoint-client.ts";
import { newSecret } from "../signature.ts";
import { WebhookSender } from "../webhook-sender.ts";
import { WebhookStore } from "../webhook-store.ts";
import { webhooksReader } from "../webhooks-reader.ts";

/** Opens everything that sends deliveries, with a clock that can be moved forward. It is closed at the end of the test. */
export async function openTestWebhooks() {
  const jobs = await openTestJobs([]);
  const { storage, runner, clock } = jobs;
  const now = () => Date.now() + clock.ahead;
  const logger = testLog((line) => jobs.warnings.push(line));
  const secrets = new SealedSecrets(new EncryptionKeys([], `${jobs.root}/encryption-keys`));
  const webhooks = new WebhookStore(storage, secrets);
  const deliveries = new DeliveryStore(storage);
  const client = new EndpointClient({ open: restrictedRequest(["127.0.0.1"]), now });
  const sender = new WebhookSender({ storage, webhooks, deliveries, journal: new JournalReader(storage), client, now });
  runner.defineJob(sender.job);
  const readers = new JournalReaders({ storage, logger });
  readers.defineReader(webhooksReader(storage, webhooks, now));
  onTestFinished(() => readers.close());
  return {
    ...jobs,
    webhooks,
    deliveries,
    async create(url: string) {
      const id = randomUUID();
      const settings = { url, types: ["session."], description: null, isEnabled: true };
      await webhooks.insert("acme", { id, ...settings, createdBy: "ada", createdAt: now() }, newSecret(), 10, BY_GATEWAY);
      return id;
    },
    /** Writes an entry about each session. */
    async write(...sessions: string[]) {
      const entries = sessions.map((name) => eventEntry(BY_GATEWAY, { type: "session.updated", subject: `sessions/${name}`, data: {} }));
      await storage.transact(ACME, entries);
    },
    /** Lists the deliveries of a webhook, oldest first. */
    list: async (id: string) => (await deliveries.list("acme", id, undefined, Number.MAX_SAFE_INTEGER, 1000)).reverse(),
  };
}
