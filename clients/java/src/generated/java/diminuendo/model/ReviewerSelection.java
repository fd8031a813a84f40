// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Request body for requesting a review.
 * @param reviewers People and teams to ask. Somebody who has reviewed already is asked again.
 */
public record ReviewerSelection(
    List<String> reviewers) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<String> reviewers;

    private Builder() {}

    /** People and teams to ask. Somebody who has reviewed already is asked again. */
    public Builder reviewers(List<String> value) { this.reviewers = value; return this; }

    public ReviewerSelection build() { return new ReviewerSelection(Objects.requireNonNull(reviewers, "reviewers is required")); }
  }
}
