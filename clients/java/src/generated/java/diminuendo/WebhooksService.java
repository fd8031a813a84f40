// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#webhooks}. */
public final class WebhooksService {
  private final Caller caller;

  WebhooksService(Caller caller) { this.caller = caller; }

  /**
   * Lists the tenant's webhooks, newest first.
   * <p>{@code GET /api/v1/webhooks}. Requires {@code integration:manage}.
   */
  public WebhookPage list(WebhooksListParams params, CallOption... options) {
    return caller.fetch(WebhookPage.class, new Call("GET", "/api/v1/webhooks", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the tenant's webhooks, newest first.
   * <p>{@code GET /api/v1/webhooks}. Requires {@code integration:manage}.
   */
  public WebhookPage list(CallOption... options) {
    return caller.fetch(WebhookPage.class, new Call("GET", "/api/v1/webhooks", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/webhooks}, and loads the pages on demand. */
  public Items<Webhook> listAll(WebhooksListParams params, CallOption... options) {
    return new Items<>(caller, Webhook.class, () -> new Call("GET", "/api/v1/webhooks", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/webhooks}, and loads the pages on demand. */
  public Items<Webhook> listAll(CallOption... options) {
    return new Items<>(caller, Webhook.class, () -> new Call("GET", "/api/v1/webhooks", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Creates a webhook. It receives entries about the whole tenant. The response is not stored, so a
   * repeated request creates another webhook. Fails with {@code CONFLICT} if the tenant has {@code webhooks} webhooks already.
   * <p>The gateway follows no redirects, and does not retry a delivery before the time in {@code Retry-After}. After five failures in a row, the
   * endpoint gets a cooldown, which grows from a minute to an hour. Once it works again, it receives everything that waits.
   * <p>{@code POST /api/v1/webhooks}. Requires {@code integration:manage} and {@code audit:read}.
   */
  public WebhookWithSecret create(NewWebhook body, CallOption... options) {
    return caller.fetch(WebhookWithSecret.class, new Call("POST", "/api/v1/webhooks", Call.Mode.PLAIN, options, 201).json(body));
  }

  /**
   * Returns a webhook.
   * <p><code>GET /api/v1/webhooks/{webhookId}</code>. Requires {@code integration:manage}.
   */
  public Webhook read(String webhookId, CallOption... options) {
    return caller.fetch(Webhook.class, new Call("GET", "/api/v1/webhooks/{webhookId}", Call.Mode.PLAIN, options, 200).path("webhookId", webhookId));
  }

  /**
   * Updates a webhook. Omitted fields stay unchanged.
   * <p><code>PATCH /api/v1/webhooks/{webhookId}</code>. Requires {@code integration:manage} and {@code audit:read}.
   */
  public Webhook update(String webhookId, WebhookPatch body, CallOption... options) {
    return caller.fetch(Webhook.class, new Call("PATCH", "/api/v1/webhooks/{webhookId}", Call.Mode.KEYED, options, 200).path("webhookId", webhookId).json(body));
  }

  /**
   * Deletes a webhook with its deliveries.
   * <p><code>DELETE /api/v1/webhooks/{webhookId}</code>. Requires {@code integration:manage}.
   */
  public void delete(String webhookId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/webhooks/{webhookId}", Call.Mode.KEYED, options, 204).path("webhookId", webhookId));
  }

  /**
   * Sends an entry of the type {@code webhook.tested} to the endpoint, once, and returns the result. Works for disabled webhooks, too.
   * <p><code>POST /api/v1/webhooks/{webhookId}/test</code>. Requires {@code integration:manage}.
   */
  public WebhookDelivery test(String webhookId, CallOption... options) {
    return caller.fetch(WebhookDelivery.class, new Call("POST", "/api/v1/webhooks/{webhookId}/test", Call.Mode.KEYED, options, 200).path("webhookId", webhookId));
  }

  /**
   * Replaces the secret of a webhook. For 24 hours, deliveries are signed with the previous secret, too, so that the endpoint can change over without a
   * failure.
   * <p><code>POST /api/v1/webhooks/{webhookId}/rotate-secret</code>. Requires {@code integration:manage}.
   */
  public WebhookWithSecret rotateSecret(String webhookId, CallOption... options) {
    return caller.fetch(WebhookWithSecret.class, new Call("POST", "/api/v1/webhooks/{webhookId}/rotate-secret", Call.Mode.PLAIN, options, 200).path("webhookId", webhookId));
  }

  /**
   * Lists the deliveries of the last 30 days, newest first.
   * <p><code>GET /api/v1/webhooks/{webhookId}/deliveries</code>. Requires {@code integration:manage}.
   */
  public WebhookDeliveryPage listDeliveries(String webhookId, WebhooksListDeliveriesParams params, CallOption... options) {
    return caller.fetch(WebhookDeliveryPage.class, new Call("GET", "/api/v1/webhooks/{webhookId}/deliveries", Call.Mode.PLAIN, options, 200).path("webhookId", webhookId).query("limit", params.limit()).query("cursor", params.cursor()).query("state", params.state()));
  }

  /**
   * Lists the deliveries of the last 30 days, newest first.
   * <p><code>GET /api/v1/webhooks/{webhookId}/deliveries</code>. Requires {@code integration:manage}.
   */
  public WebhookDeliveryPage listDeliveries(String webhookId, CallOption... options) {
    return caller.fetch(WebhookDeliveryPage.class, new Call("GET", "/api/v1/webhooks/{webhookId}/deliveries", Call.Mode.PLAIN, options, 200).path("webhookId", webhookId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/webhooks/{webhookId}/deliveries</code>, and loads the pages on demand. */
  public Items<WebhookDelivery> listDeliveriesAll(String webhookId, WebhooksListDeliveriesParams params, CallOption... options) {
    return new Items<>(caller, WebhookDelivery.class, () -> new Call("GET", "/api/v1/webhooks/{webhookId}/deliveries", Call.Mode.PLAIN, options, 200).path("webhookId", webhookId).query("limit", params.limit()).query("cursor", params.cursor()).query("state", params.state()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/webhooks/{webhookId}/deliveries</code>, and loads the pages on demand. */
  public Items<WebhookDelivery> listDeliveriesAll(String webhookId, CallOption... options) {
    return new Items<>(caller, WebhookDelivery.class, () -> new Call("GET", "/api/v1/webhooks/{webhookId}/deliveries", Call.Mode.PLAIN, options, 200).path("webhookId", webhookId));
  }

  /**
   * Sends a delivery again at once, whatever its state is, and returns the result. If a pending delivery fails, the gateway tries again as
   * planned. Fails with {@code NOT_FOUND} while the entry's session is private.
   * <p><code>POST /api/v1/webhooks/{webhookId}/deliveries/{deliveryId}/redeliver</code>. Requires {@code integration:manage}.
   */
  public WebhookDelivery redeliver(String webhookId, String deliveryId, CallOption... options) {
    return caller.fetch(WebhookDelivery.class, new Call("POST", "/api/v1/webhooks/{webhookId}/deliveries/{deliveryId}/redeliver", Call.Mode.KEYED, options, 200).path("webhookId", webhookId).path("deliveryId", deliveryId));
  }
}
