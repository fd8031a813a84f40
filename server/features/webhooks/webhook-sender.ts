import { addJob, cancelJob, runJobsNow } from "../../core/jobs/add-job.ts";
import { type JobContext, type JobDefinition, LaterError } from "../../core/jobs/job.ts";
import { MAX_ATTEMPTS, retryDelay } from "../../core/jobs/retries.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { withoutPrivate } from "../../core/storage/session-visibility.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { ALONE, type Gateways } from "../../core/util/gateways.ts";
import { type Queue, SerialQueue } from "../../core/util/queues.ts";
import type { JournalReader } from "../audit/journal-reader.ts";
import { toEntry } from "../audit/present-entry.ts";
import {
  cancelDeliveries,
  type DeliveredEntry,
  type DeliveryStore,
  type StoredDelivery,
  storeAttempt,
  storeOutcome,
} from "./delivery-store.ts";
import { type EndpointClient, type EndpointResponse, RESPONSE_MS } from "./endpoint-client.ts";
import { afterFailure, FAILURES_BEFORE_REST } from "./endpoint-health.ts";
import { signatureHeaders } from "./signature.ts";
import { disableWebhook, markWorking, type StoredWebhook, storeHealth, type WebhookStore } from "./webhook-store.ts";

export interface WebhookSenderOptions extends Pick<ModuleContext, "storage" | "now"> {
  /** `ALONE` by default. */
  readonly gateways?: Gateways;
  readonly webhooks: WebhookStore;
  readonly deliveries: DeliveryStore;
  readonly journal: Pick<JournalReader, "find">;
  readonly client: EndpointClient;
}

/** Input of the jobs that send deliveries. */
interface DeliveryInput {
  readonly webhookId: string;
  readonly deliveryId: string;
}

const TYPE = "webhook.deliver";
/** Maximum number of requests that an endpoint receives at the same time. Gateways divide it, but each may send one. */
const REQUESTS_AT_ONCE = 10;
/** Time limit of a job, in ms. It may have to wait for the requests of others. */
const JOB_MS = 20 * RESPONSE_MS;

/** Sends entries of the journal to the endpoints of webhooks. */
export class WebhookSender {
  readonly #options: WebhookSenderOptions;
  /** Requests by the place that they take at their endpoint. */
  readonly #requests = new SerialQueue();
  /** Failures by webhook, so that each counts. */
  readonly #failures: Queue;
  /** Requests to endpoints after their cooldown, by webhook. */
  readonly #probes: Queue;
  readonly #gateways: Gateways;
  #jobs = 0;

  constructor(options: WebhookSenderOptions) {
    this.#options = options;
    this.#gateways = options.gateways ?? ALONE;
    this.#failures = this.#gateways.queue("webhook-failures");
    this.#probes = this.#gateways.queue("webhook-probes");
  }

  /** Jobs that send a delivery until the endpoint has accepted it. */
  get job(): JobDefinition<DeliveryInput> {
    return {
      type: TYPE,
      timeLimit: JOB_MS,
      waitsFor: "endpoints",
      removeWhenDone: true,
      givenUp: ({ deliveryId }, _job, outcome) => [storeOutcome(deliveryId, { state: outcome === "dead" ? "failed" : "cancelled" })],
      run: (input, context) => {
        const place = this.#jobs++ % Math.max(1, Math.floor(REQUESTS_AT_ONCE / (this.#gateways.others.length + 1)));
        return this.#requests.run(`${input.webhookId}/${place}`, () => this.#run(input, context));
      },
    };
  }

  /**
   * Sends an entry once.
   *
   * @returns null if the journal does not have the entry anymore
   * @throws the reason of the signal
   */
  async send(tenantId: string, webhook: StoredWebhook, entry: DeliveredEntry, signal: AbortSignal): Promise<EndpointResponse | null> {
    const { journal, webhooks, client, now } = this.#options;
    const row = await journal.find(tenantId, entry.sequence);
    // A journal that was restored from a backup may have another entry with this number.
    if (row?.id !== entry.id) return null;
    const body = JSON.stringify(toEntry(tenantId, row, false));
    const secrets = await webhooks.secretsOf(tenantId, webhook, now());
    const headers = { "content-type": "application/cloudevents+json; charset=utf-8", "user-agent": "diminuendo" };
    return client.post(webhook.url, { ...headers, ...signatureHeaders(secrets, entry.id, body, now()) }, body, signal);
  }

