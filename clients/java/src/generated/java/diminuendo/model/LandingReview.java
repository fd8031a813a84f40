// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for letting a reviewer read the new code of a held landing.
 * @param reviewer Agent that reads it, and the new code of further repairs. By default the landing's reviewer, or else the default of {@code NewReview}. Optional.
 */
public record LandingReview(
    String reviewer) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String reviewer;

    private Builder() {}

    /** Agent that reads it, and the new code of further repairs. By default the landing's reviewer, or else the default of {@code NewReview}. Optional. */
    public Builder reviewer(String value) { this.reviewer = value; return this; }

    public LandingReview build() { return new LandingReview(reviewer); }
  }
}
