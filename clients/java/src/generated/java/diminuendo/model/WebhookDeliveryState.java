// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** State of a delivery. */
public final class WebhookDeliveryState {
  public static final String PENDING = "pending";
  public static final String SUCCEEDED = "succeeded";
  public static final String FAILED = "failed";
  public static final String CANCELLED = "cancelled";

  private WebhookDeliveryState() {}
}