  async #run(input: DeliveryInput, context: JobContext, isProbe = false): Promise<readonly Statement[]> {
    const { storage, webhooks, deliveries, now } = this.#options;
    const { webhookId, deliveryId } = input;
    const { tenantId, signal } = context;
    signal.throwIfAborted();
    const [webhook, delivery] = await Promise.all([webhooks.read(tenantId, webhookId), deliveries.read(tenantId, webhookId, deliveryId)]);
    if (webhook === null || delivery === null || delivery.state === "succeeded") return [];
    const isWanted = webhook.isEnabled && (await deliverable(storage, tenantId, [delivery.entry])).length > 0;
    if (!isWanted) return [storeOutcome(deliveryId, { state: "cancelled" })];
    if (webhook.cooldownUntil !== null && webhook.cooldownUntil > now())
      throw new LaterError(webhook.cooldownUntil, "The endpoint is in a cooldown after failures.");
    // After a rest, one request shows whether the endpoint works again.
    if (webhook.failures >= FAILURES_BEFORE_REST && !isProbe) return this.#probes.run(webhookId, () => this.#run(input, context, true));
    const answer = await this.send(tenantId, webhook, delivery.entry, signal);
    if (answer === null) return [storeOutcome(deliveryId, { state: "failed" })];
    if (answer.error === null) return afterSuccess(webhook, delivery, answer);
    const next = await this.#failures.run(webhookId, () => this.#fail(tenantId, delivery, answer));
    if (next !== null) throw new LaterError(next, answer.error);
    return [];
  }

  /** Stores a failed attempt. Returns the time of the next one; null if there is none. */
  async #fail(tenantId: string, { id, webhookId, failures }: StoredDelivery, answer: EndpointResponse): Promise<number | null> {
    const { storage, webhooks, now } = this.#options;
    const webhook = await webhooks.read(tenantId, webhookId);
    if (webhook === null) return null;
    if (!webhook.isEnabled) {
      await storage.transact({ kind: "registry", tenantId }, [storeAttempt(id, answer), storeOutcome(id, { state: "cancelled" })]);
      return null;
    }
    const health = afterFailure(webhook, answer, now());
    const isLast = failures + 1 >= MAX_ATTEMPTS;
    const nextAttemptAt = isLast ? null : Math.max(now() + retryDelay(failures + 1), health.cooldownUntil ?? 0);
    await storage.transact({ kind: "registry", tenantId }, [
      storeAttempt(id, answer),
      storeOutcome(id, { state: isLast ? "failed" : "pending", nextAttemptAt, isCounted: true }),
      storeHealth(webhookId, health),
      ...(health.disabled === null ? [] : [...disableWebhook(webhook, health.disabled), ...cancelAll(webhookId)]),
    ]);
    return health.disabled === null ? nextAttemptAt : null;
  }
}

/** Returns the entries that webhooks may receive now. Of private sessions, they only learn that an administrator has opened one. */
export async function deliverable<Entry extends DeliveredEntry>(
  storage: Pick<Storage, "query">,
  tenantId: string,
  entries: readonly Entry[],
): Promise<Entry[]> {
  const open = new Set(await withoutPrivate(storage, tenantId, entries));
  return entries.filter((entry) => open.has(entry) || entry.type === "session.opened");
}

/** Returns the statements that add the job of a delivery. */
export function deliverLater({ id: webhookId, createdBy: userId }: StoredWebhook, deliveryId: string, subject: string): Statement[] {
  const input: DeliveryInput = { webhookId, deliveryId };
  return addJob({ type: TYPE, input, lane: `${webhookId}/${subject}`, dedupeKey: `${webhookId}/${deliveryId}`, userId });
}

/** Returns the statements that store a success. Everything that waits for an endpoint that was down is sent at once. */
export function afterSuccess({ id: webhookId, failures }: StoredWebhook, delivery: StoredDelivery, answer: EndpointResponse): Statement[] {
  return [
    storeAttempt(delivery.id, answer),
    storeOutcome(delivery.id, { state: "succeeded" }),
    markWorking(webhookId),
    ...(failures < FAILURES_BEFORE_REST ? [] : [sendNow(webhookId)]),
  ];
}

/** Returns the statement that ends the job of a delivery that was sent in another way. */
export function withoutJob({ id, webhookId }: StoredDelivery): Statement {
  return cancelJob({ type: TYPE, dedupeKey: `${webhookId}/${id}` });
}

/** Returns the statements that cancel the pending deliveries of a webhook. Their jobs run now, and end. */
export function cancelAll(webhookId: string): Statement[] {
  return [cancelDeliveries(webhookId), sendNow(webhookId)];
}

/** Returns the statement that lets all deliveries of a webhook that wait for their next attempt begin it now. */
export function sendNow(webhookId: string): Statement {
  return runJobsNow({ type: TYPE, keyPrefix: `${webhookId}/` });
}
