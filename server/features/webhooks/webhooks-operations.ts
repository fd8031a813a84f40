import { randomUUID } from "node:crypto";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { Webhook, WebhookDelivery } from "../../../generated/gateway/types.ts";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { listed, pageNewestFirst } from "../../core/request/paging.ts";
import { checkPreconditions, created, found, retryOnConflict, versioned } from "../../core/request/resource.ts";
import { NOT_PERMITTED } from "../../core/security/restricted-fetch.ts";
import { eventEntry } from "../../core/storage/journal-entry.ts";
import { isoTime } from "../../core/util/text.ts";
import { checkEntryTypes } from "../audit/entry-types.ts";
import { addDeliveryOfNewest, type DeliveryStore, type StoredDelivery, storeAttempt } from "./delivery-store.ts";
import { newSecret } from "./signature.ts";
import { afterSuccess, cancelAll, deliverable, sendNow, type WebhookSender, withoutJob } from "./webhook-sender.ts";
import type { NewWebhookRow, StoredWebhook, WebhookSettings, WebhookStore } from "./webhook-store.ts";

export interface WebhooksOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly webhooks: WebhookStore;
  readonly deliveries: DeliveryStore;
  readonly sender: WebhookSender;
  /** Whether the host of a URL may be contacted, as far as that is known without a look-up. */
  readonly isPermitted: (url: URL) => boolean;
}

/** Time for which the secret before a rotation signs, too, in ms. */
const OVERLAP_MS = 86_400_000;

/** REST endpoints of webhooks. */
export class WebhooksOperations implements rest.WebhooksOperations<Call> {
  readonly #options: WebhooksOptions;

  constructor(options: WebhooksOptions) {
    this.#options = options;
  }

