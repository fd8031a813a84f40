import { randomUUID } from "node:crypto";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { Webhook, WebhookDelivery } from "../../../generated/gateway/types.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import type { Call } from "../../core/request/call.ts";
import { decodeCursor, encodeCursor } from "../../core/request/cursor.ts";
import { checkIfMatch, etagOf } from "../../core/request/etag.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { paginate } from "../../core/request/paging.ts";
import { NOT_PERMITTED } from "../../core/security/restricted-fetch.ts";
import { eventEntry } from "../../core/storage/journal-entry.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { checkEntryTypes } from "../audit/entry-types.ts";
import { afterSuccess, cancelAll, type Deliveries, sendNow, withoutJob } from "./deliveries.ts";
import { addDeliveryOfNewest, type DeliveryStore, type StoredDelivery, storeAttempt } from "./delivery-store.ts";
import { newSecret } from "./signature.ts";
import type { NewWebhookRow, StoredWebhook, WebhookSettings, WebhookStore } from "./webhook-store.ts";

export interface WebhooksOptions {
  readonly storage: Pick<Storage, "transact" | "query">;
  readonly webhooks: WebhookStore;
  readonly deliveries: DeliveryStore;
  readonly sender: Deliveries;
  /** Whether the host of a URL may be contacted, as far as that is known without a look-up. */
  readonly isPermitted: (url: URL) => boolean;
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
}

/** Time for which the secret before a rotation signs, too, in ms. */
const OVERLAP_MS = 86_400_000;

/** REST endpoints of webhooks. */
export class WebhooksOperations implements rest.WebhooksOperations<Call> {
  readonly #options: WebhooksOptions;

  constructor(options: WebhooksOptions) {
    this.#options = options;
  }

  async list({ limit, cursor }: rest.WebhooksListInput, { membership }: Call) {
    const webhooks = await this.#options.webhooks.list(membership.tenantId, positionOf(cursor), limit + 1);
    const { items, nextCursor } = paginate(webhooks, limit, cursorOf);
    return { status: 200, body: { items: items.map(toView), nextCursor } } as const;
  }

