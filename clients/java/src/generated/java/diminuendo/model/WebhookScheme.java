// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Rules by which a service signs its requests. With {@code none}, only the secret in the URL protects the automation. */
public final class WebhookScheme {
  public static final String NONE = "none";
  public static final String GITHUB = "github";
  public static final String SLACK = "slack";
  public static final String STRIPE = "stripe";
  public static final String STANDARD = "standard";

  private WebhookScheme() {}
}
