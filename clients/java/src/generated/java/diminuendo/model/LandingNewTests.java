// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Present once the tests that work approved in advance adds or changes have run without its other changes.
 * @param failWithoutChange False if they pass there, and so do not show that the change works.
 * @param failures Number of the tests that fail there. Absent unless the runner names them. Optional.
 */
public record LandingNewTests(
    boolean failWithoutChange,
    Long failures) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private boolean failWithoutChange;
    private Long failures;

    private Builder() {}

    /** False if they pass there, and so do not show that the change works. */
    public Builder failWithoutChange(boolean value) { this.failWithoutChange = value; return this; }
    /** Number of the tests that fail there. Absent unless the runner names them. Optional. */
    public Builder failures(long value) { this.failures = value; return this; }

    public LandingNewTests build() { return new LandingNewTests(failWithoutChange, failures); }
  }
}
