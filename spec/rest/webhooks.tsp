using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Webhooks", #{ description: "Endpoints that receive entries of the journal." })
namespace Diminuendo;

/** ID of a webhook, assigned by the gateway. */
scalar WebhookId extends Uuid;

/** ID of a delivery, assigned by the gateway. */
scalar WebhookDeliveryId extends Uuid;

/** URL that receives POST requests, without a user name and fragment. */
@maxLength(2000)
@pattern("^https?://[^\\s/?#@]+([/?][^\\s#]*)?$")
scalar WebhookUrl extends string;

/** Description of the purpose of a webhook. */
@minLength(1)
@maxLength(500)
scalar WebhookDescription extends string;

/** Prefixes of the types of entries that a webhook receives. */
@minItems(1)
@maxItems(50)
model EntryTypePrefixes is EntryTypePrefix[];

/** An endpoint that receives entries of the tenant's journal. */
model Webhook {
  id: WebhookId;
  url: WebhookUrl;
  types: EntryTypePrefixes;
  description?: WebhookDescription;

  /** Whether the endpoint receives new entries. */
  enabled: boolean;

  /**
   * Reason for which the gateway has disabled the webhook: the endpoint has answered with status 410 (`gone`), or has failed for three days
   * (`failing`). Absent unless the gateway has done so.
   */
  disabledReason?: "gone" | "failing";

  /** Time of the first failure after the last success. Absent if the endpoint works. */
  failingSince?: Instant;

  /** Time until which deliveries are also signed with the secret before the last rotation. Absent if there is none. */
  previousSecretExpiresAt?: Instant;

  /** User who created the webhook or got it from a removed member, and is notified if it is disabled. */
  createdBy: UserId;

  /** Creation time. */
  createdAt: Instant;
}

/** A webhook with its secret, which the gateway returns only this once. */
model WebhookWithSecret {
  ...Webhook;

  /** Secret by which the endpoint verifies the signatures of Standard Webhooks. Begins with `whsec_`. */
  @minLength(1)
  @maxLength(100)
  @secret
  secret: string;
}

/** A page of webhooks, newest first. */
model WebhookPage is Page<Webhook>;

/** Request body for creating a webhook. */
model NewWebhook {
  url: WebhookUrl;
  types: EntryTypePrefixes;
  description?: WebhookDescription;
}

/** Request body for changing a webhook. Omitted fields stay unchanged. */
model WebhookPatch {
  url?: WebhookUrl;
  types?: EntryTypePrefixes;

  /** New description; null to remove it. */
  description?: WebhookDescription | null;

  /** Whether the endpoint receives new entries. Entries that are written while it is disabled are not sent later. */
  enabled?: boolean;
}

/** State of a delivery. */
enum WebhookDeliveryState {
  /** The delivery waits for its first or next attempt. */
  pending,

  /** The endpoint has accepted the delivery. */
  succeeded,

  /** All attempts have failed. */
  failed,

  /** The webhook was disabled, somebody cancelled the job, or the entry's session became private, before the delivery succeeded. */
  cancelled,
}

/** An attempt to send a delivery. */
model WebhookAttempt {
  /** Time at which the attempt began. */
  at: Instant;

  /** Duration until the endpoint answered or the attempt failed, in milliseconds. */
  durationMs: Count;

  /** HTTP status of the answer. Absent if there was none. */
  @minValue(100)
  @maxValue(999)
  status?: safeint;

  /** Cause of the failure. Absent if the attempt succeeded. */
  error?: ErrorMessage;

  /** First part of the body of the response. Absent if it was empty. */
  @maxLength(1000)
  response?: string;
}

/** An entry that is sent, or was sent, to the endpoint of a webhook. */
model WebhookDelivery {
  id: WebhookDeliveryId;

  /** ID of the entry, which is the `webhook-id` of all attempts. */
  entryId: Uuid;

  /** Type of the entry. */
  type: string;

  /** Subject of the entry. Deliveries with the same subject are sent in the order of the journal. */
  subject: string;

  state: WebhookDeliveryState;

  /** Attempts, oldest first; at most the last 20. */
  attempts: WebhookAttempt[];

  /** Earliest time of the next attempt. Absent unless an attempt of a pending delivery has failed. */
  nextAttemptAt?: Instant;

  /** Time at which the delivery was planned. */
  createdAt: Instant;
}

/** A page of deliveries, newest first. */
model WebhookDeliveryPage is Page<WebhookDelivery>;

