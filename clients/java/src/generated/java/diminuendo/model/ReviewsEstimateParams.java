// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/review-estimate</code>.
 * @param agentType Agent that would review, with the default of {@code NewReview}. Optional.
 */
public record ReviewsEstimateParams(
    String agentType) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;

    private Builder() {}

    /** Agent that would review, with the default of {@code NewReview}. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }

    public ReviewsEstimateParams build() { return new ReviewsEstimateParams(agentType); }
  }
}
