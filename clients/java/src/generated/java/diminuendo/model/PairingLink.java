// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A link that pairs one browser.
 * @param link Secret URL of a page. Opening it changes nothing; its button pairs the browser and invalidates the link.
 * @param expiresAt End of the link's validity, after {@code pairingTime}. A restart of the gateway also ends it.
 */
public record PairingLink(
    String link,
    Instant expiresAt) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "PairingLink[link=" + "***" + ", expiresAt=" + expiresAt + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String link;
    private Instant expiresAt;

    private Builder() {}

    /** Secret URL of a page. Opening it changes nothing; its button pairs the browser and invalidates the link. */
    public Builder link(String value) { this.link = value; return this; }
    /** End of the link's validity, after {@code pairingTime}. A restart of the gateway also ends it. */
    public Builder expiresAt(Instant value) { this.expiresAt = value; return this; }

    public PairingLink build() { return new PairingLink(link, expiresAt); }
  }
}
