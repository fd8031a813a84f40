// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Request body for dismissing findings.
 * @param numbers Findings of one review.
 * @param dismissed False undoes a dismissal. Default: {@code true}. Optional.
 */
public record FindingsToDismiss(
    List<Long> numbers,
    Boolean dismissed) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<Long> numbers;
    private Boolean dismissed;

    private Builder() {}

    /** Findings of one review. */
    public Builder numbers(List<Long> value) { this.numbers = value; return this; }
    /** False undoes a dismissal. Default: {@code true}. Optional. */
    public Builder dismissed(boolean value) { this.dismissed = value; return this; }

    public FindingsToDismiss build() { return new FindingsToDismiss(Objects.requireNonNull(numbers, "numbers is required"), dismissed); }
  }
}
