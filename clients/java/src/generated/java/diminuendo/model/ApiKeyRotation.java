// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for rotating an API key.
 * @param overlapMinutes Time for which the previous secret stays valid, in minutes. Default: {@code 0}. Optional.
 */
public record ApiKeyRotation(
    Long overlapMinutes) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long overlapMinutes;

    private Builder() {}

    /** Time for which the previous secret stays valid, in minutes. Default: {@code 0}. Optional. */
    public Builder overlapMinutes(long value) { this.overlapMinutes = value; return this; }

    public ApiKeyRotation build() { return new ApiKeyRotation(overlapMinutes); }
  }
}
