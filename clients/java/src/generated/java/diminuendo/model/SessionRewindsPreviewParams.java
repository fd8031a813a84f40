// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/rewind</code>.
 * @param turnId First turn to rewind.
 */
public record SessionRewindsPreviewParams(
    String turnId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String turnId;

    private Builder() {}

    /** First turn to rewind. */
    public Builder turnId(String value) { this.turnId = value; return this; }

    public SessionRewindsPreviewParams build() { return new SessionRewindsPreviewParams(Objects.requireNonNull(turnId, "turnId is required")); }
  }
}