  async list(page: rest.WebhooksListInput, { membership: { tenantId } }: Call) {
    return listed(await pageNewestFirst(page, (before, limit) => this.#options.webhooks.list(tenantId, before, limit)), toView);
  }

  async create({ body }: rest.WebhooksCreateInput, call: Call) {
    const { tenantId, userId: createdBy } = call.membership;
    const { url, types, description = null } = body;
    this.#check(body);
    const webhook = { id: randomUUID(), url, types, description, isEnabled: true, createdBy, createdAt: this.#options.now() };
    const secret = newSecret();
    try {
      await this.#options.webhooks.insert(tenantId, webhook, secret, LIMITS.webhooks, call.actor);
    } catch (error) {
      if (!isConditionFailure(error)) throw error;
      throw new GatewayError("CONFLICT", `The tenant has ${LIMITS.webhooks} webhooks already. Delete one first.`);
    }
    return created(`webhooks/${webhook.id}`, 1, { ...toView(webhook), secret });
  }

  async read({ webhookId }: rest.WebhooksReadInput, call: Call) {
    return respondWith(await this.#find(webhookId, call));
  }

  update({ webhookId, body, ...preconditions }: rest.WebhooksUpdateInput, call: Call) {
    return retryOnConflict(async () => {
      const webhook = await this.#find(webhookId, call);
      checkPreconditions(preconditions, webhook.version, "webhook");
      const { url = webhook.url, types = webhook.types, description = webhook.description, enabled = webhook.isEnabled } = body;
      this.#check(body);
      const settings: WebhookSettings = { url, types, description, isEnabled: enabled };
      // Whatever waits because the old URL has failed is sent to the new one.
      const then = webhook.isEnabled && !enabled ? cancelAll(webhook.id) : url === webhook.url ? [] : [sendNow(webhook.id)];
      await this.#options.webhooks.update(call.membership.tenantId, webhook, settings, call.actor, then);
      return respondWith(await this.#find(webhookId, call));
    });
  }

  delete({ webhookId, ...preconditions }: rest.WebhooksDeleteInput, call: Call) {
    return retryOnConflict(async () => {
      const webhook = await this.#find(webhookId, call);
      checkPreconditions(preconditions, webhook.version, "webhook");
      await this.#options.webhooks.delete(call.membership.tenantId, webhook, call.actor, cancelAll(webhook.id));
      return { status: 204 } as const;
    });
  }

  rotateSecret({ webhookId }: rest.WebhooksRotateSecretInput, call: Call) {
    return retryOnConflict(async () => {
      const webhook = await this.#find(webhookId, call);
      const secret = newSecret();
      const previousExpiresAt = this.#options.now() + OVERLAP_MS;
      await this.#options.webhooks.rotate(call.membership.tenantId, webhook, secret, previousExpiresAt, call.actor);
      return { status: 200, body: { ...toView({ ...webhook, previousExpiresAt }), secret } } as const;
    });
  }

  async test({ webhookId }: rest.WebhooksTestInput, call: Call) {
    const { storage, now } = this.#options;
    const { tenantId } = call.membership;
    const webhook = await this.#find(webhookId, call);
    const id = randomUUID();
    await storage.transact({ kind: "registry", tenantId }, [
      eventEntry(call.actor, { type: "webhook.tested", subject: `webhooks/${webhookId}`, data: {} }),
      addDeliveryOfNewest(webhookId, id, now()),
    ]);
    return this.#send(webhook, await this.#findDelivery(webhookId, id, call), call);
  }

  async listDeliveries({ webhookId, state, ...page }: rest.WebhooksListDeliveriesInput, call: Call) {
    await this.#find(webhookId, call);
    const { tenantId } = call.membership;
    const { deliveries } = this.#options;
    return listed(await pageNewestFirst(page, (before, limit) => deliveries.list(tenantId, webhookId, state, before, limit)), toDelivery);
  }

  async redeliver({ webhookId, deliveryId }: rest.WebhooksRedeliverInput, call: Call) {
    return this.#send(await this.#find(webhookId, call), await this.#findDelivery(webhookId, deliveryId, call), call);
  }

  /** Sends a delivery once. A failure is only recorded: it does not disturb what the jobs do. */
  async #send(webhook: StoredWebhook, delivery: StoredDelivery, call: Call) {
    const { storage, sender } = this.#options;
    const { tenantId } = call.membership;
    if ((await deliverable(storage, tenantId, [delivery.entry])).length === 0) {
      throw new GatewayError("NOT_FOUND", "The entry is about a session that has become private.");
    }
    // The result is stored even if the client does not wait for it.
    const answer = await sender.send(tenantId, webhook, delivery.entry, new AbortController().signal);
    if (answer === null) throw new GatewayError("NOT_FOUND", "The journal does not have the entry anymore.");
    const statements =
      answer.error === null ? [...afterSuccess(webhook, delivery, answer), withoutJob(delivery)] : [storeAttempt(delivery.id, answer)];
    await storage.transact({ kind: "registry", tenantId }, statements);
    return { status: 200, body: toDelivery(await this.#findDelivery(webhook.id, delivery.id, call)) } as const;
  }

  async #find(id: string, { membership }: Call): Promise<StoredWebhook> {
    return found(await this.#options.webhooks.read(membership.tenantId, id), "webhook");
  }

  async #findDelivery(webhookId: string, id: string, { membership }: Call): Promise<StoredDelivery> {
    return found(await this.#options.deliveries.read(membership.tenantId, webhookId, id), "delivery");
  }

  /** Checks the settings that a request contains. @throws GatewayError INVALID_MESSAGE */
  #check({ url, types }: { readonly url?: string; readonly types?: readonly string[] }): void {
    if (types !== undefined) checkEntryTypes(types, "/types");
    if (url === undefined) return;
    if (!URL.canParse(url)) throw invalidField("/url", "must be a URL");
    if (!this.#options.isPermitted(new URL(url))) throw invalidField("/url", NOT_PERMITTED);
  }
}

/** Returns the response with a webhook. Its ETag includes the state of the endpoint, which changes by itself. */
function respondWith(webhook: StoredWebhook) {
  const { version, failingSince } = webhook;
  return versioned(failingSince === null ? version : `${version}.${failingSince}`, toView(webhook));
}

function toView(webhook: NewWebhookRow & Partial<StoredWebhook>): Webhook {
  const { id, url, types, description, isEnabled: enabled, createdBy, createdAt } = webhook;
  const { disabledReason = null, failingSince = null, previousExpiresAt = null } = webhook;
  return {
    id,
    url,
    types: [...types],
    ...(description === null ? {} : { description }),
    enabled,
    ...(disabledReason === null ? {} : { disabledReason }),
    ...(failingSince === null ? {} : { failingSince: isoTime(failingSince) }),
    ...(previousExpiresAt === null ? {} : { previousSecretExpiresAt: isoTime(previousExpiresAt) }),
    createdBy,
    createdAt: isoTime(createdAt),
  };
}

function toDelivery({ id, entry, state, attempts, nextAttemptAt, createdAt }: StoredDelivery): WebhookDelivery {
  return {
    id,
    entryId: entry.id,
    type: entry.type,
    subject: entry.subject,
    state,
    attempts: [...attempts],
    ...(nextAttemptAt === null ? {} : { nextAttemptAt: isoTime(nextAttemptAt) }),
    createdAt: isoTime(createdAt),
  };
}
