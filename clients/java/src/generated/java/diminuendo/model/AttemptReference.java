// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body that names an attempt of a comparison.
 * @param sessionId Session of the attempt.
 */
public record AttemptReference(
    String sessionId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;

    private Builder() {}

    /** Session of the attempt. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }

    public AttemptReference build() { return new AttemptReference(Objects.requireNonNull(sessionId, "sessionId is required")); }
  }
}
