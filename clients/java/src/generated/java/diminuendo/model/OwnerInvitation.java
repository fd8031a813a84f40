// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * Link by which the first member joins a tenant as its owner.
 * @param link URL to pass on. It works once.
 * @param expiresAt Time at which the link stops working.
 */
public record OwnerInvitation(
    String link,
    Instant expiresAt) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "OwnerInvitation[link=" + "***" + ", expiresAt=" + expiresAt + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String link;
    private Instant expiresAt;

    private Builder() {}

    /** URL to pass on. It works once. */
    public Builder link(String value) { this.link = value; return this; }
    /** Time at which the link stops working. */
    public Builder expiresAt(Instant value) { this.expiresAt = value; return this; }

    public OwnerInvitation build() { return new OwnerInvitation(link, expiresAt); }
  }
}
