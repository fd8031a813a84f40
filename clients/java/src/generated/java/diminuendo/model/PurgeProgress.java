// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Progress of a purge.
 * @param step Name of the step that is running, for example {@code sessions}. New versions of the gateway add steps.
 * @param error Reason for which the last attempt of the step failed. The gateway repeats it. Absent if it did not fail. Optional.
 */
public record PurgeProgress(
    String step,
    String error) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String step;
    private String error;

    private Builder() {}

    /** Name of the step that is running, for example {@code sessions}. New versions of the gateway add steps. */
    public Builder step(String value) { this.step = value; return this; }
    /** Reason for which the last attempt of the step failed. The gateway repeats it. Absent if it did not fail. Optional. */
    public Builder error(String value) { this.error = value; return this; }

    public PurgeProgress build() { return new PurgeProgress(step, error); }
  }
}
