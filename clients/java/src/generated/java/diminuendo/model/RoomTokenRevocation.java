// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for revoking the room tokens of a visitor.
 * @param visitorId ID of a visitor in your application. Others in their rooms see it, and the journal records it with a revocation.
 */
public record RoomTokenRevocation(
    String visitorId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String visitorId;

    private Builder() {}

    /** ID of a visitor in your application. Others in their rooms see it, and the journal records it with a revocation. */
    public Builder visitorId(String value) { this.visitorId = value; return this; }

    public RoomTokenRevocation build() { return new RoomTokenRevocation(Objects.requireNonNull(visitorId, "visitorId is required")); }
  }
}