  async create({ body }: rest.WebhooksCreateInput, call: Call) {
    const { tenantId, userId: createdBy } = call.membership;
    const { url, types, description = null } = body;
    this.#check(body, call);
    const webhook = { id: randomUUID(), url, types, description, isEnabled: true, createdBy, createdAt: this.#options.now() };
    const secret = newSecret();
    try {
      await this.#options.webhooks.insert(tenantId, webhook, secret, LIMITS.webhooks, call.origin);
    } catch (error) {
      if (!isConditionFailure(error)) throw error;
      throw new GatewayError("CONFLICT", `The tenant has ${LIMITS.webhooks} webhooks already. Delete one first.`);
    }
    const headers = { location: `/api/v1/webhooks/${webhook.id}`, etag: etagOf(1) };
    return { status: 201, headers, body: { ...toView(webhook), secret } } as const;
  }

  async read({ webhookId }: rest.WebhooksReadInput, call: Call) {
    return versioned(await this.#find(webhookId, call));
  }

  async update({ webhookId, ifMatch, body }: rest.WebhooksUpdateInput, call: Call) {
    const webhook = await this.#find(webhookId, call);
    checkVersion(ifMatch, webhook);
    const { url = webhook.url, types = webhook.types, description = webhook.description, enabled = webhook.isEnabled } = body;
    this.#check(body, call);
    const settings: WebhookSettings = { url, types, description, isEnabled: enabled };
    // Whatever waits because the old URL has failed is sent to the new one.
    const then = webhook.isEnabled && !enabled ? cancelAll(webhook.id) : url === webhook.url ? [] : [sendNow(webhook.id)];
    await changing(() => this.#options.webhooks.update(call.membership.tenantId, webhook, settings, call.origin, then));
    return versioned(await this.#find(webhookId, call));
  }

  async delete({ webhookId, ifMatch }: rest.WebhooksDeleteInput, call: Call) {
    const webhook = await this.#find(webhookId, call);
    checkVersion(ifMatch, webhook);
    await changing(() => this.#options.webhooks.delete(call.membership.tenantId, webhook, call.origin, cancelAll(webhook.id)));
    return { status: 204 } as const;
  }

  async rotateSecret({ webhookId }: rest.WebhooksRotateSecretInput, call: Call) {
    const webhook = await this.#find(webhookId, call);
    const secret = newSecret();
    const previousExpiresAt = this.#options.now() + OVERLAP_MS;
    await changing(() => this.#options.webhooks.rotate(call.membership.tenantId, webhook, secret, previousExpiresAt, call.origin));
    return { status: 200, body: { ...toView({ ...webhook, previousExpiresAt }), secret } } as const;
  }

  async test({ webhookId }: rest.WebhooksTestInput, call: Call) {
    const { storage, now } = this.#options;
    const { tenantId } = call.membership;
    const webhook = await this.#find(webhookId, call);
    const id = randomUUID();
    await storage.transact({ kind: "registry", tenantId }, [
      eventEntry(call.origin, { type: "webhook.tested", subject: `webhooks/${webhookId}`, data: {} }),
      addDeliveryOfNewest(webhookId, id, now()),
    ]);
    return this.#send(webhook, await this.#findDelivery(webhookId, id, call), call);
  }

  async listDeliveries({ webhookId, state, limit, cursor }: rest.WebhooksListDeliveriesInput, call: Call) {
    await this.#find(webhookId, call);
    const { tenantId } = call.membership;
    const deliveries = await this.#options.deliveries.list(tenantId, webhookId, state, positionOf(cursor), limit + 1);
    const { items, nextCursor } = paginate(deliveries, limit, cursorOf);
    return { status: 200, body: { items: items.map(toDelivery), nextCursor } } as const;
  }

  async redeliver({ webhookId, deliveryId }: rest.WebhooksRedeliverInput, call: Call) {
    return this.#send(await this.#find(webhookId, call), await this.#findDelivery(webhookId, deliveryId, call), call);
  }

  /** Sends a delivery once. A failure is only recorded: it does not disturb what the jobs do. */
  async #send(webhook: StoredWebhook, delivery: StoredDelivery, call: Call) {
    const { storage, sender } = this.#options;
    const { tenantId } = call.membership;
    // The result is stored even if the client does not wait for it.
    const answer = await sender.send(tenantId, webhook, delivery.entry, new AbortController().signal);
    if (answer === null) throw new GatewayError("NOT_FOUND", "The journal does not have the entry anymore.");
    const statements =
      answer.error === null ? [...afterSuccess(webhook, delivery, answer), withoutJob(delivery)] : [storeAttempt(delivery.id, answer)];
    await storage.transact({ kind: "registry", tenantId }, statements);
    return { status: 200, body: toDelivery(await this.#findDelivery(webhook.id, delivery.id, call)) } as const;
  }

  async #find(id: string, { membership }: Call): Promise<StoredWebhook> {
    const webhook = await this.#options.webhooks.read(membership.tenantId, id);
    if (webhook === null) throw new GatewayError("NOT_FOUND", "The webhook does not exist.");
    return webhook;
  }

  async #findDelivery(webhookId: string, id: string, { membership }: Call): Promise<StoredDelivery> {
    const delivery = await this.#options.deliveries.read(membership.tenantId, webhookId, id);
    if (delivery === null) throw new GatewayError("NOT_FOUND", "The delivery does not exist.");
    return delivery;
  }

  /**
   * Checks the settings that a request contains.
   *
   * @throws GatewayError INVALID_MESSAGE, FORBIDDEN
   */
  #check({ url, types }: { readonly url?: string; readonly types?: readonly string[] }, { membership }: Call): void {
    requirePermission(membership, "audit:read");
    if (types !== undefined) checkEntryTypes(types, "/types");
    if (url === undefined) return;
    if (!URL.canParse(url)) throw invalidField("/url", "must be a URL");
    if (!this.#options.isPermitted(new URL(url))) throw invalidField("/url", NOT_PERMITTED);
  }
}

/** Converts a failed condition of a change: another request has changed the webhook. */
async function changing(change: () => Promise<void>): Promise<void> {
  try {
    await change();
  } catch (error) {
    if (!isConditionFailure(error)) throw error;
    throw new GatewayError("VERSION_CONFLICT", "The webhook changed in the meantime. Read again and retry.");
  }
}

function isConditionFailure(error: unknown): boolean {
  return error instanceof StorageError && error.failure === "condition";
}

function versioned(webhook: StoredWebhook) {
  return { status: 200, headers: { etag: tagOf(webhook) }, body: toView(webhook) } as const;
}

/** Returns the ETag of a webhook. Its second part is the state of the endpoint, which changes by itself. */
function tagOf({ version, failingSince }: StoredWebhook): string {
  return failingSince === null ? etagOf(version) : `"${version}-${failingSince}"`;
}

/** Checks that the webhook is in a version that the client knows. The state of its endpoint does not matter. */
function checkVersion(ifMatch: string | undefined, { version }: StoredWebhook): void {
  checkIfMatch(ifMatch?.replace(/-\d+"/g, '"'), etagOf(version), "The webhook");
}

function positionOf(cursor: string | undefined): number {
  return cursor === undefined ? Number.MAX_SAFE_INTEGER : decodeCursor<[number]>(cursor, ["number"])[0];
}

function cursorOf({ number }: { readonly number: number }): string {
  return encodeCursor([number]);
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
    ...(failingSince === null ? {} : { failingSince: instant(failingSince) }),
    ...(previousExpiresAt === null ? {} : { previousSecretExpiresAt: instant(previousExpiresAt) }),
    createdBy,
    createdAt: instant(createdAt),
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
    ...(nextAttemptAt === null ? {} : { nextAttemptAt: instant(nextAttemptAt) }),
    createdAt: instant(createdAt),
  };
}

function instant(time: number): string {
  return new Date(time).toISOString();
}
