// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/review-estimate</code>.
 * @param agentType Agent that would review, with the default of {@code NewReview}. Optional.
 * @param takeCheckpoint If false, uses the newest checkpoint, and reads no working file. Default: {@code true}. Optional.
 */
public record ReviewsEstimateParams(
    String agentType,
    Boolean takeCheckpoint) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;
    private Boolean takeCheckpoint;

    private Builder() {}

    /** Agent that would review, with the default of {@code NewReview}. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** If false, uses the newest checkpoint, and reads no working file. Default: {@code true}. Optional. */
    public Builder takeCheckpoint(boolean value) { this.takeCheckpoint = value; return this; }

    public ReviewsEstimateParams build() { return new ReviewsEstimateParams(agentType, takeCheckpoint); }
  }
}
