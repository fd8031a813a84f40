// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for rejecting the repair of a held landing.
 * @param comment Tells the agent what was wrong with the repair, or what to do instead.
 */
public record LandingRejection(
    String comment) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String comment;

    private Builder() {}

    /** Tells the agent what was wrong with the repair, or what to do instead. */
    public Builder comment(String value) { this.comment = value; return this; }

    public LandingRejection build() { return new LandingRejection(Objects.requireNonNull(comment, "comment is required")); }
  }
}