/** Data of the journal's entries about webhooks. Their subject is `webhooks/{id}`. */
@journalEntries
model WebhookEntries {
  /** A webhook was created. */
  `webhook.created`: {};

  /** A webhook was changed. */
  `webhook.changed`: {};

  /** A webhook got a new secret. */
  `webhook.rotated`: {};

  /** The gateway has disabled a webhook. */
  `webhook.disabled`: {
    /** Reason, as in `Webhook`. */
    reason: "gone" | "failing";

    /** User who created the webhook. */
    owner: UserId;
  };

  /** A user tested a webhook. Only the tested webhook receives this entry, whatever its `types` are. */
  `webhook.tested`: {};

  /** A webhook was deleted. */
  `webhook.deleted`: {};
}

/**
 * Endpoints that receive entries of the journal by POST requests.
 *
 * The body of a delivery is a `JournalEntry` without `address`: a CloudEvent in the structured format, `application/cloudevents+json`. It is
 * signed as Standard Webhooks define it. The header `webhook-id` is the ID of the entry. An endpoint can receive an entry several times, always
 * with the same `webhook-id`.
 *
 * An endpoint accepts a delivery by a status from 200 to 299 within 15 seconds. Otherwise the gateway backs off, for ten attempts in all
 * within about 20 hours, and not before the time in `Retry-After`. Redirects are not followed. The gateway disables a webhook whose
 * endpoint answers with status 410, or has failed for three days.
 */
@route("/api/v1/webhooks")
@tag("Webhooks")
interface Webhooks {
  /** Lists the tenant's webhooks, newest first. */
  @summary("Lists webhooks")
  @get
  @permission(Permission.integrationManage)
  list(...PageRequest): WebhookPage | Problem;

  /**
   * Creates a webhook. It receives entries about the whole tenant. The response is not stored, so a
   * repeated request creates another webhook. Fails with `CONFLICT` if the tenant has `webhooks` webhooks already.
   *
   * The gateway follows no redirects, and does not retry a delivery before the time in `Retry-After`. After five failures in a row, the
   * endpoint gets a cooldown, which grows from a minute to an hour. Once it works again, it receives everything that waits.
   */
  @post
  @permission(Permission.integrationManage, Permission.auditRead)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.CONFLICT)
  create(@body body: NewWebhook): Created<WebhookWithSecret> | Problem;

  /** Returns a webhook. */
  @get
  @route("/{webhookId}")
  @permission(Permission.integrationManage)
  @raises(ErrorCode.NOT_FOUND)
  read(@path webhookId: WebhookId): Versioned<Webhook> | NotModified | Problem;

  /** Updates a webhook. Omitted fields stay unchanged. */
  @patch(#{ implicitOptionality: false })
  @route("/{webhookId}")
  @permission(Permission.integrationManage, Permission.auditRead)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED
  )
  update(@path webhookId: WebhookId, ...VersionedRequest, ...IdempotentRequest, @body body: WebhookPatch): Versioned<Webhook> | Problem;

  /** Deletes a webhook with its deliveries. */
  @delete
  @route("/{webhookId}")
  @permission(Permission.integrationManage)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED)
  delete(@path webhookId: WebhookId, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;

  /**
   * Sends an entry of the type `webhook.tested` to the endpoint, once, and returns the result. Works for disabled webhooks, too.
   */
  @summary("Sends a test delivery")
  @post
  @route("/{webhookId}/test")
  @permission(Permission.integrationManage)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  test(@path webhookId: WebhookId, ...IdempotentRequest): {
    @body body: WebhookDelivery;
  } | Problem;

  /**
   * Replaces the secret of a webhook. For 24 hours, deliveries are signed with the previous secret, too, so that the endpoint can change over without a
   * failure.
   */
  @post
  @route("/{webhookId}/rotate-secret")
  @permission(Permission.integrationManage)
  @raises(ErrorCode.NOT_FOUND)
  rotateSecret(@path webhookId: WebhookId): {
    @body body: WebhookWithSecret;
  } | Problem;

  /** Lists the deliveries of the last 30 days, newest first. */
  @summary("Lists deliveries")
  @get
  @route("/{webhookId}/deliveries")
  @permission(Permission.integrationManage)
  @raises(ErrorCode.NOT_FOUND)
  listDeliveries(
    @path webhookId: WebhookId,
    ...PageRequest,

    /** Only deliveries in this state. */
    @query state?: WebhookDeliveryState,
  ): WebhookDeliveryPage | Problem;

  /**
   * Sends a delivery again at once, whatever its state is, and returns the result. If a pending delivery fails, the gateway tries again as
   * planned. Fails with `NOT_FOUND` while the entry's session is private.
   */
  @summary("Sends a delivery again")
  @post
  @route("/{webhookId}/deliveries/{deliveryId}/redeliver")
  @permission(Permission.integrationManage)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  redeliver(@path webhookId: WebhookId, @path deliveryId: WebhookDeliveryId, ...IdempotentRequest): {
    @body body: WebhookDelivery;
  } | Problem;
}
